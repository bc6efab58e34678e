package io.synod.cli.transfer;

import io.synod.protocol.Bytes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names the format of a line that an import cannot read, and the command that makes the right file. */
final class ForeignFormat {

    static final String REMEDY = ". Make lines of JSON by: psql -X -At -c \"SELECT json_build_object('streams',"
            + " json_build_array(stream), 'value', payload::text) FROM events ORDER BY id\" > events.jsonl";

    private static final Pattern SQL = Pattern.compile("--( |$)|(COPY|SET|INSERT INTO|CREATE) ");
    private static final Pattern PSQL = Pattern.compile("(\\w*json\\w*|\\?column\\?|\\(\\d+ rows?\\)|[-+]{3,})$");
    private static final Pattern FIRST_COLUMN = Pattern.compile("[^,;|\t{]*+([,;|\t])");

    private ForeignFormat() {}

    /** Returns why a line was refused; null if it is of no known format. */
    static @Nullable String causeOf(Bytes line) {
        String text = line.utf8().strip();
        if (text.startsWith("{")) {
            return isJsonOnceCopyIsUndone(text)
                    ? "it looks like the text format of COPY, which doubles the backslashes of JSON" + REMEDY : null;
        }
        if (SQL.matcher(text).lookingAt()) {
            return "it looks like SQL, as pg_dump writes it" + REMEDY;
        }
        if (PSQL.matcher(text).lookingAt()) {
            return "it looks like a heading or a footer of psql or of CSV" + REMEDY;
        }
        if (text.startsWith("\"{\"\"")) {
            return "it looks like JSON in the quotes of CSV" + REMEDY;
        }
        var column = FIRST_COLUMN.matcher(text);
        if (text.startsWith("[") || text.startsWith("\"{") || !column.lookingAt()) {
            return null;
        }
        return "it looks like " + switch (column.group(1)) {
            case "\t" -> "the text format of COPY, or CSV with tabs";
            case "|" -> "a table of psql";
            default -> "CSV";
        } + REMEDY;
    }

    private static boolean isJsonOnceCopyIsUndone(String text) {
        return !ValueLine.isJson(text) && ValueLine.isJson(text.replace("\\\\", "\\"));
    }
}
