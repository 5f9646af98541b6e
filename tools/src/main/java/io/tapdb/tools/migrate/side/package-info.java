// SPDX-License-Identifier: Apache-2.0
/**
 * One end of a move, MongoDB or TapDB. {@link io.tapdb.tools.migrate.side.Side} sends commands as
 * bytes through MongoDB's official driver, which no other package sees.
 */
package io.tapdb.tools.migrate.side;
