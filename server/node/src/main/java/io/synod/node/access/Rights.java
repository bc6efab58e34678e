package io.synod.node.access;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.Grant.Kind;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.protocol.entry.QuotedKey;
import io.synod.protocol.stream.AtomicAppend;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.ProblemType;
import io.synod.submission.EncodedAppend;
import java.net.HttpURLConnection;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes every check of a caller's {@link Grant}, for every interface. A check refuses with a {@link ProblemException}
 * of status 403. It looks only at the request and never at the log, so a refusal does not tell whether a name exists.
 * Immutable.
 */
public final class Rights {

    /** The rights of every caller where no tokens are in force. */
    public static final Rights ALL = new Rights(new Caller("anyone", HttpRole.OPERATOR));

    /** Matches what {@link ObjectLayout#checkpointName} leaves of a long name: its beginning and a digest. */
    private static final Pattern SHORTENED = Pattern.compile("(.{10,20})~[0-9a-f]{16}", Pattern.DOTALL);
    private static final Bytes STAND_IN_KEY = EncodedAppend
            .of(AtomicAppend.of(false, List.of(), List.of(), List.of()), null, LogId.UNKNOWN).key().key();
    private static final int SHOWN_CHARS_MAX = 120;

    private final Caller caller;
    private final Grant grant;

    private Rights(Caller caller) {
        this.caller = caller;
        this.grant = caller.grant();
    }

    /** @param caller null if the guard has admitted the request without a token */
    public static Rights of(@Nullable Caller caller) {
        return caller == null ? ALL : new Rights(caller);
    }

    public boolean isLimited() {
        return caller.isLimited();
    }

    /** Returns whether the caller may read the whole log and the cluster's state, as even some limited callers may. */
    public boolean readsAll() {
        return grant.coversAllNamesFor(HttpRole.READER);
    }

    /** Requires a role for all names. The text continues the sentence "The token may not ...". */
    public void requireForAllNames(HttpRole role, String what) {
        if (!grant.coversAllNamesFor(role)) {
            throw refusal(what);
        }
    }

    /** Returns whether the role and the grant allow the caller to write anything at all. */
    public boolean mayWrite() {
        return caller.role().includes(HttpRole.SUBMITTER) && grant.allowsWriting();
    }

    /** Refuses a caller who may write nothing. */
    public void requireWriter() {
        requireSubmitter();
        if (!grant.allowsWriting()) {
            throw refusal("write");
        }
    }

    private void requireSubmitter() {
        if (!caller.role().includes(HttpRole.SUBMITTER)) {
            throw forbidden("writing takes the role submitter, and the token of " + caller.name() + " has the role "
                    + caller.role().label());
        }
    }

    /**
     * Checks a value in the form in which it enters the log, by the parsers that learners use.
     *
     * @param hasKey whether the value's entry has a key, since learners take only such a value for an append
     */
    public void requireValue(Bytes value, boolean hasKey) {
        requireSubmitter();
        if (!isLimited()) {
            return;
        }
        AtomicAppend append = hasKey ? AtomicAppend.read(value) : null;
        String object = ObjectLayout.objectOf(value);
        if (append != null) {
            requireAppend(append);
        } else if (object != null) {
            requireObject(Access.WRITE, object);
        } else {
            requireLabeled(LabeledValue.of(value), false);
        }
    }

    /** Checks the values, the moves and the conditions of an append. */
    public void requireAppend(AtomicAppend append) {
        requireWriter();
        if (!isLimited()) {
            return;
        }
        if (append.values().isEmpty() && append.moves().isEmpty() && append.conditions().isEmpty()) {
            throw refusal("write an append that names nothing");
        }
        for (int i = 0; i < append.values().size(); i++) {
            requireLabeled(LabeledValue.of(append.value(i)), i < append.values().size() - 1);
        }
        for (AtomicAppend.Move move : append.moves()) {
            requireWritable(Kind.CONSUMER, Bytes.ofUtf8(move.consumer()));
        }
        requireConditions(append);
    }

    /** Requires the right to read all that a conflict of this append would tell. */
    public void requireConditions(AtomicAppend append) {
        append.conditions().forEach(condition -> require(Access.READ, Kind.STREAM, condition.stream()));
        append.moves().forEach(move -> require(Access.READ, Kind.CONSUMER, move.consumer()));
    }

    private void requireLabeled(@Nullable LabeledValue value, boolean isFollowed) {
        if (value == null || value.streams().isEmpty()) {
            throw refusal("write a value without a stream");
        }
        // Readers would take such a value for erased, or would take another writer's value for the rest of its append.
        if (value.isErased() || value.hasMore() != isFollowed) {
            throw refusal("write a value that is marked as erased, or as part of an append that it is not in");
        }
        // Some formats give readers a value without its labels, and those readers would then act on the inner mark.
        if (LabeledValue.isMarked(value.value()) || ObjectLayout.isOfObject(value.value().buffer())) {
            throw refusal("write a value that begins with the mark of a stream or an object");
        }
        value.streams().forEach(stream -> requireWritable(Kind.STREAM, stream));
    }

    /** Learners take any bytes for a name, so a name that no client would write is refused here. */
    private void requireWritable(Kind kind, Bytes name) {
        String text = name.utf8();
        require(Access.WRITE, kind, text);
        try {
            if (!name.equals(kind == Kind.STREAM ? StreamLimits.stream(text) : StreamLimits.name(kind.label(), text))) {
                throw refusal("write a name that is not UTF-8");
            }
        } catch (IllegalArgumentException e) {
            throw refusal("write a malformed name: " + e.getMessage());
        }
    }

    /**
     * Returns the idempotency key that enters the log. The key of a limited token is hashed together with the names
     * that its value writes. So only a caller who may write those same names can meet that key, and the result depends
     * on neither the token nor the interface.
     *
     * @param key as the caller's own entry would have it
     * @param value has passed {@link #requireValue}
     */
    public Bytes keyFor(Bytes key, Bytes value) {
        if (!isLimited()) {
            return key;
        }
        AtomicAppend append = AtomicAppend.read(value);
        if (append != null) {
            return keyFor(key, append);
        }
        SortedSet<String> names = new TreeSet<>();
        String object = ObjectLayout.objectOf(value);
        if (object != null) {
            names.add("object " + object);
        } else {
            addStreams(value, names);
        }
        return scoped(key, names);
    }

    /** Returns the key that enters the log for an append that has passed {@link #requireAppend}. */
    public Bytes keyFor(Bytes key, AtomicAppend append) {
        if (!isLimited()) {
            return key;
        }
        if (!append.hasKey()) {
            return STAND_IN_KEY;
        }
        SortedSet<String> names = new TreeSet<>();
        for (int i = 0; i < append.values().size(); i++) {
            addStreams(append.value(i), names);
        }
        append.moves().forEach(move -> names.add("consumer " + move.consumer()));
        // A retry may have other conditions (rule T4), so they count only if the append has no other name.
        if (names.isEmpty()) {
            append.conditions().forEach(condition -> names.add("condition " + condition.stream()));
        }
        return scoped(key, names);
    }

    private static void addStreams(Bytes value, SortedSet<String> names) {
        Objects.requireNonNull(LabeledValue.of(value)).streams().forEach(name -> names.add("stream " + name.utf8()));
    }

    /** Logs hold the result, so a change to this method would deliver retries twice during an upgrade. */
    private static Bytes scoped(Bytes key, SortedSet<String> names) {
        StringBuilder text = new StringBuilder(HexFormat.of().formatHex(QuotedKey.bare(key).toByteArray()));
        names.forEach(name -> text.append(' ').append(name.length()).append(' ').append(name));
        return Bytes.ofUtf8(Base64.getUrlEncoder().withoutPadding().encodeToString(HttpToken.hashOf(text.toString())));
    }

    /**
     * Checks the query of a page or a subscription. A limited token must name what it reads, by {@code stream} or by
     * {@code object}. The reader must deliver nothing else, whatever the other parameters say.
     */
    public void requireRead(Map<String, String[]> query) {
        if (readsAll()) {
            return;
        }
        String[] streams = query.getOrDefault("stream", new String[0]);
        String[] objects = query.getOrDefault("object", new String[0]);
        if (streams.length == 0 && objects.length == 0) {
            throw refusal("read the whole log, so it must name its streams");
        }
        for (String lines : streams) {
            for (String pattern : lines.split("\n", -1)) {
                requireStreams(Access.READ, pattern);
            }
        }
        for (String object : objects) {
            requireObject(Access.READ, object);
        }
        for (String consumer : query.getOrDefault("consumer", new String[0])) {
            requireConsumer(Access.READ, consumer);
        }
    }

    /** Requires a right to a stream, or to all streams of a prefix if the text ends in an asterisk. */
    public void requireStreams(Access access, String pattern) {
        if (!grant.allows(access, Kind.STREAM,
                pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : pattern)) {
            throw refusal((access == Access.OPERATE ? "erase" : access.label()) + " the stream " + shown(pattern));
        }
    }

    /** Requires a right to a consumer. */
    public void requireConsumer(Access access, String name) {
        require(access, Kind.CONSUMER, name);
    }

    /** Returns whether the role and the grant allow the caller to change a consumer. */
    public boolean mayChangeConsumer(String name) {
        return mayWrite() && grant.allows(Access.WRITE, Kind.CONSUMER, name);
    }

    /** Requires a right to an object or a set of locks. */
    public void requireObject(Access access, String name) {
        if (access == Access.READ ? readsAll() : !isLimited()) {
            return;
        }
        // The empty name is that of an operator's confirmation, which concerns all objects.
        if (name.isEmpty() || Bytes.ofUtf8(name).length() > ObjectLayout.NAME_BYTES_MAX) {
            throw refusal("use an object whose name is empty or too long");
        }
        require(access, Kind.OBJECT, name);
        if (!allowsCheckpoint(access, ObjectLayout.checkpointName(ObjectLayout.SNAPSHOTS, name))) {
            throw refusal("use the object " + shown(name) + ", because its snapshots keep only the first 20 characters"
                    + " of that name; shorten the name or the prefix");
        }
    }

    /** Requires a right to the object that a checkpoint belongs to. Other checkpoints are made from the whole log. */
    public void requireCheckpoint(Access access, String name) {
        if (!allowsCheckpoint(access, name)) {
            throw refusal(access.label() + " the checkpoints named " + shown(name));
        }
    }

    /**
     * Requires the right to ask whether a checkpoint exists. A library that finds no snapshot also looks under its
     * object's bare name, where the former format lies. Reading what it finds takes {@link #requireCheckpoint}.
     */
    public void requireCheckpointLookup(String name) {
        if (name.isEmpty() || ObjectLayout.isCheckpointOfObject(name) || !mayRead(Kind.OBJECT, name)) {
            requireCheckpoint(Access.READ, name);
        }
    }

    /** Returns whether {@link #requireCheckpoint} would pass. */
    public boolean allowsCheckpoint(Access access, String name) {
        if (!ObjectLayout.isCheckpointOfObject(name)) {
            return grant.coversAllNamesFor(access == Access.READ ? HttpRole.READER : HttpRole.OPERATOR);
        }
        Access needed = access == Access.WRITE && name.startsWith(ObjectLayout.SKIPS) ? Access.OPERATE : access;
        String object = name.substring(name.indexOf('/') + 1);
        Matcher shortened = SHORTENED.matcher(object);
        return grant.allows(needed, Kind.OBJECT, shortened.matches() ? shortened.group(1) : object);
    }

    /** Returns whether a listing may show a name. */
    public boolean mayRead(Kind kind, String name) {
        return grant.allows(Access.READ, kind, name);
    }

    /** Returns whether the caller may read a stream; for the empty name, whether it may read the whole log. */
    public boolean mayReadStream(String name) {
        return name.isEmpty() ? readsAll() : mayRead(Kind.STREAM, name);
    }

    /** Returns the prefixes of the readable streams that begin with a prefix. No stream has two of these prefixes. */
    public List<String> streamsWithin(String prefix) {
        return mayRead(Kind.STREAM, prefix) ? List.of(prefix)
                : grant.prefixes(Kind.STREAM).stream().filter(own -> own.startsWith(prefix)).toList();
    }

    private void require(Access access, Kind kind, String name) {
        if (!grant.allows(access, kind, name)) {
            throw refusal(access.label() + " the " + kind.label() + " " + shown(name));
        }
    }

    private ProblemException refusal(String what) {
        return forbidden(
                "the token of " + caller.name() + " may not " + what + "; it is limited to " + shown(grant.toString()));
    }

    /** Released clients know this type of problem, and report it as a fault of the token without trying again. */
    private static ProblemException forbidden(String detail) {
        return new ProblemException(HttpURLConnection.HTTP_FORBIDDEN, ProblemType.ROLE_TOO_SMALL, detail);
    }

    private static String shown(String text) {
        String start = text.length() > SHOWN_CHARS_MAX ? text.substring(0, SHOWN_CHARS_MAX) + "..." : text;
        return "'" + start.replaceAll("[\\p{Cc}\\p{Cs}]", "?") + "'";
    }
}
