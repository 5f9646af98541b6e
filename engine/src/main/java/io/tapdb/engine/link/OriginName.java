// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The collection that a link reads: {@code COLL}, {@code db.COLL} or {@code
 * tapdb://h1,h2/db.COLL?options}.
 *
 * <p>The path of a URI is percent-encoded as users give it, and literal as it is stored, which is
 * how version 0.6.0 reads it. Only a name that a URI cannot hold literally is stored encoded.
 *
 * @param hosts addresses of members of another set; empty for the target's own set
 * @param namespace the collection there
 * @param query what follows the {@code ?}; empty for nothing
 * @param path the collection as it was spelled, in a URI perhaps with percent-encoding. The ids of
 *     links are made of it
 */
public record OriginName(List<String> hosts, Namespace namespace, String query, String path) {
  private static final String SCHEME = "tapdb://";
  private static final int MAX_CHARS = 4096;
  private static final Pattern HOST =
      Pattern.compile("(?:\\[[0-9a-fA-F:.]+]|[\\w.-]+)(?::(\\d{1,5}))?");
  private static final Pattern LOGIN = Pattern.compile("[^.:]*+:[^@]*+@");
  private static final Pattern SEPARATOR = Pattern.compile("[?&]");
  private static final Pattern NO_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final Pattern STORED_ESCAPE = Pattern.compile("%(?:25)*+(?:40|3F)");
  private static final char UNDECODABLE = 0xFFFD;
  private static final int MAX_PORT = 65535;

  /** An origin whose name is spelled as it is. */
  public OriginName(List<String> hosts, Namespace namespace, String query) {
    this(hosts, namespace, query, namespace.toString());
  }

  /**
   * Parses what a user has given.
   *
   * @param database the one that a name without a dot is in
   * @throws TapdbException if it is not valid; the message never repeats a password
   */
  public static OriginName parse(String from, String database) {
    return read(from, database, OriginName::decode);
  }

  /** The same for the spelling that is stored. */
  public static OriginName stored(String from, String database) {
    return read(from, database, path -> isEncoded(path) ? decode(path) : Namespace.parse(path));
  }

  private static boolean isEncoded(String storedPath) {
    return STORED_ESCAPE.matcher(storedPath).find();
  }

  /** The stored spelling of what a user has given; throws like {@link #parse}. */
  public static String toStored(String given) {
    if (!given.contains("://")) {
      return given;
    }
    OriginName origin = parse(given, "");
    String name = origin.namespace.toString();
    boolean isLiteral = !name.contains("@") && !name.contains("?") && !isEncoded(name);
    return origin.spelled(isLiteral ? name : escape(name));
  }

  /** What a user has to give for a stored origin. */
  public static String toGiven(String stored) {
    if (!stored.contains("://") || !stored.contains("%")) {
      return stored;
    }
    OriginName origin = stored(stored, "");
    return decode(origin.path).equals(origin.namespace)
        ? stored
        : origin.spelled(encode(origin.path));
  }

  /** The percent-encoding of a stored path, or of a part of it. */
  public static String encode(String storedPath) {
    return isEncoded(storedPath) ? storedPath : storedPath.replace("%", "%25");
  }

  private String spelled(String otherPath) {
    return new OriginName(hosts, namespace, query, otherPath).toString();
  }

  private static OriginName read(String from, String database, Function<String, Namespace> named) {
    if (!from.contains("://")) {
      if (from.contains(".") && LOGIN.matcher(from).lookingAt()) {
        // no database has such a name, and the error that says so would repeat it
        throw hasLogin(from);
      }
      Namespace here = from.contains(".") ? Namespace.parse(from) : Namespace.of(database, from);
      return new OriginName(List.of(), here, "");
    }
    int slash = from.indexOf('/', SCHEME.length());
    if (from.contains("@") || hasPassword(from)) {
      throw hasLogin(from);
    }
    if (!from.startsWith(SCHEME) || slash < 0 || from.length() > MAX_CHARS) {
      throw invalid("must have the form tapdb://HOST:PORT,…/DATABASE.COLLECTION" + adviceOn(from));
    }
    int question = from.indexOf('?', slash);
    String path = from.substring(slash + 1, question < 0 ? from.length() : question);
    if (!path.contains(".")) {
      throw invalid("must end in /DATABASE.COLLECTION, not in /" + path);
    }
    return new OriginName(
        hosts(from.substring(SCHEME.length(), slash)),
        named.apply(path),
        question < 0 ? "" : from.substring(question + 1),
        path);
  }

  /** What to add to the refusal of a URI if that has a scheme of MongoDB. */
  public static String adviceOn(String uri) {
    return uri.startsWith("mongodb://") || uri.startsWith("mongodb+srv://")
        ? "; links and clones cannot read MongoDB, but tapdb migrate can"
        : "";
  }

  /** What is not the percent-encoding of a valid name stands for itself, such as {@code db.50%}. */
  private static Namespace decode(String path) {
    String escaped = NO_ESCAPE.matcher(path).replaceAll("%25").replace("+", "%2B");
    String decoded = URLDecoder.decode(escaped, StandardCharsets.UTF_8);
    try {
      return Namespace.parse(decoded.indexOf(UNDECODABLE) < 0 ? decoded : path);
    } catch (TapdbException noName) {
      return Namespace.parse(path);
    }
  }

  /** A name as a part of the path of a URI. */
  public static String escape(String name) {
    return name.replace("%", "%25").replace("@", "%40").replace("?", "%3F");
  }

  /** Whether an option of a URI holds a password. */
  public static boolean hasPassword(String uri) {
    return SEPARATOR
        .splitAsStream(uri.toLowerCase(Locale.ROOT))
        .skip(1)
        .anyMatch(option -> option.substring(0, option.indexOf('=') + 1).contains("password"));
  }

  private static List<String> hosts(String list) {
    List<String> hosts = List.of(list.split(",", -1));
    for (String host : hosts) {
      Matcher parts = HOST.matcher(host);
      if (!parts.matches()
          || (parts.group(1) != null && !isPort(Integer.parseInt(parts.group(1))))) {
        throw invalid("has '" + host + "' in place of HOST:PORT");
      }
    }
    return hosts;
  }

  private static boolean isPort(int number) {
    return number > 0 && number <= MAX_PORT;
  }

  private static TapdbException hasLogin(String from) {
    return invalid(
        "must not contain a user or a password; store a credential and name it with"
            + " ?credential=NAME. In the name of a collection, write @ as %40"
            + adviceOn(from));
  }

  private static TapdbException invalid(String problem) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, "the URI of an origin " + problem);
  }

  /** Whether it is in another set. */
  public boolean isRemote() {
    return !hosts.isEmpty();
  }

  /** Whether both name the same collection, as far as their texts show. */
  public boolean isSame(OriginName other) {
    return namespace.equals(other.namespace)
        && !Collections.disjoint(new HashSet<>(spellings()), other.spellings());
  }

  /** Its collection on each of its hosts; origins that share one of these are the same. */
  public List<String> spellings() {
    return (isRemote() ? hosts : List.of("")).stream().map(host -> host + "/" + namespace).toList();
  }

  /** The text without its options. */
  public String address() {
    return isRemote() ? SCHEME + String.join(",", hosts) + "/" + path : namespace.toString();
  }

  @Override
  public String toString() {
    return query.isEmpty() ? address() : address() + "?" + query;
  }
}
