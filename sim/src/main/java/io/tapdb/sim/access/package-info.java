// SPDX-License-Identifier: Apache-2.0
/**
 * Access control in a simulated set. {@link io.tapdb.sim.access.Logins} logs members and clients in
 * by SCRAM, {@link io.tapdb.sim.access.GuestChanges} keeps changing the privileges of one user, and
 * {@link io.tapdb.sim.access.PrivilegesFollowUsers} checks that every member goes by them.
 */
package io.tapdb.sim.access;
