// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.WorkMeter;
import java.util.List;

/** A way to improve two adjacent stages. No rule may undo the work of another. */
interface RewriteRule {
  /** The stages that take the place of both; null if the rule's condition does not hold. */
  List<Stage> apply(Stage first, Stage second, WorkMeter meter);
}
