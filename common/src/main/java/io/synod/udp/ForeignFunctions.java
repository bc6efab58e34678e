package io.synod.udp;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The small part of {@code java.lang.foreign} that {@link SocketCalls} needs. This module is compiled for Java 21, in
 * which that API is only a preview, so this class creates the method handles by reflection. Calling these handles costs
 * the same as calling any other method handle.
 */
final class ForeignFunctions {

    /** The first version of Java in which {@code java.lang.foreign} is a final API. */
    private static final int FIRST_VERSION = 22;

    private ForeignFunctions() {}

    /** Returns why this JVM cannot call native functions; null if it can. */
    static @Nullable String obstacle() {
        if (Runtime.version().feature() < FIRST_VERSION) {
            return "offload needs Java " + FIRST_VERSION + " or later";
        }
        // Without --enable-native-access, the first native call would print a warning into the application's output.
        return (boolean) call(Module.class, ForeignFunctions.class.getModule(), "isNativeAccessEnabled", List.of())
                ? null
                : "offload needs the Java option --enable-native-access";
    }

    /**
     * Links a function of the C library. The function's arguments and result must be {@code int} or {@code long}. The
     * returned handle takes an extra first argument of type {@code Object}. That argument is a
     * {@linkplain #segmentOf memory segment}, in which the call stores {@code errno}.
     */
    static MethodHandle link(String name, MethodType signature) {
        Class<?> linkerType = type("Linker");
        Class<?> optionType = type("Linker$Option");
        Class<?> layoutType = type("MemoryLayout");
        Object linker = call(linkerType, null, "nativeLinker", List.of());
        Optional<?> address = (Optional<?>) call(type("SymbolLookup"),
                call(linkerType, linker, "defaultLookup", List.of()), "find", List.of(String.class), name);
        Object descriptor = call(type("FunctionDescriptor"), null, "of", List.of(layoutType, layoutType.arrayType()),
                layoutOf(signature.returnType()),
                arrayOf(layoutType, signature.parameterList().stream().map(ForeignFunctions::layoutOf).toList()));
        Object errno =
                call(optionType, null, "captureCallState", List.of(String[].class), (Object) new String[] {"errno"});
        MethodHandle handle = (MethodHandle) call(linkerType, linker, "downcallHandle",
                List.of(type("MemorySegment"), type("FunctionDescriptor"), optionType.arrayType()),
                address.orElseThrow(() -> new IllegalStateException("the C library has no " + name)), descriptor,
                arrayOf(optionType, List.of(errno)));
        return handle.asType(signature.insertParameterTypes(0, Object.class));
    }

    /** Returns the {@code MemorySegment} of a direct buffer, from its position to its limit. */
    static Object segmentOf(ByteBuffer direct) {
        return call(type("MemorySegment"), null, "ofBuffer", List.of(java.nio.Buffer.class), direct);
    }

    /** Returns the address of the first byte of a direct buffer. The address is valid while the buffer is reachable. */
    static long addressOf(ByteBuffer direct) {
        return (long) call(type("MemorySegment"), segmentOf(direct.duplicate().clear()), "address", List.of());
    }

    private static Object layoutOf(Class<?> primitive) {
        try {
            return type("ValueLayout").getField(primitive == long.class ? "JAVA_LONG" : "JAVA_INT").get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java has no layout of " + primitive, e);
        }
    }

    private static Object arrayOf(Class<?> type, List<Object> elements) {
        return elements.toArray((Object[]) Array.newInstance(type, 0));
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName("java.lang.foreign." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this Java has no java.lang.foreign." + name, e);
        }
    }

    private static Object call(Class<?> type, @Nullable Object target, String method, List<Class<?>> parameters,
            Object... arguments) {
        try {
            return type.getMethod(method, parameters.toArray(Class<?>[]::new)).invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type.getName() + "." + method + " cannot be called", e);
        }
    }
}
