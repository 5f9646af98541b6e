// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import java.util.random.RandomGenerator;

/** The documents in {@code admin.system.version} that come with the first user or role. */
public final class AuthSchema {
  /** The collection that stores them, next to the feature level. */
  public static final Namespace STORED = new Namespace("admin", "system.version");

  /** The version of the documents' shape; tools refuse dumps without it. */
  private static final Doc VERSION =
      new DocWriter().put("_id", "authSchema").put("currentVersion", 5).build();

  private static final String SECRET_ID = "loginSecret";
  private static final int SECRET_BYTES = 32;

  private AuthSchema() {}

  /** Adds the documents that are missing. */
  static void complete(DocumentEdit edit, RandomGenerator random) {
    if (edit.stored().find(STORED, VERSION.get("_id").string()) == null) {
      edit.put(STORED, VERSION);
    }
    if (secret(edit.stored()) == null) {
      byte[] secret = new byte[SECRET_BYTES];
      random.nextBytes(secret);
      edit.put(
          STORED,
          new DocWriter().put("_id", SECRET_ID).put("secret", Value.binary(0, secret)).build());
    }
  }

  /**
   * The secret from which salts of unknown users are made up, or null. It protects nothing but the
   * knowledge of which users exist.
   */
  static byte[] secret(StoredDocuments stored) {
    Doc found = stored.find(STORED, SECRET_ID);
    Value secret = found == null ? Value.MISSING : found.get("secret");
    return secret.type() == BsonTypes.BINARY && secret.binaryData().length == SECRET_BYTES
        ? secret.binaryData()
        : null;
  }
}
