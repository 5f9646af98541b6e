// SPDX-License-Identifier: Apache-2.0
/**
 * What a set tells about its collections and links. {@link
 * io.tapdb.replica.link.report.MemberReport} is the view of one member, {@link
 * io.tapdb.replica.sync.MemberPoll} asks the others, and {@link
 * io.tapdb.replica.link.report.SetReport} merges their answers, of which {@link
 * io.tapdb.replica.link.report.LinkGraph} draws the links. {@link
 * io.tapdb.replica.link.report.LinkHealth} names the links that need attention, and {@link
 * io.tapdb.replica.link.report.LocalCollections} the collections that have gone with their member.
 */
package io.tapdb.replica.link.report;
