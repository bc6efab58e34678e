package io.synod.service.client.socket;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSubmitFormatTests {

    @ParameterizedTest
    @ValueSource(strings = {"{'number':1,'values':['a'],'values':['b']}", "{'number':1,'number':2,'values':['a']}",
            "{'number':1,'values':['a'],'streams':['s'],'streams':[]}",
            "{'number':1,'append':{'if':[{'stream':'s','unchangedSince':'1:0'}],'if':[]}}"})
    void aMemberThatIsGivenTwiceWithDifferentValuesIsRefused(String frame) {
        assertThatThrownBy(() -> JsonSubmitFormat.read(frame.replace('\'', '"')))
                .isInstanceOf(BadFrameException.class).hasMessageContaining("is given twice");
    }
}
