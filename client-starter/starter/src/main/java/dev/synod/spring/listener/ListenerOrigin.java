package dev.synod.spring.listener;

import dev.synod.spring.internal.call.KeyNames;

/**
 * Where a listener is in the code. Its default name is made of this.
 *
 * @param application empty if it has no name
 */
record ListenerOrigin(String application, String bean, String method) {

    String defaultName() {
        return KeyNames.of((application.isEmpty() ? "" : application + ".") + bean + "." + method);
    }

    /** Whether both are default names of this bean and method, and differ only in the application. */
    boolean isInOtherApplication(String other, String present) {
        return present.equals(defaultName()) && other.endsWith("." + KeyNames.of(bean + "." + method));
    }

    /**
     * Whether the listener may have had that name before it got the present one: before its bean or its method was
     * renamed, or before it or its application got a name.
     */
    boolean mayHaveHad(String other, String present) {
        if (!present.equals(defaultName())) {
            return other.equals(defaultName());
        }
        if (application.isEmpty()) { // then all other cursors of the topic may be those of other applications
            return other.startsWith(bean + ".") || other.matches("[^.]+\\.\\Q" + method + "\\E");
        }
        var prefix = application + ".";
        return other.equals(KeyNames.of(bean + "." + method))
                || (other.startsWith(prefix) && (other.indexOf('.', prefix.length()) > 0 || KeyNames.isDigest(other)));
    }
}
