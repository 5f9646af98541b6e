// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.session.RetryableWrite;
import io.tapdb.engine.session.SessionState;
import io.tapdb.engine.session.StatementMark;

/**
 * All writes of a transaction as one write with one log entry. Its documents cannot have changed
 * since, because nobody else may write them; definitions of collections can have.
 */
record CommitTransaction(Transaction transaction, Operation operation)
    implements WriteTask<Integer> {
  @Override
  public Planned<Integer> plan(ReadView readView) {
    operation.checkForInterrupt();
    RetryableWrite number = new RetryableWrite(transaction.session(), transaction.number(), 0);
    SessionState session = SessionState.of(readView.snapshot(), number);
    PlanBuilder plan = new PlanBuilder(readView);
    plan.relyOn(session.head());
    for (WritePlan.Step step : transaction.steps()) {
      if (step instanceof WritePlan.DefinitionStep definition) {
        check(definition, plan, readView);
        plan.define(definition.database(), definition.uuid(), definition.command());
      } else {
        repeat((WritePlan.DocumentStep) step, plan);
      }
    }
    plan.logTogether(number.mark(0, StatementMark.Image.NONE));
    return new Planned<>(plan.build(), transaction.operations());
  }

  private void repeat(WritePlan.DocumentStep step, PlanBuilder plan) {
    try {
      plan.repeat(step);
    } catch (TapdbException refused) {
      if (refused.code() == ErrorCode.DUPLICATE_KEY) {
        // by an index that the transaction has not seen; when it is run again, it will
        throw new TapdbException(
            ErrorCode.WRITE_CONFLICT,
            "a unique index was created meanwhile, and refuses the transaction; run it again: "
                + refused.getMessage());
      }
      throw refused;
    }
  }

  /** Checks that what others have defined meanwhile leaves a definition possible. */
  private void check(WritePlan.DefinitionStep definition, PlanBuilder plan, ReadView readView) {
    Doc command = definition.command();
    CollectionEntry present = plan.catalog().find(definition.uuid());
    if ("create".equals(command.firstName())) {
      String name = command.get("create").string();
      Namespace created = new Namespace(definition.database(), name);
      if (plan.catalog().find(created) != null || plan.catalog().view(created) != null) {
        throw conflict(created + " was created by others");
      }
      plan.catalog().refuseOtherCase(created);
    } else if (present == null) {
      throw PlanBuilder.changedCollection(command.get(command.firstName()).string());
    } else if (readView.catalog().find(definition.uuid()) != null) {
      long version = readView.catalog().find(definition.uuid()).version();
      if (Long.compareUnsigned(version, transaction.timestamp()) > 0) {
        throw conflict("others have changed the definition of " + present.namespace());
      }
      // its index has no keys yet, so the collection must still be empty
      if (readView.snapshot().totals(present.recordTable()).records() > 0) {
        throw conflict("others have written to " + present.namespace() + ", which was empty");
      }
      plan.relyOnEmpty(present);
    }
  }

  static TapdbException conflict(String why) {
    return new TapdbException(
        ErrorCode.WRITE_CONFLICT,
        "the transaction was not committed, because " + why + " meanwhile; run it again");
  }
}
