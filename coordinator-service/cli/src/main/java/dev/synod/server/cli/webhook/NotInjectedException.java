package dev.synod.server.cli.webhook;

/** A pod gets no sidecar. The message tells its creator why. The pod is admitted all the same. */
final class NotInjectedException extends Exception {

    NotInjectedException(String why) {
        super(why);
    }
}
