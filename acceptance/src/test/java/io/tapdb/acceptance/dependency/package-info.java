// SPDX-License-Identifier: Apache-2.0
/**
 * Programs outside of this build that use the Java driver or an embedded set, as the README says.
 */
package io.tapdb.acceptance.dependency;
