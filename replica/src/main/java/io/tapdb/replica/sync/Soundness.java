// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.NodeData;
import java.util.List;
import java.util.Objects;

/**
 * What a member adds about damage when it answers an {@link OplogQuery}. A sound member adds
 * nothing, like those of earlier releases.
 *
 * @param isStuck whether its data change no more
 * @param owes whether its oplog may lack entries that it has acknowledged
 * @param odd the members that comparisons have found to differ, as far as this one knows
 * @param storeAt the last entry of its stable store if its oplog is lost, else {@link OpTime#NULL}
 */
public record Soundness(
    boolean storeDamaged,
    boolean logDamaged,
    boolean isStuck,
    boolean owes,
    List<String> odd,
    OpTime storeAt) {
  public static Soundness of(NodeData data) {
    Oplog log = data.oplog();
    return new Soundness(
        data.damage().has(Damage.Kind.STORE),
        data.damage().has(Damage.Kind.OPLOG),
        data.condition().isStuck(),
        log.isEmpty() || data.condition().promised().isAfter(log.last()),
        data.condition().odd(),
        data.condition().isLost() ? data.engine().flushed() : OpTime.NULL);
  }

  static Soundness read(Doc reply) {
    return new Soundness(
        reply.get("storeDamaged").sameBytes(Value.TRUE),
        reply.get("logDamaged").sameBytes(Value.TRUE),
        reply.get("stuck").sameBytes(Value.TRUE),
        reply.get("owes").sameBytes(Value.TRUE),
        reply.get("odd").isArray() ? reply.get("odd").doc().values(Value::string) : List.of(),
        Objects.requireNonNullElse(OpTimeField.read(reply.get("storeAt")), OpTime.NULL));
  }

  public DocWriter addTo(DocWriter reply) {
    flag(reply, "storeDamaged", storeDamaged);
    flag(reply, "logDamaged", logDamaged);
    flag(reply, "stuck", isStuck);
    flag(reply, "owes", owes);
    if (!storeAt.equals(OpTime.NULL)) {
      OpTimeField.put(reply, "storeAt", storeAt);
    }
    return odd.isEmpty() ? reply : reply.putTexts("odd", odd);
  }

  private static void flag(DocWriter reply, String name, boolean isSet) {
    if (isSet) {
      reply.put(name, true);
    }
  }
}
