// SPDX-License-Identifier: Apache-2.0
/**
 * Admission control: short requests go first. {@link io.tapdb.engine.admission.AdmissionPolicy} has
 * every rule. The workers apply them through a {@link io.tapdb.engine.admission.RunQueue}, and
 * running work meets them at {@link io.tapdb.engine.admission.io.Preemption}.
 */
@NullMarked
package io.tapdb.engine.admission;

import org.jspecify.annotations.NullMarked;
