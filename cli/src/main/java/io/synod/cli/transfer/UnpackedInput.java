package io.synod.cli.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Unpacks an input whose first bytes are those of gzip, and passes text on as it is. It never closes its source. */
final class UnpackedInput extends InputStream {

    private static final int MAGIC_BYTES = 5;
    private static final String GZIP = "1f8b";
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "504b0304", "a zip archive or a spreadsheet; for an archive, run: unzip -p FILE | synod import",
            "28b52ffd", "compressed by zstd; run: zstd -dc FILE | synod import",
            "fd377a58", "compressed by xz; run: xz -dc FILE | synod import",
            "425a68", "compressed by bzip2; run: bzip2 -dc FILE | synod import",
            "5047444d50", "an archive of pg_dump" + ForeignFormat.REMEDY,
            "5047434f50", "in the binary format of COPY" + ForeignFormat.REMEDY);

    private final PushbackInputStream source;
    private @Nullable InputStream opened;

    UnpackedInput(InputStream source) {
        this.source = new PushbackInputStream(source, MAGIC_BYTES);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            if (opened == null) {
                opened = open();
            }
            return opened.read(into, offset, length);
        } catch (EOFException e) {
            throw new ImportInput.BadLineException("the input's gzip is cut off; copy or make the file again", e);
        } catch (ZipException e) {
            throw new ImportInput.BadLineException("the input's gzip is damaged (" + e.getMessage()
                    + "), so the lines that came from it may be wrong; copy or make the file again", e);
        }
    }

    private InputStream open() throws IOException {
        byte[] first = source.readNBytes(MAGIC_BYTES);
        if (first.length == 0) {
            return nullInputStream();
        }
        source.unread(first);
        String magic = HexFormat.of().formatHex(first);
        for (Map.Entry<String, String> format : OTHER_FORMATS.entrySet()) {
            if (magic.startsWith(format.getKey())) {
                throw new ImportInput.BadLineException("the input is " + format.getValue(), null);
            }
        }
        return magic.startsWith(GZIP) ? new WholeGzip(new Counted(source)) : source;
    }

    /** The JDK's class silently ends at anything that follows a member of gzip and is not a whole header. */
    private static final class WholeGzip extends GZIPInputStream {
        private static final int BUFFER_BYTES = 64 << 10;
        private static final int TRAILER_BYTES = 8;

        private final Counted packed;
        private long filledBytes;

        WholeGzip(Counted packed) throws IOException {
            super(packed, BUFFER_BYTES);
            this.packed = packed;
        }

        @Override
        protected void fill() throws IOException {
            super.fill();
            filledBytes = packed.bytes;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = super.read(into, offset, length);
            if (count < 0 && packed.bytes > filledBytes - inf.getRemaining() + TRAILER_BYTES) {
                throw new ZipException("what follows its last whole part is cut off, or is no gzip");
            }
            return count;
        }
    }

    private static final class Counted extends InputStream {
        private final InputStream in;
        private long bytes;

        Counted(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            int one = in.read();
            bytes += one < 0 ? 0 : 1;
            return one;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = in.read(into, offset, length);
            bytes += Math.max(0, count);
            return count;
        }

        /** Some JDKs look for a further member only if bytes are available, which a slow pipe would deny. */
        @Override
        public int available() {
            return 1;
        }
    }
}
