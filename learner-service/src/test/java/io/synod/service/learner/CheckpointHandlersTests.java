package io.synod.service.learner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.containsString;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import io.synod.checkpoint.Checkpoint;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.learner.output.Delivered;
import io.synod.node.access.Caller;
import io.synod.node.access.TokenWatch;
import io.synod.node.api.CheckpointApi;
import io.synod.node.api.CheckpointHandlers;
import io.synod.node.http.Binding;
import io.synod.node.http.Guard;
import io.synod.node.learner.call.CheckpointCalls;
import io.synod.node.learner.checkpoint.CheckpointStore;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.protocol.Levels;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.EntryWriter;
import io.synod.protocol.entry.LogEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.ResultActions;

/** Checkpoints as an application stores and takes them. */
class CheckpointHandlersTests {

    private static final LogId LOG = new LogId(0xabc);
    private static final long LAST = 9;

    @TempDir
    private Path directory;

    private long room = Long.MAX_VALUE;
    private CheckpointStore checkpoints;
    private CheckpointHandlers handlers;
    private MockMvc mvc;

    @BeforeEach
    void deliver() {
        checkpoints = new CheckpointStore(directory, 2, () -> LOG, () -> Long.MAX_VALUE, () -> Levels.OLDEST,
                () -> room, () -> 1_000, null);
        MemoryLearnerStore store = new MemoryLearnerStore(StorageId.UNKNOWN);
        DeliveredLog log = Logs.onStore(100, 1_000_000, store);
        log.nameLog(LOG);
        for (long instance = 1; instance <= LAST; instance++) {
            EntryWriter batch = new EntryWriter(64);
            if (instance == 1) {
                batch.genesis(new LogEntry.Genesis(SessionLimits.DEFAULT));
            }
            batch.open(new LogEntry.OpenSession(3, instance, 100));
            log.append(new Delivered(instance, batch.take(), List.of()));
        }
        handlers = new CheckpointHandlers(new CheckpointCalls(log, store, checkpoints));
        mvc = MockService.of(new Binding(CheckpointApi.LIST, handlers::list),
                new Binding(CheckpointApi.LATEST, handlers::latest), new Binding(CheckpointApi.FETCH, handlers::fetch),
                new Binding(CheckpointApi.STORE, handlers::store));
    }

    private MockMvc guarded(BooleanSupplier validity) {
        Caller caller = new Caller("ops", HttpRole.OPERATOR, Grant.ALL, validity);
        return MockService.of(Guard.ofService(null, _ -> caller, List.of(), List.of()),
                new Binding(CheckpointApi.FETCH, handlers::fetch), new Binding(CheckpointApi.STORE, handlers::store));
    }

    private ResultActions store(long instance, String application) throws Exception {
        return mvc.perform(put("/api/checkpoints/" + instance).content(application));
    }

    @Test
    void whatWasStoredLastIsGivenBack() throws Exception {
        store(5, "five").andExpect(status().isCreated()).andExpect(jsonPath("$.logId").value("0000000000000abc"));
        store(7, "seven").andExpect(status().isCreated());
        mvc.perform(get("/api/checkpoints/latest"))
                .andExpect(status().isOk())
                .andExpect(header().string("Synod-Instance", "7"))
                .andExpect(content().string("seven"));
        store(LAST + 1, "ten").andExpect(status().isConflict())
                .andExpect(jsonPath("$.type").value("urn:synod:problem:not-delivered"));
    }

    @Test
    void anUploadWhoseTokenEndsAfterItsLastByteStoresNothing() throws Exception {
        store(5, "five");
        AtomicReference<BooleanSupplier> hasEnded = new AtomicReference<>(() -> false);
        guarded(() -> !hasEnded.get().getAsBoolean()).perform(put("/api/checkpoints/5")
                .header("Authorization", "Bearer t").content(new byte[1 << 20]).with(request -> {
                    hasEnded.set(request.getInputStream()::isFinished);
                    return request;
                })).andExpect(status().isUnauthorized()).andExpect(header().exists("WWW-Authenticate"));
        mvc.perform(get("/api/checkpoints/5")).andExpect(content().string("five"));
    }

    @Test
    void aDownloadBreaksOffWhenItsTokenEnds() throws Exception {
        store(5, "x".repeat(4 << 20));
        AtomicInteger looks = new AtomicInteger();
        MockMvc ending = guarded(() -> looks.incrementAndGet() <= 3);
        assertThatThrownBy(() -> ending.perform(get("/api/checkpoints/5").header("Authorization", "Bearer t")))
                .hasRootCauseMessage(TokenWatch.REASON);
    }

    @Test
    void anUploadThatNamesAnotherLogStoresNothing() throws Exception {
        mvc.perform(put("/api/checkpoints/5").header("Synod-Log", new LogId(7).toString()).content("x"))
                .andExpect(status().isConflict()).andExpect(jsonPath("$.type").value("urn:synod:problem:other-log"));
        mvc.perform(put("/api/checkpoints/5").header("Synod-Log", "mine").content("x"))
                .andExpect(status().isBadRequest());
        mvc.perform(put("/api/checkpoints/5").header("Synod-Log", LOG.toString()).content("x"))
                .andExpect(status().isCreated());
    }

    /** A resumed upload ({@code curl -C}) sends the rest of a file. */
    @Test
    void aPartOfACheckpointIsRefusedAndWhatWasStoredStays() throws Exception {
        store(5, "the whole of it");
        mvc.perform(put("/api/checkpoints/5").header("Content-Range", "bytes 10-14/15").content("of it"))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.detail", containsString("Content-Range")));
        mvc.perform(get("/api/checkpoints/5")).andExpect(content().string("the whole of it"));
    }

    @Test
    void whatTakesThePlaceOfAnotherIsAnsweredBy200() throws Exception {
        String first = store(5, "five").andExpect(status().isCreated()).andReturn().getResponse().getHeader("ETag");
        String second = store(5, "5").andExpect(status().isOk()).andExpect(jsonPath("$.bytes").value(1)).andReturn()
                .getResponse().getHeader("ETag");
        assertThat(second).isNotNull().isNotEqualTo(first);
        mvc.perform(get("/api/checkpoints/5")).andExpect(header().string("ETag", second));
        mvc.perform(get("/api/checkpoints/latest").header("If-None-Match", second)).andExpect(status().isNotModified())
                .andExpect(content().string(""));
    }

    @Test
    void aCheckpointIsStoredOnlyIfThePreconditionsHold() throws Exception {
        mvc.perform(put("/api/checkpoints/5").header("If-Match", "*").content("x"))
                .andExpect(status().isPreconditionFailed())
                .andExpect(jsonPath("$.type").value("urn:synod:problem:precondition-failed"));
        mvc.perform(put("/api/checkpoints/5").header("If-None-Match", "*").content("one"))
                .andExpect(status().isCreated());
        mvc.perform(put("/api/checkpoints/5").header("If-None-Match", "*").content("two"))
                .andExpect(status().isPreconditionFailed());
        mvc.perform(put("/api/checkpoints/5").header("If-Match", "\"another\"").content("two"))
                .andExpect(status().isPreconditionFailed());
        mvc.perform(get("/api/checkpoints/5")).andExpect(content().string("one"));
        String tag = String.valueOf(mvc.perform(get("/api/checkpoints/5")).andReturn().getResponse().getHeader("ETag"));
        mvc.perform(put("/api/checkpoints/5").header("If-Match", tag).content("two")).andExpect(status().isOk());
    }

    @Test
    void datesAreConditionsToo() throws Exception {
        String stored = "Thu, 01 Jan 1970 00:00:01 GMT";
        String earlier = "Thu, 01 Jan 1970 00:00:00 GMT";
        store(5, "five");
        mvc.perform(get("/api/checkpoints/5").header("If-Modified-Since", earlier)).andExpect(status().isOk())
                .andExpect(header().string("Last-Modified", stored));
        mvc.perform(get("/api/checkpoints/5").header("If-Modified-Since", stored)).andExpect(status().isNotModified());
        mvc.perform(put("/api/checkpoints/5").header("If-Unmodified-Since", earlier).content("x"))
                .andExpect(status().isPreconditionFailed());
        mvc.perform(put("/api/checkpoints/5").header("If-Unmodified-Since", stored).content("x"))
                .andExpect(status().isOk());
    }

    @Test
    void whatWouldBeTheFirstToGoIsRefused() throws Exception {
        store(5, "five");
        store(7, "seven");
        store(3, "three").andExpect(status().isConflict())
                .andExpect(jsonPath("$.type").value("urn:synod:problem:outdated"));
        assertThat(checkpoints.all()).extracting(Checkpoint::instance).containsExactly(5L, 7L);
    }

    private ResultActions store(String name, long instance, String application) throws Exception {
        return mvc.perform(put("/api/checkpoints/" + instance).queryParam("name", name).content(application));
    }

    @Test
    void applicationsTellTheirCheckpointsApartByName() throws Exception {
        store(5, "five").andExpect(status().isCreated()).andExpect(jsonPath("$.name").doesNotExist());
        store("orders", 5, "orders at five").andExpect(status().isCreated())
                .andExpect(jsonPath("$.name").value("orders"));
        store("orders", 7, "orders at seven").andExpect(status().isCreated());
        mvc.perform(get("/api/checkpoints/latest")).andExpect(content().string("five"));
        mvc.perform(get("/api/checkpoints/latest?name=")).andExpect(content().string("five"));
        mvc.perform(get("/api/checkpoints/latest?name=orders")).andExpect(content().string("orders at seven"))
                .andExpect(header().string("Synod-Instance", "7"));
        mvc.perform(get("/api/checkpoints/5?name=orders")).andExpect(content().string("orders at five"));
        mvc.perform(get("/api/checkpoints/7")).andExpect(status().isNotFound());
        mvc.perform(get("/api/checkpoints/latest?name=stock")).andExpect(status().isNotFound())
                .andExpect(jsonPath("$.detail").value("there is no checkpoint named 'stock'"));
        mvc.perform(get("/api/checkpoints")).andExpect(jsonPath("$.length()").value(1));
        mvc.perform(get("/api/checkpoints?name=orders")).andExpect(jsonPath("$.length()").value(2));
        mvc.perform(get("/api/checkpoints?all=true")).andExpect(jsonPath("$.length()").value(3));
    }

    @Test
    void aNameIsAnyTextOfUpToAHundredBytes() throws Exception {
        for (String name : new String[] {"Orders", "a b", "../x", "*", "a\nb", "\u00E9".repeat(50), "a".repeat(100)}) {
            store(name, 5, "of " + name).andExpect(status().isCreated());
            mvc.perform(get("/api/checkpoints/latest").queryParam("name", name))
                    .andExpect(content().bytes(("of " + name).getBytes(StandardCharsets.UTF_8)));
        }
        for (String none : new String[] {"\u00E9".repeat(51), "a".repeat(101)}) {
            String problem = "name is '" + none + "'; must have at most 100 bytes in UTF-8";
            store(none, 5, "x").andExpect(status().isBadRequest()).andExpect(jsonPath("$.detail").value(problem));
            for (String path : new String[] {"", "/latest", "/5"}) {
                mvc.perform(get("/api/checkpoints" + path).queryParam("name", none)).andExpect(status().isBadRequest());
            }
        }
    }

    @Test
    void whatIsNoInstanceIsToldWhatIsAllowed() throws Exception {
        for (String none : new String[] {"0", "-1", "abc", "1.5", "9223372036854775808"}) {
            mvc.perform(put("/api/checkpoints/" + none).content("x")).andExpect(status().isBadRequest())
                    .andExpect(
                            jsonPath("$.detail").value("instance is '" + none + "'; must be a whole number from 1"));
            mvc.perform(get("/api/checkpoints/" + none)).andExpect(status().isBadRequest())
                    .andExpect(jsonPath("$.type").value("urn:synod:problem:bad-request"));
        }
    }

    @Test
    void f06WhatFindsNoRoomIsRefused() throws Exception {
        room = 1_000;
        store(5, "five").andExpect(status().isInsufficientStorage())
                .andExpect(jsonPath("$.type").value("urn:synod:problem:no-room"));
        assertThat(directory).isEmptyDirectory();
        room = 10_000_000;
        store(5, "five").andExpect(status().isCreated());
    }
}
