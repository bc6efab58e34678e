package io.synod.internal.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ValueCopiesTests {

    private static final class Cart extends ArrayList<String> {
        private static final long serialVersionUID = 1L;
    }

    private final ValueCopies copies = new ValueCopies();

    @Test
    void aSetOfConstantsKeepsItsType() {
        Object state = EnumSet.of(TimeUnit.DAYS);

        assertThat(copies.copyOf(state)).isInstanceOf(EnumSet.class).isEqualTo(state).isNotSameAs(state);
    }

    @Test
    void aCollectionOfTheApplicationIsNotReplacedByAnother() {
        assertThatThrownBy(() -> copies.<Object>copyOf(new Cart())).hasMessageContaining("copiedBy");
    }
}
