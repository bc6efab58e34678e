package io.synod.udp;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The calls of Linux's C library that NIO lacks, by the foreign function API. Addresses are those of direct buffers.
 * Loading this class takes a tenth of a second or more. An object is for one thread at a time.
 */
@SuppressWarnings("restricted") // Offload makes sure that native access is enabled
final class SocketCalls {

    private static final MethodHandle SENDMSG =
            link("sendmsg", ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);
    private static final MethodHandle RECVMSG =
            link("recvmsg", ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);
    private static final MethodHandle GETSOCKNAME = link("getsockname", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT,
            ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG);
    private static final MethodHandle SETSOCKOPT = link("setsockopt", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT,
            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);

    /** On Linux the captured state is {@code errno} alone. */
    private final ByteBuffer errno = allocate((int) Linker.Option.captureStateLayout().byteSize());

    private final MemorySegment state = MemorySegment.ofBuffer(errno);

    private static MethodHandle link(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, arguments), Linker.Option.captureCallState("errno"));
    }

    /** Returns memory outside the heap, aligned for any struct and in the processor's byte order. */
    static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes + 2 * Long.BYTES).alignedSlice(Long.BYTES)
                .order(ByteOrder.nativeOrder());
    }

    /** Returns the address of the first byte of a direct buffer, which holds while the buffer is reachable. */
    static long addressOf(ByteBuffer direct) {
        return MemorySegment.ofBuffer(direct.duplicate().clear()).address();
    }

    /** Why the last call failed. */
    int errno() {
        return errno.getInt(0);
    }

    long sendmsg(int descriptor, long header) {
        try {
            return (long) SENDMSG.invokeExact(state, descriptor, header, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("sendmsg cannot be called", e);
        }
    }

    long recvmsg(int descriptor, long header) {
        try {
            return (long) RECVMSG.invokeExact(state, descriptor, header, 0);
        } catch (Throwable e) {
            throw new IllegalStateException("recvmsg cannot be called", e);
        }
    }

    int getsockname(int descriptor, long address, long length) {
        try {
            return (int) GETSOCKNAME.invokeExact(state, descriptor, address, length);
        } catch (Throwable e) {
            throw new IllegalStateException("getsockname cannot be called", e);
        }
    }

    int setsockopt(int descriptor, int level, int option, long value) {
        try {
            return (int) SETSOCKOPT.invokeExact(state, descriptor, level, option, value, Integer.BYTES);
        } catch (Throwable e) {
            throw new IllegalStateException("setsockopt cannot be called", e);
        }
    }
}
