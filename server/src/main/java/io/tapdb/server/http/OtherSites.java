// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.http;

import io.netty.util.NetUtil;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognises requests that a page of another site has made a browser send. */
public final class OtherSites {
  private static final Pattern HOST = Pattern.compile("(\\[[^\\]]+]|[^:]+?)\\.?(:\\d+)?");

  private OtherSites() {}

  /** Whether the browser says so. A link to the page itself may be followed: it has no data. */
  public static boolean haveSent(Request request) {
    String site = request.header("Sec-Fetch-Site");
    if (site.isEmpty()) {
      // browsers send that header only by HTTPS and to localhost
      String origin = request.header("Origin");
      String host = request.header("Host");
      return !origin.isEmpty()
          && !origin.equalsIgnoreCase("http://" + host)
          && !origin.equalsIgnoreCase("https://" + host);
    }
    boolean isLink =
        request.path().equals("/") && request.header("Sec-Fetch-Dest").equals("document");
    return !site.equals("same-origin") && !site.equals("none") && !isLink;
  }

  /**
   * Whether the request is for a name that another site may have pointed at this node, which makes
   * them one site for the browser. That cannot be done with an address.
   */
  public static boolean mayOwnHost(Request request, Predicate<String> isOwnName) {
    Matcher host = HOST.matcher(request.header("Host"));
    if (!host.matches()) {
      return true;
    }
    String name = host.group(1);
    return !NetUtil.isValidIpV4Address(name)
        && !NetUtil.isValidIpV6Address(name)
        && !name.equalsIgnoreCase("localhost")
        && !isOwnName.test(name);
  }
}
