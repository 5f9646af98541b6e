// SPDX-License-Identifier: Apache-2.0
/** A Spring Boot application that knows nothing of TapDB. */
package bank;
