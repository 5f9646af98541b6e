// SPDX-License-Identifier: Apache-2.0
package bank;

import org.springframework.data.annotation.Id;

record BankAccount(@Id String owner, long balance) {}
