// SPDX-License-Identifier: Apache-2.0
/** Backups and restores with real processes, logins and TLS, and as the docs describe them. */
package io.tapdb.acceptance.backup;
