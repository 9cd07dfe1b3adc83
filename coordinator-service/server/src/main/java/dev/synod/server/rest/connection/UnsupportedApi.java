package dev.synod.server.rest.connection;

import java.lang.reflect.Proxy;

/** Creates objects of the servlet API that answer nothing, for subclasses that have what endpoints use of it. */
final class UnsupportedApi {

    private UnsupportedApi() {}

    /** Returns an object whose methods all throw {@link UnsupportedOperationException}, with the method's name. */
    static <T> T of(Class<T> api) {
        var refusing = Proxy.newProxyInstance(
                UnsupportedApi.class.getClassLoader(), new Class<?>[] {api}, (self, method, given) -> {
                    throw new UnsupportedOperationException(method.getName() + " of a request without servlets");
                });
        return api.cast(refusing);
    }
}
