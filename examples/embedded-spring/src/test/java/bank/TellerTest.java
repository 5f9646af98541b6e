// SPDX-License-Identifier: Apache-2.0
package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tapdb.embedded.EmbeddedOptions;
import io.tapdb.embedded.junit.TapDbExtension;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest(properties = "logging.level.org.mongodb.driver=warn")
class TellerTest {
  @RegisterExtension
  static final TapDbExtension TAPDB = new TapDbExtension(EmbeddedOptions.ofMembers(3));

  @Autowired private Teller teller;
  @Autowired private BankAccounts accounts;

  @DynamicPropertySource
  static void database(DynamicPropertyRegistry properties) {
    properties.add("spring.mongodb.uri", TAPDB::uri);
  }

  @BeforeEach
  void open() {
    accounts.insert(new BankAccount("buyer", 100));
  }

  @Test
  void aRefusedTransferChangesNothing() {
    assertThrows(IllegalStateException.class, () -> teller.transfer("buyer", "seller", 101));
    assertEquals(List.of(new BankAccount("buyer", 100)), accounts.findAll());
  }

  @Test
  void aTransferSurvivesTheCrashOfThePrimary() {
    teller.transfer("buyer", "seller", 30);
    TAPDB.set().killPrimary();
    TAPDB.set().awaitReplication();
    assertEquals(30, accounts.findById("seller").orElseThrow().balance());
  }
}
