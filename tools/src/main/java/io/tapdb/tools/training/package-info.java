// SPDX-License-Identifier: Apache-2.0
/**
 * The work from which a build learns which methods of a node to compile early. The launcher's
 * {@code archives.sh} runs it; it is no command for users.
 */
package io.tapdb.tools.training;
