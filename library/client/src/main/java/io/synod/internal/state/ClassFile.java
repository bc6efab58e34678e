package io.synod.internal.state;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The instructions of a class's constructors, and the names that they refer to. The format is that of chapter 4 of the
 * Java Virtual Machine Specification. Java 21 has no API for it.
 */
final class ClassFile {

    /** A field or a method. The owner's name has slashes in place of dots. */
    record Member(String owner, String name, String descriptor) {}

    static final String CONSTRUCTOR = "<init>";

    private final Map<Integer, String> texts = new HashMap<>();

    /** Holds the one or two indexes that each other entry of the constant pool consists of, 16 bits each. */
    private final int[] links;

    private final Map<String, byte[]> constructors = new HashMap<>();

    private ClassFile(DataInputStream in) throws IOException {
        in.skipNBytes(8); // the magic number and the version
        links = new int[in.readUnsignedShort()];
        int index = 1;
        while (index < links.length) {
            index += readConstant(index, in);
        }
        in.skipNBytes(6); // the flags, the class and its superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // the interfaces
        readMembers(in); // the fields
        readMembers(in); // the methods
    }

    /** @throws IOException if the class has no file, as a generated one, or if the file has an unknown format */
    static ClassFile of(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + nameOf(type) + ".class")) {
            if (in == null) {
                throw new IOException(type + " has no file");
            }
            return new ClassFile(new DataInputStream(in));
        }
    }

    static String nameOf(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    /** Reads an entry of the constant pool, and returns how many indexes it takes. */
    private int readConstant(int index, DataInputStream in) throws IOException {
        int tag = in.readUnsignedByte();
        switch (tag) {
            case 1 -> texts.put(index, in.readUTF());
            case 7, 8, 16, 19, 20 -> links[index] = in.readUnsignedShort();
            case 3, 4, 9, 10, 11, 12, 17, 18 -> links[index] = in.readInt();
            case 15 -> in.skipNBytes(3);
            case 5, 6 -> in.skipNBytes(8);
            default -> throw new IOException("a constant has the unknown tag " + tag);
        }
        return tag == 5 || tag == 6 ? 2 : 1;
    }

    private void readMembers(DataInputStream in) throws IOException {
        for (int members = in.readUnsignedShort(); members > 0; members--) {
            in.skipNBytes(2); // the flags
            String name = text(in.readUnsignedShort());
            String descriptor = text(in.readUnsignedShort());
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                String attribute = text(in.readUnsignedShort());
                byte[] body = in.readNBytes(in.readInt());
                if (name.equals(CONSTRUCTOR) && attribute.equals("Code")) {
                    constructors.put(descriptor, body);
                }
            }
        }
    }

    /** Returns the instructions of a constructor; null if the class has none with this descriptor. */
    @Nullable
    ByteBuffer constructor(String descriptor) {
        byte[] body = constructors.get(descriptor);
        // The sizes of the stack and of the local variables stand before the length of the instructions.
        return body == null ? null : ByteBuffer.wrap(body, 8, ByteBuffer.wrap(body).getInt(4)).slice();
    }

    String className(int index) {
        return text(links[index]);
    }

    Member member(int index) {
        int nameAndType = links[links[index] & 0xFFFF];
        return new Member(className(links[index] >>> 16), text(nameAndType >>> 16), text(nameAndType & 0xFFFF));
    }

    private String text(int index) {
        return texts.getOrDefault(index, "");
    }
}
