package dev.synod.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives tests a {@link SynodControl} parameter: a cluster in their own JVM, with a clock that only the test advances.
 *
 * <pre>{@code
 * @SynodTest
 * @SpringBootTest
 * class ReportsTest {
 *     @Test
 *     void onlyTheLeaderReports(SynodControl synod, @Autowired Reports reports) {
 *         synod.otherLeads("reports");
 *         synod.advance(Duration.ofMinutes(1));
 *         assertThat(reports.sent()).isZero();
 *     }
 * }
 * }</pre>
 *
 * <p>With {@code @SpringBootTest}, the application is the process under test, and its control is also a bean.
 * {@code @Scheduled} methods run when the test advances the time.
 * The cluster and its clock live as long as the application context, which Spring reuses for other tests with the same
 * configuration. So tests that share an application must not run in parallel.
 *
 * <p>Before each test, other processes release what they hold, and pauses, cuts and database failures end. What the
 * application itself has published, run or locked stays. To get a new cluster, use {@code @DirtiesContext}.
 *
 * <p>Applications with different configurations have different clusters. They may share a database.
 *
 * <p>In a slice, such as {@code @WebMvcTest}, Synod's annotations work in the beans that the slice loads.
 *
 * <p>Without Spring, each test gets an empty cluster of its own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(SynodExtension.class)
public @interface SynodTest {}
