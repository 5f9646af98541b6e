// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Reads the keys with which members log in to each other: one key, or a YAML list of them. No error
 * shows any of the content.
 */
final class KeyFile {
  private static final int MIN_CHARACTERS = 6;
  private static final int MAX_CHARACTERS = 1024;
  private static final int MAX_BYTES = 64 * 1024;
  private static final int GROUP_AND_OTHERS = 077;
  private static final int GROUP_READS = 040;
  private static final String BASE64 = "[A-Za-z0-9+/=]*";
  private static final String MAKE_ONE = "; make one with: openssl rand -base64 756";

  private KeyFile() {}

  /**
   * The keys of a file, at least one.
   *
   * @throws IOException with a line that says what to do
   */
  static List<String> read(Path file) throws IOException {
    String named = "the key file " + file;
    checkPrivate(file, named);
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException(named + " is too large for keys" + MAKE_ONE);
    }
    List<String> keys = new ArrayList<>();
    for (String text : parse(named, new String(Files.readAllBytes(file), StandardCharsets.UTF_8))) {
      keys.add(checked(named, text.replaceAll("\\s", "")));
    }
    return List.copyOf(keys);
  }

  /** Checks that a file with secrets exists, and that only this user can read it. */
  static void checkPrivate(Path file, String named) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException(
          named + (Files.exists(file) ? " is not a file" : " does not exist or cannot be reached"));
    }
    if (file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
      checkMode(file, named);
    }
  }

  private static void checkMode(Path file, String named) throws IOException {
    int mode = (Integer) Files.getAttribute(file, "unix:mode") & 0777;
    boolean ofRoot = Files.getAttribute(file, "unix:uid").equals(0);
    String found =
        String.format(Locale.ROOT, "%s (owner %s, mode %04o)", named, Files.getOwner(file), mode);
    if (!Files.isReadable(file)) {
      String user = System.getProperty("user.name");
      throw new IOException(
          found
              + " cannot be read by this user; run: "
              + ("chown " + user + " " + file + " && chmod 600 " + file));
    }
    if (!isPrivate(mode, ofRoot)) {
      throw new IOException(found + " is open to other users; run: chmod 600 " + file);
    }
  }

  /** Volumes with secrets belong to root, and the node reads them as a member of their group. */
  static boolean isPrivate(int mode, boolean ofRoot) {
    int others = mode & GROUP_AND_OTHERS;
    return others == 0 || (ofRoot && others == GROUP_READS);
  }

  private static List<String> parse(String named, String text) throws IOException {
    if (text.replaceAll("\\s", "").matches(BASE64)) {
      return List.of(text);
    }
    Node root;
    try {
      root = new Compose(LoadSettings.builder().build()).composeString(text).orElse(null);
    } catch (YamlEngineException | StackOverflowError malformed) {
      // its message would quote a key
      root = null;
    }
    List<Node> items =
        root instanceof SequenceNode list ? list.getValue() : Collections.singletonList(root);
    if (items.isEmpty() || !items.stream().allMatch(ScalarNode.class::isInstance)) {
      throw new IOException(
          named
              + " has neither one key nor a YAML list of keys; in a list, begin each key with"
              + " '- ' and indent its further lines");
    }
    return items.stream().map(item -> ((ScalarNode) item).getValue()).toList();
  }

  private static String checked(String named, String key) throws IOException {
    if (!key.matches(BASE64)) {
      throw new IOException(named + " has a key with characters outside of base64" + MAKE_ONE);
    }
    if (key.length() < MIN_CHARACTERS || key.length() > MAX_CHARACTERS) {
      throw new IOException(
          named + " has a key of " + key.length() + " characters instead of 6 to 1024" + MAKE_ONE);
    }
    return key;
  }
}
