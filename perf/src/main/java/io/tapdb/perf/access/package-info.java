// SPDX-License-Identifier: Apache-2.0
/** What logins, the checking of rights and TLS cost. */
package io.tapdb.perf.access;
