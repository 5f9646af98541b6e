// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.Namespace;
import io.tapdb.document.Printable;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.replica.auth.account.AccountFields;
import io.tapdb.replica.auth.account.User;
import io.tapdb.replica.auth.account.UserEdits;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.UserRequests;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.user.OperatorRequests;
import io.tapdb.server.user.ResetFile;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Leaves a request for a user's new password in the data directory of a stopped node. */
@Command(
    name = "reset",
    description = {
      "Gives a user a new password without a login. The node must be stopped; it makes the change"
          + " when it is next the primary, and so on all members.",
      "The password is asked for, or read from standard input."
    })
final class ResetCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--dbpath",
      required = true,
      paramLabel = "DIR",
      description = "the data directory")
  private Path directory;

  @Option(
      names = "--authenticationDatabase",
      paramLabel = "DB",
      defaultValue = AccountFields.ADMIN,
      description = "the database of the user (default: ${DEFAULT-VALUE})")
  private String database;

  @Option(
      names = "--passwordFile",
      paramLabel = "FILE",
      description = "has the password in its first line")
  private Path passwordFile;

  @Option(
      names = "--root",
      description =
          "also creates the user if it is missing, grants it root, and lifts its own authenticationRestrictions")
  private boolean asRoot;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "shows this text")
  boolean help;

  @Parameters(paramLabel = "NAME", description = "the user")
  private String name;

  @Override
  public Integer call() {
    try {
      QualifiedName user = new QualifiedName(name, database);
      Namespace.checkDatabase(database);
      UserEdits.checkName(user, "user");
      checkDirectory();
      Doc credentials = credentials(password());
      new ResetFile(directory)
          .write(new UserRequests.Reset(user, credentials, asRoot, System.currentTimeMillis()));
      spec.commandLine()
          .getOut()
          .println(
              "Start the node: "
                  + user
                  + " gets the new password when it is the primary. To take this back, delete "
                  + directory.resolve(ResetFile.NAME));
      return 0;
    } catch (AccessDeniedException refused) {
      return fail(
          "may not use " + refused.getFile() + "; run this as the user of the node or as root");
    } catch (IOException | TapdbException refused) {
      return fail(refused.getMessage());
    }
  }

  private int fail(String why) {
    spec.commandLine().getErr().println("tapdb: " + Printable.line(why));
    return 1;
  }

  private void checkDirectory() throws IOException {
    if (!Files.isDirectory(directory.resolve("oplog"))) {
      throw new IOException(directory + " is not the data directory of a node, or may not be read");
    }
    String process = DataDirectory.processUsing(directory);
    if (process != null) {
      throw new IOException(
          "a node is running on " + directory + " (process " + process + "); stop it first");
    }
  }

  // since Java 25, there is again no console without a terminal
  @SuppressWarnings("SystemConsoleNull")
  private String password() throws IOException {
    if (passwordFile != null) {
      return OperatorRequests.passwordIn(passwordFile);
    }
    Console console = System.console();
    char[] typed = console == null ? null : console.readPassword("New password: ");
    if (typed != null && !Arrays.equals(typed, console.readPassword("Once more: "))) {
      throw new IOException("the two passwords differ");
    }
    String password =
        console != null
            ? (typed == null ? null : new String(typed))
            : new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
    if (password == null || password.isEmpty()) {
      throw new IOException("no password was given");
    }
    return password;
  }

  private Doc credentials(String password) {
    SecureRandom random = new SecureRandom();
    Map<Scram, Credential> credentials = new TreeMap<>();
    io.tapdb.replica.parameter.Parameters usual = new io.tapdb.replica.parameter.Parameters();
    for (Scram scram : Scram.values()) {
      credentials.put(
          scram,
          scram.credential(
              scram.secret(name, password), usual.iterations(scram.mechanism()), random));
    }
    return User.credentialsDoc(credentials);
  }
}
