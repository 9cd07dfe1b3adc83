package dev.synod.server.wiring;

import dev.synod.server.cli.TokenTools;
import dev.synod.server.security.InvalidCallersException;
import dev.synod.server.security.NewCaller;
import dev.synod.server.security.TokenHash;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Does the work of {@code synod token}, and checks each entry with the server's reader of the callers file. */
public final class CallerTokens implements TokenTools {

    @Override
    public Created create(String caller, List<String> rights, Optional<Instant> expires) {
        var secret = TokenHash.fresh();
        try {
            return new Created(secret, new NewCaller(caller, rights, expires).entry(secret));
        } catch (InvalidCallersException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }
}
