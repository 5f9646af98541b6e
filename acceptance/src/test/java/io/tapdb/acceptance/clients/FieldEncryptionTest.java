// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.AutoEncryptionSettings;
import com.mongodb.ClientEncryptionSettings;
import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.vault.EncryptOptions;
import com.mongodb.client.model.vault.RewrapManyDataKeyOptions;
import com.mongodb.client.vault.ClientEncryption;
import com.mongodb.client.vault.ClientEncryptions;
import io.tapdb.acceptance.SharedSet;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Seeds;
import java.util.Map;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Goal: explicit encryption of fields by MongoDB's driver works as its page says. */
@Tag("full")
@ExtendWith(SharedSet.class)
class FieldEncryptionTest {
  private static final String DETERMINISTIC = "AEAD_AES_256_CBC_HMAC_SHA_512-Deterministic";
  private static final String VAULT = "keys.vault";
  private static final BsonString SECRET = new BsonString("123-45-6789");

  private static Map<String, Object> masterKey(long seed) {
    byte[] key = new byte[96];
    Seeds.random(seed).nextBytes(key);
    return Map.of("key", key);
  }

  private static ClientEncryption encryption(
      MongoClientSettings settings, Map<String, Map<String, Object>> providers) {
    return ClientEncryptions.create(
        ClientEncryptionSettings.builder()
            .keyVaultMongoClientSettings(settings)
            .keyVaultNamespace(VAULT)
            .kmsProviders(providers)
            .build());
  }

  private static MongoCollection<BsonDocument> people(MongoClient client) {
    return client.getDatabase("clinic").getCollection("people", BsonDocument.class);
  }

  @Test
  void aFieldIsStoredEncryptedFoundAndReadWithAnotherMasterKey(TestCluster set) {
    MongoClientSettings settings =
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(set.uri("").replace("tapdb:", "mongodb:")))
            .build();
    try (MongoClient client = MongoClients.create(settings);
        ClientEncryption encryption =
            encryption(settings, Map.of("local", masterKey(1), "local:new", masterKey(2)))) {
      client
          .getDatabase("clinic")
          .runCommand(
              BsonDocument.parse(
                  "{create: 'people', validator: {$jsonSchema: {properties: {number: {encrypt: {}}}}}}"));
      BsonBinary key = encryption.createDataKey("local");
      BsonBinary number = encryption.encrypt(SECRET, new EncryptOptions(DETERMINISTIC).keyId(key));
      people(client).createIndex(new BsonDocument("number", new BsonInt32(1)));
      people(client).insertOne(new BsonDocument("number", number));

      BsonDocument found = people(client).find(Filters.eq("number", number)).first();
      assertThat(found.getBinary("number").getType()).isEqualTo((byte) 6);
      assertThat(encryption.decrypt(found.getBinary("number"))).isEqualTo(SECRET);
      assertThatThrownBy(() -> people(client).insertOne(new BsonDocument("number", SECRET)))
          .hasMessageContaining("Document failed validation");

      encryption.rewrapManyDataKey(
          new BsonDocument(), new RewrapManyDataKeyOptions().provider("local:new"));
    }
    AutoEncryptionSettings decrypting =
        AutoEncryptionSettings.builder()
            .keyVaultNamespace(VAULT)
            .kmsProviders(Map.of("local:new", masterKey(2)))
            .bypassAutoEncryption(true)
            .build();
    try (MongoClient reader =
        MongoClients.create(
            MongoClientSettings.builder(settings).autoEncryptionSettings(decrypting).build())) {
      assertThat(people(reader).find().first().get("number")).isEqualTo(SECRET);
    }
  }
}
