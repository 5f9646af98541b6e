// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.fitness.HealingState;
import java.util.List;
import java.util.Optional;

/** Reports the damage that a member has found in its own files. */
public final class DamageFinding {
  private DamageFinding() {}

  /**
   * The finding, if there is damage.
   *
   * @param host the member; empty if the node is in no set
   */
  public static Optional<Finding> of(String host, List<Damage> found, HealingState healing) {
    if (found.isEmpty()) {
      return Optional.empty();
    }
    DocWriter facts =
        new DocWriter()
            .put("host", host)
            .put("healing", healing.step().toString())
            .openArray("files");
    found.forEach(each -> facts.addOpen().copyAll(each.describe().build()).close());
    Damage first = found.getFirst();
    String text =
        (first.file().isEmpty() ? "a file" : "the file " + first.file())
            + " of "
            + (host.isEmpty() ? "this member" : host)
            + " is damaged ("
            + first.reason()
            + ")"
            + (found.size() > 1 ? ", and " + (found.size() - 1) + " more" : "")
            + "; "
            + healing.explanation();
    return Optional.of(new Finding("filesDamaged", text, facts.close().build()));
  }

  /** Whether such a finding is only a warning, because all data are intact. */
  public static boolean isHarmless(Finding finding) {
    return finding
        .numbers()
        .get("healing")
        .sameBytes(Value.of(HealingState.Step.NOT_NEEDED.toString()));
  }
}
