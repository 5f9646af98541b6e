// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.util.Arrays;

/**
 * Finds several fields of one document in one pass. It notes where each field that it passes
 * begins, looks among those first, and walks on from the last. Belongs to one thread at a time.
 */
public final class WalkedFields {
  /** It keeps its document's array alive, uncharged, and searches its notes one by one. */
  public static final int MAX_BYTES = 32 << 10;

  private byte[] bytes;
  private int offset;
  private FieldCursor field;

  /** Where the names of the noted fields begin, and their {@link FieldName#hash}es. */
  private int[] names = new int[64];

  private int[] hashes = new int[64];
  private int noted;

  /** Notes slow a pass down, so the first lookup makes them only if the last document had more. */
  private boolean isAskedAgain = true;

  /**
   * The same as {@link Doc#get(FieldName)}, for a caller that has searched the first fields itself.
   *
   * @param skipped where the others begin in the document; the same for all lookups in it
   */
  public Value find(Doc document, int skipped, FieldName name) {
    boolean isNew = document.bytes() != bytes || document.offset() != offset;
    if (isNew) {
      bytes = document.bytes();
      offset = document.offset();
      field = new FieldCursor(document, skipped);
      noted = 0;
    }
    boolean notes = isAskedAgain || !isNew;
    isAskedAgain = !isNew;
    if (!notes) {
      return name.valueIn(document, skipped);
    }
    Value known = amongNoted(name);
    return known != null ? known : walkOn(name);
  }

  private Value amongNoted(FieldName name) {
    int hash = name.hash();
    for (int i = 0; i < noted; i++) {
      if (hashes[i] == hash) {
        FieldCursor candidate = field.at(names[i]);
        if (name.isOf(candidate)) {
          return candidate.value();
        }
      }
    }
    return null;
  }

  private Value walkOn(FieldName name) {
    while (field.next()) {
      if (noted == names.length) {
        names = Arrays.copyOf(names, 2 * noted);
        hashes = Arrays.copyOf(hashes, 2 * noted);
      }
      int hash = FieldName.hash(bytes, field.nameStart(), field.nameLength());
      names[noted] = field.nameStart();
      hashes[noted++] = hash;
      if (hash == name.hash() && name.isOf(field)) {
        return field.value();
      }
    }
    return Value.MISSING;
  }

  /** How many fields of its present document it has passed and noted. */
  int noted() {
    return noted;
  }
}
