// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.model;

/** A promise of the manual's page "Guarantees". Each has one checker. */
public enum Guarantee {
  DURABILITY,
  CONSISTENCY,
  CURSORS,
  CHANGE_STREAMS,
  INDEX_BUILDS,
  EXPIRY,
  SEARCH,
  MIRRORS,
  STANDBY,
  AVAILABILITY,
  HEALING,
  UNDO,
  RESTORES,
  RETENTION,
  HEALTH,
  ADVICE,
  IMPORTS,
  UPGRADES
}
