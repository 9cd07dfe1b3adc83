package dev.synod.spring.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** Does a request's thread know just what its caller knew, and the caller then what that learned? */
class ContextFilterTest {

    private static final CausalContext MINE = CausalContext.parse("lamport=3;web-1@2=3");
    private static final CausalContext LEARNED = CausalContext.parse("lamport=5;billing-0@4=1");

    private final ContextFilter filter = of("127.0.0.1");
    private final List<CausalContext> knew = new ArrayList<>();
    private final MockHttpServletRequest request = new MockHttpServletRequest("POST", "/orders");
    private final MockHttpServletResponse response = new MockHttpServletResponse();

    /** As a thread of a pool does that has served somebody else. */
    @BeforeEach
    void knowsOfAnotherRequest() {
        CausalContextHolder.replace(CausalContext.parse("lamport=9;other@7=9"));
    }

    @AfterEach
    void forget() {
        CausalContextHolder.replace(CausalContext.EMPTY);
    }

    private static ContextFilter of(String... hosts) {
        return new ContextFilter(new ContextHeader(List.of(hosts)));
    }

    private String served(FilterChain handler) throws Exception {
        filter.doFilter(request, response, handler);
        return String.valueOf(response.getHeader(ContextHeader.NAME));
    }

    private void learn() {
        knew.add(CausalContextHolder.current());
        CausalContextHolder.learn(LEARNED);
    }

    @Test
    void aRequestKnowsWhatItsCallerKnewAndTheCallerThenWhatItLearned() throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());
        var before = CausalContextHolder.current();

        assertThat(served((asked, answer) -> learn())).isEqualTo(MINE.merge(LEARNED).toString());

        assertThat(knew).containsExactly(MINE);
        assertThat(CausalContextHolder.current()).isEqualTo(before);
    }

    @Test
    void aRequestOfAStrangerKnowsNothingAndIsToldNothing() throws Exception {
        assertThat(served((asked, answer) -> learn())).isEqualTo("null");

        assertThat(knew).containsExactly(CausalContext.EMPTY);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, 127.0.0.1",
        "10.0.0.0/8, 10.200.3.4",
        "10.1.2.3/20, 10.1.15.255",
        "0.0.0.0/0, 203.0.113.9",
        "::1, 0:0:0:0:0:0:0:1",
        "fd00::/8, fd12:0:0:0:0:0:0:7",
        "fe80::/10, fe80:0:0:0:0:0:0:7%eth0",
        "10.0.0.0/8, ::ffff:10.0.0.1"
    })
    void aCallerAtANamedAddressIsBelievedAndTold(String named, String address) throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());
        request.setRemoteAddr(address);

        of("shop.internal", named).doFilter(request, response, (asked, answer) -> learn());

        assertThat(knew).containsExactly(MINE);
        assertThat(response.getHeader(ContextHeader.NAME)).isEqualTo(MINE.merge(LEARNED).toString());
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 11.0.0.1",
        "10.1.2.3/20, 10.1.16.0",
        "10.1.2.3, 10.1.2.4",
        "fd00::/8, fe80:0:0:0:0:0:0:7",
        "::/0, 10.0.0.1",
        "localhost, 127.0.0.1",
        "localhost, localhost",
        "10.0.0.0/8, unknown",
        "10.0.0.0/8, ''"
    })
    void anyOtherCallerIsServedButNeitherBelievedNorTold(String named, String address) throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());
        request.setRemoteAddr(address);

        of(named).doFilter(request, response, (asked, answer) -> {
            learn();
            answer.getWriter().write("done");
        });

        assertThat(knew).containsExactly(CausalContext.EMPTY);
        assertThat(response.getHeader(ContextHeader.NAME)).isNull();
        assertThat(response.getContentAsString()).isEqualTo("done");
    }

    @Test
    void whereNobodyIsNamedNobodyIsBelieved() throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());

        of().doFilter(request, response, (asked, answer) -> learn());

        assertThat(knew).containsExactly(CausalContext.EMPTY);
        assertThat(response.getHeader(ContextHeader.NAME)).isNull();
    }

    /** As a filter for X-Forwarded-For passes a request on: anybody on the web can write that header. */
    @Test
    void theAddressThatARequestClaimsDoesNotCount() throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());
        request.setRemoteAddr("203.0.113.9");
        var claiming = new HttpServletRequestWrapper(request) {
            @Override
            public String getRemoteAddr() {
                return "127.0.0.1";
            }
        };

        filter.doFilter(claiming, response, (asked, answer) -> learn());

        assertThat(knew).containsExactly(CausalContext.EMPTY);
    }

    @Test
    void whatWasLearnedIsSaidBeforeTheBodyIsSent() throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());

        assertThat(served((asked, answer) -> {
                    learn();
                    answer.getWriter().write("done");
                    answer.flushBuffer();
                }))
                .isEqualTo(MINE.merge(LEARNED).toString());
    }

    @Test
    void whatWasLearnedIsSaidWithARedirection() throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());

        assertThat(served((asked, answer) -> {
                    learn();
                    ((HttpServletResponse) answer).sendRedirect("/orders/7", 303);
                }))
                .isEqualTo(MINE.merge(LEARNED).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "lamport=-1", "lamport=1;p", "lamport=1;p@1=99999999999999999999999"})
    void whatCannotBeReadIsIgnored(String header) throws Exception {
        request.addHeader(ContextHeader.NAME, header);

        served((asked, answer) -> learn());

        assertThat(response.getStatus()).isEqualTo(200);
        assertThat(knew).containsExactly(CausalContext.EMPTY);
    }

    @Test
    void theSecondDispatchKnowsWhatTheFirstHasLearned() throws Exception {
        request.addHeader(ContextHeader.NAME, MINE.toString());
        request.setAsyncSupported(true);
        filter.doFilter(request, response, (asked, answer) -> {
            learn();
            asked.startAsync();
        });
        assertThat(response.getHeader(ContextHeader.NAME)).isNull();

        request.setAsyncStarted(false);
        request.setDispatcherType(DispatcherType.ASYNC);
        filter.doFilter(request, response, (asked, answer) -> knew.add(CausalContextHolder.current()));

        assertThat(knew.get(1)).isEqualTo(MINE.merge(LEARNED));
        assertThat(response.getHeader(ContextHeader.NAME)).isEqualTo(MINE.merge(LEARNED).toString());
    }

    @Test
    void whatTheHandlerThrowsIsThrownAndTheThreadForgets() {
        var before = CausalContextHolder.current();

        assertThat(catchThrowable(() -> served((asked, answer) -> {
                    learn();
                    throw new IOException("broken");
                })))
                .hasMessage("broken");

        assertThat(CausalContextHolder.current()).isEqualTo(before);
    }

    /** The container writes the error page later, and keeps the headers. */
    @Test
    void whatWasLearnedBeforeTheHandlerThrewIsSaid() {
        request.addHeader(ContextHeader.NAME, MINE.toString());

        assertThat(catchThrowable(() -> served((asked, answer) -> {
                    learn();
                    throw new IOException("broken");
                })))
                .hasMessage("broken");

        assertThat(response.getHeader(ContextHeader.NAME)).isEqualTo(MINE.merge(LEARNED).toString());
    }
}
