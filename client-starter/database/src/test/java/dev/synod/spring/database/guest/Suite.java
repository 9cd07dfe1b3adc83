package dev.synod.spring.database.guest;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the test classes of its arguments in that order, and prints a line for each test and each other failure. */
public final class Suite implements TestExecutionListener {

    public static final String RESULT = "RESULT ";

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getThrowable().isPresent()) {
            System.out.println(RESULT + test.getUniqueId() + " " + result.getStatus());
            result.getThrowable().ifPresent(failed -> failed.printStackTrace(System.out));
        }
    }

    public static void main(String[] classes) {
        var config = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
        for (var name : classes) {
            var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(name)).build();
            LauncherFactory.create(config).execute(request, new Suite());
        }
        System.exit(0);
    }
}
