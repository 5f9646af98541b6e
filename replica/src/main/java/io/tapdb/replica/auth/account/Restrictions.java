// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.identity.AddressRange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * From where, and at which of the node's addresses, a user may log in. One of the documents has to
 * fit, with all of its fields; if there are none, every connection does.
 */
public final class Restrictions {
  public static final Restrictions NONE = new Restrictions(Value.array(Doc.EMPTY), List.of());

  private static final String CLIENT = "clientSource";
  private static final String SERVER = "serverAddress";

  private final Value shown;
  private final List<Map<String, List<AddressRange>>> alternatives;

  private Restrictions(Value shown, List<Map<String, List<AddressRange>>> alternatives) {
    this.shown = shown;
    this.alternatives = alternatives;
  }

  /**
   * Reads the field {@code authenticationRestrictions}, which may be missing.
   *
   * @throws TapdbException if it is malformed
   */
  public static Restrictions parse(Value given) {
    if (given.isMissing()) {
      return NONE;
    }
    List<Map<String, List<AddressRange>>> alternatives = new ArrayList<>();
    for (Value each : AccountFields.elements(given, AccountFields.RESTRICTIONS)) {
      if (!each.isDocument()) {
        throw AccountFields.bad("an authentication restriction must be a document");
      }
      Map<String, List<AddressRange>> fields = new HashMap<>();
      for (FieldCursor field = each.doc().fields(); field.next(); ) {
        boolean known = field.name().equals(CLIENT) || field.name().equals(SERVER);
        if (!known || fields.put(field.name(), ranges(field.value(), field.name())) != null) {
          throw AccountFields.bad(
              "an authentication restriction may have clientSource and serverAddress, once each,"
                  + " but has '"
                  + field.name()
                  + "'");
        }
      }
      alternatives.add(fields);
    }
    return new Restrictions(given.detached(), alternatives);
  }

  private static List<AddressRange> ranges(Value given, String field) {
    List<Value> texts = given.isString() ? List.of(given) : AccountFields.elements(given, field);
    return texts.stream()
        .map(text -> AddressRange.parse(text.isString() ? text.string() : text.toString()))
        .toList();
  }

  public boolean isEmpty() {
    return alternatives.isEmpty();
  }

  /** The array as it was given. */
  public Value shown() {
    return shown;
  }

  /**
   * Whether a connection between these addresses is allowed.
   *
   * @param client null if unknown, which fits no range; the same holds for the server's
   */
  public boolean allow(InetAddress client, InetAddress server) {
    return alternatives.isEmpty()
        || alternatives.stream()
            .anyMatch(each -> fits(each.get(CLIENT), client) && fits(each.get(SERVER), server));
  }

  private static boolean fits(List<AddressRange> ranges, InetAddress address) {
    return ranges == null || ranges.stream().anyMatch(range -> range.contains(address));
  }
}
