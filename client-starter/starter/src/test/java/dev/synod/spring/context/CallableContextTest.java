package dev.synod.spring.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.asyncDispatch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.WebAsyncTask;

/** Does a controller's {@code Callable}, which runs in another thread, belong to its request? */
@Timeout(60)
class CallableContextTest {

    private static final CausalContext MINE = CausalContext.parse("lamport=3;web-1@2=3");
    private static final CausalContext LEARNED = CausalContext.parse("lamport=5;billing-0@4=1");
    private static final CausalContext EARLIER = CausalContext.parse("lamport=9;other@7=9");

    private final ExecutorService pool = Executors.newSingleThreadExecutor();

    /** Answers with what it knew. */
    @RestController
    record Orders(ExecutorService pool) {

        @GetMapping("/orders")
        WebAsyncTask<String> place() {
            return new WebAsyncTask<>(null, new TaskExecutorAdapter(pool), () -> {
                var knew = CausalContextHolder.current();
                CausalContextHolder.learn(LEARNED);
                return knew.toString();
            });
        }
    }

    @BeforeEach
    void knowsOfOtherWork() {
        pool.execute(() -> CausalContextHolder.replace(EARLIER));
    }

    @AfterEach
    void end() {
        pool.shutdownNow();
    }

    private MockHttpServletResponse served() throws Exception {
        var web = MockMvcBuilders.standaloneSetup(new Orders(pool))
                .addFilters(new ContextFilter(new ContextHeader(List.of("127.0.0.1"))))
                .build();
        var begun = web.perform(get("/orders").header(ContextHeader.NAME, MINE.toString())).andReturn();
        return web.perform(asyncDispatch(begun)).andReturn().getResponse();
    }

    @Test
    void itKnowsJustWhatItsCallerKnew() throws Exception {
        assertThat(served().getContentAsString()).isEqualTo(MINE.toString());
    }

    @Test
    void itsCallerIsToldWhatItLearned() throws Exception {
        assertThat(served().getHeader(ContextHeader.NAME)).isEqualTo(MINE.merge(LEARNED).toString());
    }

    @Test
    void itsThreadForgetsTheRequest() throws Exception {
        served();

        assertThat(pool.submit(CausalContextHolder::current).get()).isEqualTo(EARLIER);
    }
}
