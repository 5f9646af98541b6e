// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.replica.identity.AddressRange;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import java.net.InetAddress;
import java.util.List;

/**
 * A user with what its roles bring.
 *
 * @param restrictions its own and those of its roles
 */
public record Account(User user, Identity identity, List<Restrictions> restrictions) {
  /** Whether the user may be logged in on that connection. */
  public boolean mayUse(Connection connection) {
    if (restrictions.isEmpty()) {
      return true;
    }
    InetAddress client = AddressRange.addressOf(connection.remote());
    InetAddress server = AddressRange.addressOf(connection.local());
    return restrictions.stream().allMatch(each -> each.allow(client, server));
  }
}
