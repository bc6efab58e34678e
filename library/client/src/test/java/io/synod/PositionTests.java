package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PositionTests {

    @Test
    void aPositionIsReadAsItIsWritten() {
        Position position = new Position("0a0b0c0d0e0f1011", 42, 7);
        assertThat(position).hasToString("0a0b0c0d0e0f1011/42:7");
        assertThat(Position.parse(position.toString())).isEqualTo(position);
        assertThat(position.isBefore(position.next())).isTrue();
        assertThat(position.next().isBefore(position)).isFalse();
        assertThatThrownBy(() -> Position.parse("42:7")).hasMessageContaining("'42:7' is no position");
        assertThatThrownBy(() -> position.isBefore(new Position("ffffffffffffffff", 42, 7)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anUnknownIndexStaysUnknownAndIsOrderedAsTheStartOfItsInstance() {
        Position unknown = new Position("0a0b0c0d0e0f1011", 42, -1);
        Position start = new Position(unknown.log(), 42, 0);

        assertThat(Position.parse(unknown.toString()).next().hasIndex()).isFalse();
        assertThat(unknown.isBefore(start) || start.isBefore(unknown)).isFalse();
        assertThat(unknown.isBefore(start.next())).isTrue();
        assertThatThrownBy(() -> new Position(unknown.log(), 42, -2)).isInstanceOf(IllegalArgumentException.class);
    }
}
