// SPDX-License-Identifier: Apache-2.0
/** Tests that no request costs more beside many tenants. Start at {@link ManyTenantsTest}. */
package io.tapdb.commands.scale;
