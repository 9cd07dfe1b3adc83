package dev.synod.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedProxiesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1    | 203.0.113.7                         | 203.0.113.7
            10.0.0.1    | 198.51.100.1, 203.0.113.7, 10.0.0.2 | 203.0.113.7
            10.0.0.1    | somebody.example                    | 10.0.0.1
            203.0.113.9 | 203.0.113.7                         | 203.0.113.9
            ::1         | 203.0.113.7                         | 203.0.113.7
            """)
    void theClientIsTheLastAddressThatIsNoProxy(String sender, String forwarded, String client) {
        var proxies = new TrustedProxies(List.of("10.0.0.0/8", "::1"));
        var headers = new DefaultHttpHeaders().add("X-Forwarded-For", forwarded);

        assertThat(proxies.client(InetAddress.ofLiteral(sender), headers)).isEqualTo(InetAddress.ofLiteral(client));
    }
}
