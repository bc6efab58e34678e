package io.synod;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("FutureReturnValueIgnored") // such applications are the subject
class FailedAppendsTests {

    private final FailedAppends failed = new FailedAppends();
    private final SynodException failure = new SynodException("no quorum");

    interface Use {
        Object of(CompletableFuture<Position> future) throws Exception;
    }

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    enum Look {
        GET(true, future -> future.get(0, TimeUnit.SECONDS)),
        CALLBACK(true, future -> future.whenComplete((_, _) -> {})),
        CALLBACK_OF_A_STAGE(true, future -> future.thenApply(Position::next).thenRun(() -> {}).handle((_, _) -> 0)),
        PART_OF_ANOTHER_FUTURE(true, future -> CompletableFuture.completedFuture(0).thenCompose(_ -> future)),
        ONLY_FOR_SUCCESS(false, future -> future.thenRun(() -> {})),
        ONLY_WHETHER_DONE(false, CompletableFuture::isDone);

        final boolean sees;
        final Use use;

        Look(boolean sees, Use use) {
            this.sees = sees;
            this.use = use;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFailureIsSeenBeforeOrAfterItHappens(Look look) {
        CompletableFuture<Position> early = failed.newFuture(true);
        CompletableFuture<Position> late = failed.newFuture(false);

        var _ = catchThrowable(() -> look.use.of(early));
        early.completeExceptionally(failure);
        late.completeExceptionally(failure);
        var _ = catchThrowable(() -> look.use.of(late));

        if (look.sees) {
            assertThatCode(failed::requireNoneUnseen).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(failed::requireNoneUnseen).hasMessageContaining("2 of its appends").hasCause(failure);
        }
    }

    @Test
    void allOfSeesTheFailuresOfItsFutures() {
        CompletableFuture<Position> one = failed.newFuture(true);
        CompletableFuture<Position> other = failed.newFuture(true);
        CompletableFuture.allOf(one, other);
        other.completeExceptionally(failure);
        one.completeExceptionally(failure);

        assertThatCode(failed::requireNoneUnseen).doesNotThrowAnyException();
    }

    @Test
    void aFlushReportsOnlyTheAppendsWithoutConditions() {
        failed.newFuture(true).completeExceptionally(failure);
        failed.newFuture(false).completeExceptionally(failure);

        assertThatThrownBy(failed::requireNone).hasCause(failure);
        assertThatThrownBy(failed::requireNoneUnseen).hasMessageContaining("1 of its appends");
    }

    @Test
    void aFailureCountsEvenIfItIsNotKept() {
        List<CompletableFuture<Position>> futures = Stream.generate(() -> failed.newFuture(true)).limit(2_000).toList();
        futures.forEach(future -> future.completeExceptionally(failure));
        futures.subList(0, 1_999).forEach(future -> assertThatThrownBy(future::join).hasCause(failure));

        assertThatThrownBy(failed::requireNoneUnseen).hasMessageContaining("1 of its appends");
    }
}
