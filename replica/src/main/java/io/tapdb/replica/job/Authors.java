// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.job;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.access.AccessControl;
import io.tapdb.replica.account.Account;
import io.tapdb.replica.clone.CloneRequest;
import io.tapdb.replica.clone.Fields;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import java.util.function.BiConsumer;

/**
 * Ties a job to the user who wrote it last, so that it runs only while that user could run its
 * commands. A job that was written without access control has no author. Thread-safe.
 */
public final class Authors {
  /** The field of a job that names its author. */
  public static final String FIELD = "author";

  private final AccessControl access;
  private final BiConsumer<CloneRequest, Identity> rights;

  /**
   * Checks authors against the users of a node.
   *
   * @param rights refuses a command that a user may not run
   */
  public Authors(AccessControl access, BiConsumer<CloneRequest, Identity> rights) {
    this.access = access;
    this.rights = rights;
  }

  /** The job with its writer as the author, whatever it names itself. */
  public static Doc sign(Doc job, Identity writer) {
    if (!writer.isLoggedIn() || writer.isMember()) {
      return job.has(FIELD) ? Job.with(job, FIELD, Value.MISSING) : job;
    }
    DocWriter author = writer.name().write(new DocWriter(), "user").put("userId", writer.userId());
    return Job.with(job, FIELD, Value.of(author.build()));
  }

  /** Refuses a command of a job if its author is gone, or lacks a privilege for it. */
  void check(Job job, CloneRequest step) {
    if (access.isEnforced()) {
      job.fields()
          .optional(FIELD, BsonTypes.DOCUMENT)
          .ifPresent(author -> rights.accept(step, user(new Fields("job.author", author.doc()))));
    }
  }

  private Identity user(Fields author) {
    QualifiedName name = new QualifiedName(author.string("user"), author.string("db"));
    Account account = access.directory().current().account(name);
    if (account == null
        || !account.identity().userId().sameBytes(author.document().get("userId"))) {
      throw new TapdbException(
          ErrorCode.UNAUTHORIZED,
          "the author of the job, "
              + name
              + ", has been dropped; a user who changes the job becomes its author");
    }
    return account.identity();
  }
}
