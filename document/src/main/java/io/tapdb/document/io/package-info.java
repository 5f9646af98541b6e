// SPDX-License-Identifier: Apache-2.0
/** The only place in this module that starts a thread: {@link io.tapdb.document.io.SideCall}. */
package io.tapdb.document.io;
