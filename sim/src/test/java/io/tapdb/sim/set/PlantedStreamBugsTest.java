// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.changestream.ChangeStream;
import io.tapdb.sim.PlantedFaults;
import io.tapdb.sim.member.Strategies;
import io.tapdb.testkit.Mutant;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the simulator finds bugs of change streams. Method: that of {@link PlantedBugsTest}, with
 * one fault of streams planted in all members.
 */
@Tag("release")
class PlantedStreamBugsTest {
  private static final Pattern RESUMED =
      Pattern.compile("\"resumeAfter\": \\{\"_data\": \"(.{8})(.{8})[^\"]*\"}");

  private static final String STREAM = "io.tapdb.replica.changestream.";

  private static void assertFound(Mutant faulty) {
    PlantedBugsTest.assertFound(1, faulty, "Streams");
  }

  @Test
  void showingWhatIsNotCommittedIsFound() {
    assertFound(PlantedFaults.showingWhatIsNotCommitted());
  }

  @Test
  void goingOnBehindAnEventThatDidNotFitIsFound() {
    String full = "> batch.bytes()) {";
    assertFound(Mutant.of(ChangeStream.class, full, full + "place = form.write(rows.place());"));
  }

  @Test
  void steppingOverAGapIsFound() {
    assertFound(
        Mutant.of(STREAM + "DiskEntries", "requireKept(at + 1);\n      cursor =", "cursor =")
            .and(STREAM + "ChangeRows", "checked = !request.needsEntry()", "checked = true")
            .and(
                STREAM + "ChangeStreams",
                "&& !rows.skipAheadIfUnchanged()",
                "&& !rows.skipAheadIfUnchanged() && false"));
  }

  /** Some changes come after the first look and before the request has registered. */
  @Test
  void notLookingAgainBeforeWaitingIsFound() {
    String field = "private boolean isEndDue;";
    String look = "form = forms.apply(form);";
    assertFound(
        Mutant.of(ChangeStream.class, field, field + "private static int looks;")
            .and(ChangeStream.class, look, "if (registered || ++looks % 4 == 0) return 0;" + look));
  }

  @Test
  void beginningWithTheLastEventAgainIsFound() {
    PlantedBugsTest.assertFound(
        Strategies.HONEST.receiving(
            node ->
                (connection, database, bytes, sink) ->
                    node.dispatch(connection, database, fromTheLastEvent(bytes), sink)),
        "Streams");
  }

  private static byte[] fromTheLastEvent(byte[] command) {
    Doc given = new Doc(command);
    if (!given.firstName().equals("aggregate")) {
      return command;
    }
    String changed =
        RESUMED.matcher(Json.write(given)).replaceAll(PlantedStreamBugsTest::startAtTime);
    return Json.parse(changed).toByteArray();
  }

  private static String startAtTime(MatchResult place) {
    return Matcher.quoteReplacement(
        "\"startAtOperationTime\": {\"$timestamp\": {\"t\": "
            + Long.parseLong(place.group(1), 16)
            + ", \"i\": "
            + Long.parseLong(place.group(2), 16)
            + "}}");
  }

  @Test
  void keepingImagesOnThePrimaryOnlyIsFound() {
    String applier = "io.tapdb.engine.write.Applier";
    String field = "private final PreImages images;";
    String apply = "applier.apply(writes[from], last);";
    assertFound(
        Mutant.of(applier, field, field + "boolean follows;")
            .and(
                applier,
                "collection(), write.before())",
                "collection(), follows ? null : write.before())")
            .and(
                "io.tapdb.engine.write.OplogBatch",
                apply,
                "applier.follows = true;" + apply + "applier.follows = false;"));
  }
}
