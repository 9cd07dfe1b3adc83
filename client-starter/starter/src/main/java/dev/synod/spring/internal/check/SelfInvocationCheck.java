package dev.synod.spring.internal.check;

import dev.synod.spring.ClusterConcurrencyLimit;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.Fenced;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.MisusedAnnotationException;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds calls of annotated methods from the same class or its supertypes, through {@code this}: they bypass the Spring
 * proxy. Calls through a variable that contains {@code this}, and those in unreadable classes, are not found.
 *
 * <p>A call is allowed if its caller is under the same annotations already: in a method with the same lock or lead, or
 * in a private method or lambda that only such methods use.
 */
final class SelfInvocationCheck {

    /** Kotlin puts the body of an open suspending function into a static method, whose first argument is the bean. */
    private static final String SUSPENDING = "$suspendImpl";

    /** A variable in an expression. The expression itself begins with a brace. */
    private static final Pattern PARAMETER = Pattern.compile("#\\w");

    private final Class<?> type;
    private final Map<Method, Set<Class<? extends Annotation>>> annotated;
    private final List<Call> calls = new ArrayList<>();

    /** The callers of each method of the class. */
    private final Map<Name, Set<Name>> callers = new HashMap<>();

    private final Set<Name> hidden = new HashSet<>();

    /** The first type that has each method, from the class up. */
    private final Map<Name, Class<?>> visited = new HashMap<>();

    /** What the compiler's bridge methods call. */
    private final Map<Name, Name> bridges = new HashMap<>();

    private SelfInvocationCheck(Class<?> type, Map<Method, Set<Class<? extends Annotation>>> annotated) {
        this.type = type;
        this.annotated = annotated;
    }

    /** A method of the class: overloaded methods have one name. */
    private record Name(String name, String descriptor) {

        /** Whether these are one method, also if this one has default arguments. */
        boolean is(Method method) {
            return name.endsWith(OperandStack.DEFAULT)
                    ? name.equals(method.getName() + OperandStack.DEFAULT)
                    : name.equals(method.getName()) && descriptor.equals(Type.getMethodDescriptor(method));
        }
    }

    /** A call through {@code this}, in this type. */
    private record Call(Class<?> type, Name caller, Method called) {}

    static void requireNone(Class<?> type, Map<Method, Set<Class<? extends Annotation>>> annotated) {
        var check = new SelfInvocationCheck(type, annotated);
        for (Class<?> next = type; next != null && next.getClassLoader() != null; next = next.getSuperclass()) {
            check.read(next);
        }
        ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .filter(each -> each.getClassLoader() != null)
                .forEach(check::read);
        check.calls.forEach(check::requireCovered);
    }

    private void read(Class<?> next) {
        try (var bytes = next.getResourceAsStream(
                next.getName().substring(next.getName().lastIndexOf('.') + 1) + ".class")) {
            if (bytes != null) {
                new ClassReader(bytes).accept(new Methods(next), ClassReader.SKIP_DEBUG);
            }
        } catch (IOException | IllegalArgumentException e) {
            // The class cannot be read, for example because it was compiled for a newer JDK: skip the check.
            return;
        }
    }

    private void requireCovered(Call call) {
        for (var annotation : annotated.getOrDefault(call.called(), Set.of())) {
            if (!isUnder(annotation, call.called(), call.caller(), new HashSet<>())) {
                throw new MisusedAnnotationException(
                        call.called(),
                        "is called from " + call.caller().name() + "() in "
                                + (call.type() == type ? "the same class" : call.type().getName())
                                + ". Such calls bypass the Spring proxy, so the annotation has no effect",
                        "Move the method to another bean, or inject this bean as an ObjectProvider and call the method"
                                + " on it.");
            }
        }
    }

    /** Whether all ways to the caller go through a method under the same annotation. */
    private boolean isUnder(
            Class<? extends Annotation> annotation, Method called, Name caller, Set<Name> seen) {
        if (!seen.add(caller)) {
            return true;
        }
        var method = method(caller);
        if (method.isPresent()) {
            return isSame(annotation, called, method.get());
        }
        var ways = callers.getOrDefault(caller, Set.of());
        return hidden.contains(caller)
                && !ways.isEmpty()
                && ways.stream().allMatch(way -> isUnder(annotation, called, way, seen));
    }

    private Optional<Method> method(Name name) {
        return annotated.keySet().stream().filter(name::is).findAny();
    }

    /** Whether both methods run under one lease. With a parameter in the name, nobody knows. */
    private static boolean isSame(Class<? extends Annotation> annotation, Method called, Method caller) {
        var text = leaseOf(annotation, called);
        return text.isPresent() && text.equals(leaseOf(annotation, caller)) && !PARAMETER.matcher(text.get()).find();
    }

    private static Optional<String> leaseOf(Class<? extends Annotation> annotation, Method method) {
        var found = AnnotatedElementUtils.findMergedAnnotation(method, annotation);
        return found instanceof DistributedLock lock ? Optional.of(lock.mode() + " " + lock.name())
                : found instanceof ClusterConcurrencyLimit limit ? Optional.of(limit.name())
                : found instanceof LeaderOnly led ? Optional.of(led.value())
                : found instanceof Fenced fenced ? Optional.of(fenced.value())
                : found instanceof OncePerCluster ? Optional.of(method.toString())
                : Optional.empty(); // a call through this publishes no event
    }

    /** Visits the methods of a type that the class has. */
    private final class Methods extends ClassVisitor {

        private final Class<?> read;

        Methods(Class<?> read) {
            super(SpringAsmInfo.ASM_VERSION);
            this.read = read;
        }

        @Override
        public @Nullable MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            boolean isSuspending = name.endsWith(SUSPENDING);
            var method = isSuspending
                    ? new Name(
                            name.substring(0, name.length() - SUSPENDING.length()),
                            "(" + descriptor.substring(descriptor.indexOf(';') + 1))
                    : new Name(name, descriptor);
            var first = visited.putIfAbsent(method, read);
            if (first != null && first != read) {
                return null; // overridden
            }
            if ((access & Opcodes.ACC_PRIVATE) != 0) {
                hidden.add(method);
            }
            return new Calls(read, method, isSuspending ? access & ~Opcodes.ACC_STATIC : access);
        }
    }

    /** Finds the calls in one method. */
    private final class Calls extends OperandStack {

        private final Class<?> read;
        private final Name caller;
        private final boolean isBridge;

        Calls(Class<?> read, Name caller, int access) {
            super((access & Opcodes.ACC_STATIC) != 0);
            this.read = read;
            this.caller = caller;
            isBridge = (access & Opcodes.ACC_BRIDGE) != 0;
        }

        @Override
        void onCall(String owner, String name, String descriptor, boolean isOnThis) {
            if (isOfType(owner)) {
                called(new Name(name, descriptor), isOnThis);
            }
        }

        @Override
        void onReference(Handle method, boolean hasThis) {
            if (isOfType(method.getOwner())) {
                called(new Name(method.getName(), method.getDesc()), hasThis);
            }
        }

        private boolean isOfType(String owner) {
            return owner.equals(Type.getInternalName(type)) || owner.equals(Type.getInternalName(read));
        }

        private void called(Name name, boolean isOnThis) {
            if (isBridge) {
                bridges.put(caller, name);
                return;
            }
            var called = bridges.getOrDefault(name, name);
            callers.computeIfAbsent(called, any -> new HashSet<>()).add(caller);
            if (isOnThis) {
                method(called).ifPresent(method -> calls.add(new Call(read, caller, method)));
            }
        }
    }
}
