package io.synod.response;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of a learner's record of erasures. */
@JsonDoc(name = "Erasures")
public record ErasureList(
        String logId,
        @JsonDoc("In the order of the log") List<Item> erasures,
        @JsonDoc("Pass it as after to get the next page, or later erasures") long next,
        @JsonDoc("Whether another page follows now") boolean more,
        @JsonDoc("False if the page may lack erasures, since its instances have gaps") boolean complete,
        @JsonDoc("The instances of this page whose erasures this learner does not know. It goes on asking the"
                + " other learners") List<Gap> gaps,
        @JsonDoc("How many erasures of a former log this learner has yet to repeat after a restore or a recovery."
                + " It hides their values already, and lists each erasure once the log has it") int inherited,
        @JsonDoc("Why this learner delivers nothing, so that others may know more") @OmitsNull @Nullable String stale) {

    /** One erasure. */
    @JsonDoc(name = "RecordedErasure")
    public record Item(
            @JsonDoc("The instance in which the erasure was decided; several erasures may share one") long instance,
            String stream,
            @JsonDoc("The stream's values before this position are erased") String before,
            @JsonDoc(value = "The log's time at that instance; absent if it had none",
                    keywords = "'format':'date-time'") @OmitsNull @Nullable String time) {}

    /** Consecutive instances. */
    @JsonDoc(name = "ErasureGap")
    public record Gap(long firstInstance, long lastInstance) {}
}
