// SPDX-License-Identifier: Apache-2.0
package bank;

import org.springframework.data.mongodb.repository.MongoRepository;

interface BankAccounts extends MongoRepository<BankAccount, String> {}
