package io.synod.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.acceptor.view.AcceptorView;
import io.synod.client.view.ClientView;
import io.synod.learner.view.LearnerView;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.response.BackupFile;
import io.synod.response.BackupManifest;
import io.synod.response.Problem;
import io.synod.response.ProblemType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ResponseReaderTests {

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private static <T extends Record> T read(String text, Class<T> type) {
        return ResponseReader.read(json(text), type);
    }

    @Test
    void idsAreReadFromTheirTexts() {
        AcceptorView view = read("""
                {'storageId':'2:fffffffffffffff0','noted':['1:ab'],'logId':'fffffffffffffff9',
                 'leader':{'round':3,'proposerId':1,'incarnation':'ffffffffffffffff'}}""", AcceptorView.class);

        assertThat(view.storageId()).isEqualTo(new StorageId(2, -16));
        assertThat(view.noted()).containsExactly(new StorageId(1, 0xab));
        assertThat(view.logId()).isEqualTo(new LogId(-7));
        assertThat(view.leader()).isEqualTo(new Ballot(3, 1, -1));
        assertThat(read("{'session':'7/2'}", ClientView.ProducerView.class).session()).isEqualTo(new SessionId(7, 2));
        assertThat(read("{'storageId':'unknown'}", AcceptorView.class).storageId()).isEqualTo(StorageId.UNKNOWN);
    }

    @Test
    void whatAnEarlierVersionLacksIsEmptyOrNull() {
        assertThat(read("{'cluster':'orders','instance':9,'files':[{'path':'a','bytes':1}]}", BackupManifest.class))
                .isEqualTo(new BackupManifest("orders", 0, "", 0, 9, "", List.of(new BackupFile("a", 1, null)), null));
    }

    @Test
    void whatALaterVersionAddsLeavesTheRestReadable() {
        NodeView view = new NodeView(json("""
                {'node':{'levels':{'lowest':9,'highest':99},'zone':'a'},
                 'roles':{'witness':{},'learner':{'state':'DORMANT','delivered':7}}}"""));

        assertThat(view.highestLevel()).isEqualTo(99);
        assertThat(view.learner()).isNotNull().extracting(LearnerView::state, LearnerView::delivered)
                .containsExactly(null, 7L);
        assertThat(view.fields().text("/roles/learner/state")).isEqualTo("DORMANT");
    }

    @Test
    void theTypeOfAProblemIsReadFromItsUri() {
        assertThat(read("{'type':'urn:synod:problem:may-not-trim'}", Problem.class).type())
                .isEqualTo(ProblemType.MAY_NOT_TRIM);
        assertThat(read("{'type':'about:blank','detail':'no'}", Problem.class))
                .extracting(Problem::type, Problem::detail).containsExactly(null, "no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "[1]", "'text'", "{'node':7,'cluster':[],'peers':{},'roles':'none'}",
            "{'cluster':{'name':1,'quorums':{'acceptors':0}},'roles':{'acceptor':'the view failed'}}"})
    void anAnswerOfAnotherFormSaysNothing(String text) {
        NodeView view = new NodeView(json(text));

        assertThat(view.node()).isEqualTo(NodeView.NONE.node());
        assertThat(view.cluster()).isEqualTo(NodeView.NONE.cluster());
        assertThat(view.descriptor().peers()).isEmpty();
        assertThat(view.acceptor()).isNull();
    }
}
