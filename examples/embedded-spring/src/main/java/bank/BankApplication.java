// SPDX-License-Identifier: Apache-2.0
package bank;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoTransactionManager;

@SpringBootApplication
class BankApplication {
  @Bean
  MongoTransactionManager transactions(MongoDatabaseFactory databases) {
    return new MongoTransactionManager(databases);
  }
}
