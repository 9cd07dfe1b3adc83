package dev.synod.demo;

/** A step of the demo failed. */
final class DemoFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    DemoFailedException(String reason) {
        super(reason);
    }
}
