// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.user;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.MalformedJson;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.io.FileTrees;
import io.tapdb.replica.auth.account.AccountFields;
import io.tapdb.replica.auth.account.UserEdits;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.UserRequests;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** The file in a data directory that asks for a user's new password. It has only SCRAM's keys. */
public final class ResetFile {
  public static final String NAME = "user-reset.json";

  private static final int MAX_BYTES = 1 << 16;

  private final Path directory;
  private final Path file;

  public ResetFile(Path directory) {
    this.directory = directory;
    this.file = directory.resolve(NAME);
  }

  /**
   * Writes the request, in place of an earlier one; only the owner of the directory can read it.
   */
  public void write(UserRequests.Reset reset) throws IOException {
    Doc request =
        reset
            .user()
            .write(new DocWriter(), "user")
            .put("credentials", reset.credentials())
            .put("root", reset.asRoot())
            .put("askedMillis", reset.askedMillis())
            .build();
    // a temporary file is made without permissions for others
    Path draft = Files.createTempFile(directory, NAME, ".new");
    try {
      Files.writeString(draft, request + "\n");
      FileTrees.force(draft);
      giveToOwnerOfDirectory(draft);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.force(directory);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** The operator may be root while the node is not. */
  private void giveToOwnerOfDirectory(Path draft) throws IOException {
    Path data = directory.resolve("oplog");
    if (!Files.getOwner(draft).equals(Files.getOwner(data))) {
      try {
        Files.setOwner(draft, Files.getOwner(data));
      } catch (FileSystemException refused) {
        throw new IOException(
            "the data belong to " + Files.getOwner(data) + "; run this as that user or as root",
            refused);
      }
    }
  }

  Optional<UserRequests.Reset> read() throws IOException {
    try {
      Doc request = Json.parse(Files.readString(file), MAX_BYTES);
      Value credentials = request.get("credentials");
      Value asked = request.get("askedMillis");
      if (!credentials.isDocument() || !asked.isNumber()) {
        throw new TapdbException(ErrorCode.BAD_VALUE, "a field is missing");
      }
      QualifiedName user = AccountFields.name(Value.of(request), "user", "");
      UserEdits.checkName(user, "user");
      return Optional.of(
          new UserRequests.Reset(
              user,
              credentials.doc(),
              request.get("root").sameBytes(Value.TRUE),
              Numbers.toLong(asked)));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IOException | TapdbException | MalformedJson unreadable) {
      throw new IOException(
          file
              + " cannot be read as a request of tapdb user reset; delete it, or run that command again",
          unreadable);
    }
  }

  void remove() throws IOException {
    Files.deleteIfExists(file);
    FileTrees.force(directory);
  }
}
