// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Resolves the address of one server for its gRPC channel, at each connection attempt, with any
 * name that this machine can resolve. gRPC's own DNS resolver refuses names that are not valid URI
 * hosts, such as {@code tap_1}, which Docker assigns.
 */
final class HostResolver extends NameResolver {
  private static final String SCHEME = "tapdb-server";
  private static final Args.Key<HostAddress> HOST = Args.Key.create("host");

  static {
    NameResolverRegistry.getDefaultRegistry().register(new Provider());
  }

  private final HostAddress host;
  private final Args channel;

  /**
   * The channel to notify while it is open. Like the next field, only accessed in the
   * synchronization context.
   */
  private Listener2 listener;

  private boolean isInFlight;

  private HostResolver(HostAddress host, Args channel) {
    this.host = host;
    this.channel = channel;
  }

  /** Starts to build a channel to a server, whatever its name looks like. */
  static NettyChannelBuilder channelTo(HostAddress host) {
    return NettyChannelBuilder.forTarget(SCHEME + ":///" + escaped(host.toString()))
        .setNameResolverArg(HOST, host);
  }

  private static String escaped(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /** The configured name, which a certificate would have to carry. */
  @Override
  public String getServiceAuthority() {
    boolean isPlain = host.name().indexOf(':') < 0;
    return isPlain ? escaped(host.name()) + ":" + host.port() : host.toString();
  }

  @Override
  public void start(Listener2 whoAsks) {
    listener = whoAsks;
    refresh();
  }

  @Override
  public void refresh() {
    if (isInFlight) {
      return;
    }
    isInFlight = true;
    // a name server may take long to answer
    channel
        .getOffloadExecutor()
        .execute(
            () -> {
              ResolutionResult result =
                  ResolutionResult.newBuilder().setAddressesOrError(lookUp()).build();
              channel.getSynchronizationContext().execute(() -> found(result));
            });
  }

  private StatusOr<List<EquivalentAddressGroup>> lookUp() {
    List<EquivalentAddressGroup> found = new ArrayList<>();
    try {
      for (InetAddress address : InetAddress.getAllByName(host.name())) {
        found.add(new EquivalentAddressGroup(new InetSocketAddress(address, host.port())));
      }
    } catch (UnknownHostException e) {
      return StatusOr.fromStatus(
          Status.UNAVAILABLE.withDescription("the host was not found").withCause(e));
    }
    return StatusOr.fromValue(found);
  }

  private void found(ResolutionResult result) {
    isInFlight = false;
    if (listener != null) {
      var unused = listener.onResult2(result);
    }
  }

  @Override
  public void shutdown() {
    listener = null;
  }

  private static final class Provider extends NameResolverProvider {
    @Override
    public NameResolver newNameResolver(URI target, Args channel) {
      return new HostResolver(channel.getArg(HOST), channel);
    }

    @Override
    public String getDefaultScheme() {
      return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
      return true;
    }

    /**
     * The lowest priority, so that other channels of the application keep their default resolver.
     */
    @Override
    protected int priority() {
      return 0;
    }
  }
}
