// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;

/**
 * The checksum of a collection: the MD5 of its documents, which is compared between members of a
 * set.
 *
 * <p>Documents are read in order of {@code _id}, so their natural order does not matter, except in
 * a capped collection, where it is part of the content. Measurements are read in their stored
 * order.
 */
public final class CollectionDigest {

  private CollectionDigest() {}

  /** The checksum at that snapshot, in hexadecimal digits. */
  public static String of(CollectionEntry collection, ReadView readView, Operation operation) {
    readView.requireDocuments(collection);
    MessageDigest digest = md5();
    int table = collection.isCapped() ? collection.recordTable() : collection.idIndex().table();
    WorkMeter meter = operation.meter();
    try (EntryCursor entries = readView.snapshot().scan(table, KeyRange.ALL, false)) {
      entries.whileSkipping(operation::checkForInterrupt);
      while (entries.next()) {
        byte[] record =
            collection.isCapped() || collection.isTimeSeries()
                ? entries.value()
                : record(collection, readView, entries);
        meter.step();
        meter.count(record.length);
        digest.update(record);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** The checksum of {@code system.views}. */
  public static String of(Collection<ViewEntry> views) {
    MessageDigest digest = md5();
    views.forEach(view -> digest.update(view.definition().toByteArray()));
    return HexFormat.of().formatHex(digest.digest());
  }

  private static byte[] record(CollectionEntry collection, ReadView readView, EntryCursor ids) {
    long recordId = Tables.recordId(ids.value(), 0);
    byte[] record = readView.snapshot().record(collection.recordTable(), recordId);
    if (record == null) {
      throw new DamagedDataException(
          "the _id index of " + collection.namespace() + " refers to a missing record");
    }
    return record;
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException everyPlatformHasIt) {
      throw new IllegalStateException(everyPlatformHasIt);
    }
  }
}
