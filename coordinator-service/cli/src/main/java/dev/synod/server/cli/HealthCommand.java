package dev.synod.server.cli;

import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Reports whether the instance on this machine is ready. It may run every few seconds, so it needs neither the command
 * line's parser nor JSON.
 */
@Command(
        name = "health",
        description = {
            "Exits with 0 if the instance on this machine is ready: the health check of a container.",
            "It asks the port of health and metrics. If nothing listens there, it asks the port of the API.",
            "If the instance has other ports or listens at one address, set them as variables: SERVER_ADDRESS, "
                    + "SERVER_PORT, MANAGEMENT_SERVER_ADDRESS and MANAGEMENT_SERVER_PORT."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:the instance is ready", " 1:the instance is not ready", "69:the instance does not answer"})
final class HealthCommand implements Callable<Integer> {

    private static final int WITHIN_MILLIS = 3_000;

    private final Map<String, String> environment;

    /** Checks the instance that these environment variables of this process describe. */
    HealthCommand() {
        this(System.getenv());
    }

    HealthCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        var api = environment.getOrDefault("SERVER_ADDRESS", "");
        try {
            return ask(
                    environment.getOrDefault("MANAGEMENT_SERVER_ADDRESS", api),
                    environment.getOrDefault("MANAGEMENT_SERVER_PORT", "7173"));
        } catch (IOException apart) {
            // An instance that listens only on loopback serves health on the port of the API.
        }
        try {
            return ask(api, environment.getOrDefault("SERVER_PORT", "7171"));
        } catch (IOException silent) {
            return ExitCode.UNREACHABLE;
        }
    }

    private static int ask(String address, String port) throws IOException {
        var host = switch (address) {
            case "", "0.0.0.0", "::", "[::]" -> "127.0.0.1";
            default -> address.contains(":") && !address.startsWith("[") ? "[" + address + "]" : address;
        };
        var readiness = URI.create("http://" + host + ":" + port + "/actuator/health/readiness");
        var connection = (HttpURLConnection) readiness.toURL().openConnection();
        connection.setConnectTimeout(WITHIN_MILLIS);
        connection.setReadTimeout(WITHIN_MILLIS);
        return connection.getResponseCode() == HttpURLConnection.HTTP_OK ? 0 : ExitCode.FAILED;
    }
}
