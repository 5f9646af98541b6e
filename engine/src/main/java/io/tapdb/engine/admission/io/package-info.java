// SPDX-License-Identifier: Apache-2.0
/** The part of admission control that belongs to a thread. The simulator's threads have none. */
@NullMarked
package io.tapdb.engine.admission.io;

import org.jspecify.annotations.NullMarked;
