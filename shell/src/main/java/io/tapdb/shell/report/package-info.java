// SPDX-License-Identifier: Apache-2.0
/**
 * The reply of {@code replicationReport} as text, for {@code tapdb report} ({@link
 * io.tapdb.shell.report.ReportCommand}) and the shell: {@link io.tapdb.shell.report.ReportText}
 * makes the tables of a whole set, {@link io.tapdb.shell.report.CollectionInfo} describes one
 * collection. {@link io.tapdb.shell.report.SupportReport} gathers the facts for a bug report.
 */
package io.tapdb.shell.report;
