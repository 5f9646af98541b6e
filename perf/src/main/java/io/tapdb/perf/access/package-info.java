// SPDX-License-Identifier: Apache-2.0
/** What logins, the checking of privileges and TLS cost. */
package io.tapdb.perf.access;
