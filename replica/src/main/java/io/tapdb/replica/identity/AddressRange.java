// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.regex.Pattern;

/** An IP address, or a range of them in CIDR notation. Host names are never looked up. */
public final class AddressRange {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern V4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);
  private static final Pattern V6 = Pattern.compile("[0-9a-fA-F:.]{2,45}");
  private static final Pattern BITS = Pattern.compile("\\d{1,3}");

  private final byte[] first;
  private final int bits;

  private AddressRange(byte[] first, int bits) {
    this.first = first;
    this.bits = bits;
  }

  /**
   * Reads a range such as {@code 10.0.0.0/8} or {@code ::1}.
   *
   * @throws TapdbException if the text is neither an address nor a range
   */
  public static AddressRange parse(String text) {
    int slash = text.indexOf('/');
    InetAddress address = literal(slash < 0 ? text : text.substring(0, slash));
    if (address != null && (slash < 0 || BITS.matcher(text.substring(slash + 1)).matches())) {
      int all = address.getAddress().length * Byte.SIZE;
      int bits = slash < 0 ? all : Integer.parseInt(text.substring(slash + 1));
      if (bits <= all) {
        return new AddressRange(address.getAddress(), bits);
      }
    }
    throw new TapdbException(
        ErrorCode.BAD_VALUE,
        "'" + text + "' is neither an IP address nor a range such as 10.0.0.0/8");
  }

  /** The address in the text {@code address:port}; null if there is none. */
  public static InetAddress addressOf(String endpoint) {
    String host = endpoint.substring(0, Math.max(0, endpoint.lastIndexOf(':')));
    if (host.startsWith("[") && host.endsWith("]")) {
      host = host.substring(1, host.length() - 1);
    }
    int zone = host.indexOf('%');
    return literal(zone < 0 ? host : host.substring(0, zone));
  }

  private static InetAddress literal(String text) {
    try {
      if (V4.matcher(text).matches()) {
        return InetAddress.getByName(text);
      }
      // in brackets, text that is no address is refused instead of being looked up
      boolean mayBeV6 = text.indexOf(':') >= 0 && V6.matcher(text).matches();
      return mayBeV6 ? InetAddress.getByName("[" + text + "]") : null;
    } catch (UnknownHostException malformed) {
      return null;
    }
  }

  /** Whether the address is in the range; false for null. */
  public boolean contains(InetAddress address) {
    byte[] other = address == null ? new byte[0] : address.getAddress();
    if (other.length != first.length) {
      return false;
    }
    int whole = bits / Byte.SIZE;
    int mask = (0xff00 >> (bits % Byte.SIZE)) & 0xff;
    return Arrays.equals(first, 0, whole, other, 0, whole)
        && (mask == 0 || ((first[whole] ^ other[whole]) & mask) == 0);
  }
}
