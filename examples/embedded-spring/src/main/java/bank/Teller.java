// SPDX-License-Identifier: Apache-2.0
package bank;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Teller {
  private final BankAccounts accounts;

  Teller(BankAccounts accounts) {
    this.accounts = accounts;
  }

  @Transactional
  void transfer(String from, String to, long amount) {
    add(to, amount);
    add(from, -amount);
  }

  private void add(String owner, long amount) {
    long balance = accounts.findById(owner).map(BankAccount::balance).orElse(0L) + amount;
    if (balance < 0) {
      throw new IllegalStateException(owner + " has too little money");
    }
    accounts.save(new BankAccount(owner, balance));
  }
}
