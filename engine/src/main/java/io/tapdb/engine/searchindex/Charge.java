// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import io.tapdb.document.QueryMemory;

/** The request for which a state is made, and the part of its memory that pays for it. */
record Charge(Operation operation, QueryMemory.Part part) {}
