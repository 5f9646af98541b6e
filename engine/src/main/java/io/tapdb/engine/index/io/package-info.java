// SPDX-License-Identifier: Apache-2.0
/** What computing index keys needs of the machine: a thread with a large stack. */
package io.tapdb.engine.index.io;
