// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.TestOutput;
import io.tapdb.shell.print.Palette;
import io.tapdb.shell.script.ResultPrinter;
import io.tapdb.shell.script.ScriptEngine;
import io.tapdb.shell.script.ScriptFailure;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bson.Document;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The dialogue's handling of input, without a terminal. */
class InteractiveShellTextTest {
  private static ScriptEngine engine;

  @BeforeAll
  static void startEngine() {
    engine = new ScriptEngine(new TestOutput());
  }

  @AfterAll
  static void closeEngine() {
    engine.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "db.c.find({",
        "function f() {",
        "[1, 2,",
        "`one\ntwo",
        "if (a) { /* not yet",
        "({a: 1,",
      })
  void waitsForTheRestOfAStatement(String text) {
    assertThat(new Completeness(engine).isComplete(text)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "it",
        "show dbs",
        "use other",
        "db.c.find({})",
        "let a = `x`",
        "'it''s wrong'",
        "a b c",
        "// a remark",
      })
  void takesWhatIsWholeOrCannotBecomeRight(String text) {
    assertThat(new Completeness(engine).isComplete(text)).isTrue();
  }

  @Test
  void wordsBecomeCalls() {
    assertThat(Statements.ofWords("show dbs")).isEqualTo("show('dbs')");
    assertThat(Statements.ofWords("SHOW collections;")).isEqualTo("show('collections')");
    assertThat(Statements.ofWords("use it's")).isEqualTo("use('it\\'s')");
    assertThat(Statements.ofWords("exit")).isEqualTo("exit()");
    assertThat(Statements.ofWords("show(1)")).isNull();
    assertThat(Statements.ofWords("useful = 1")).isNull();
  }

  @Test
  void theWordAtTheCursorIsWhatIsCompleted() {
    var word = StatementParser.Word.at("db.users.fin({})", 12);

    assertThat(word.word()).isEqualTo("fin");
    assertThat(StatementParser.Word.at("db.", 3).word()).isEmpty();
  }

  @Test
  void thePromptNamesTheRoleInASet() {
    assertThat(ServerState.roleOf(new Document("isWritablePrimary", true), true)).isEmpty();
    assertThat(
            ServerState.roleOf(
                new Document("setName", "rs0").append("isWritablePrimary", true), false))
        .isEqualTo("rs0 [primary] ");
    assertThat(ServerState.roleOf(new Document("setName", "rs0").append("secondary", true), true))
        .isEqualTo("rs0 [direct: secondary] ");
    assertThat(ServerState.roleOf(new Document("setName", "rs0"), true))
        .isEqualTo("rs0 [direct: other] ");
  }

  private static ScriptFailure failure(int code, String message) {
    return new ScriptFailure("MongoServerError", message, code, "Code", false);
  }

  @Test
  void errorsNameTheNextStep() {
    assertThat(NextStep.after(failure(94, "no replset config has been received")))
        .contains("rs.initiate()");
    assertThat(NextStep.after(failure(10107, "not primary")))
        .contains("rs.status()", "replSetHealth");
    assertThat(NextStep.after(failure(13435, "not primary and secondaryOk=false")))
        .contains("rs.secondaryOk()");
    assertThat(NextStep.after(failure(93, "it would change the default write concern")))
        .contains("setDefaultRWConcern");
    assertThat(NextStep.after(failure(59, "no such command"))).isNull();
  }

  @Test
  void errorsAndStringsDoNotControlTheTerminal() {
    assertThat(failure(48, "a\u001b[2J\nb exists").line()).endsWith("a\\u001b[2J\\nb exists");

    TestOutput terminal = new TestOutput(Palette.COLOURED);
    new ResultPrinter(engine, terminal, ResultPrinter.Form.PAGES)
        .print(engine.eval("'a\\x1b[2J\\nb'", "test"));
    assertThat(terminal.take()).containsExactly("a\\u001b[2J\nb");
  }

  @Test
  void anInterruptIsShownAsOneWord() {
    assertThat(new ScriptFailure("Interrupted", "Interrupted", 11601, "Interrupted", true).line())
        .isEqualTo("Interrupted");
  }

  @Test
  void onlyWarningsOfTheServerItselfGreetTheUser() {
    assertThat(
            InteractiveShell.warningsIn(
                List.of(
                    "{\"id\": 22120, \"msg\": \"no access control\"}",
                    "{\"id\": 0, \"msg\": \"Failed to find a usable hardware address\"}")))
        .containsExactly("warning: no access control");
  }

  /** A terminal that is fed with text and records what it would show. */
  @Test
  void pastesAreMarkedWhileAStatementRuns() throws IOException {
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    try (Terminal terminal =
        TerminalBuilder.builder()
            .system(false)
            .type("xterm")
            .streams(new ByteArrayInputStream(new byte[0]), shown)
            .build()) {
      TypeAhead typeAhead = new TypeAhead(terminal);
      assertThat(shown.toString(StandardCharsets.UTF_8)).endsWith("\u001b[?2004h");
      assertThat(terminal.getAttributes().getLocalFlag(LocalFlag.ICANON)).isFalse();
      assertThat(terminal.getAttributes().getLocalFlag(LocalFlag.ISIG)).isTrue();
      typeAhead.close();
      assertThat(shown.toString(StandardCharsets.UTF_8)).endsWith("\u001b[?2004l");
    }
  }
}
