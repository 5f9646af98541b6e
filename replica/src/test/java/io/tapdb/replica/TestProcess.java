// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.election.core.Event;
import io.tapdb.replica.port.AuditTrail;
import io.tapdb.replica.port.Machine;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.ProcessFacts;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Fixed facts about a process; records when the node asks it to exit. */
public final class TestProcess implements ProcessFacts, NodeLog {
  private final Queue<Event> events = new ConcurrentLinkedQueue<>();
  private final AtomicInteger rotations = new AtomicInteger();
  private volatile Integer exitCode;
  private final List<Doc> audited = new CopyOnWriteArrayList<>();
  private final Map<Machine.Figure, Long> figures = new ConcurrentHashMap<>();
  private AuditTrail trail;
  private volatile boolean isAuditDiskFull;
  private String publicAddresses;
  private volatile ZoneId zone = ZoneOffset.UTC;

  /** The figures of its machine, for the test to change; at first it has none. */
  public Map<Machine.Figure, Long> figures() {
    return figures;
  }

  @Override
  public Machine machine() {
    return () -> Map.copyOf(figures);
  }

  @Override
  public Optional<Usage> usage() {
    return figures.isEmpty() ? Optional.empty() : Optional.of(new Usage(0, 2, 0));
  }

  /** Moves the machine to another time zone. */
  public void zone(ZoneId other) {
    zone = other;
  }

  @Override
  public ZoneId zone() {
    return zone;
  }

  public void listenOn(String addresses) {
    publicAddresses = addresses;
  }

  @Override
  public Optional<String> publicAddresses() {
    return Optional.ofNullable(publicAddresses);
  }

  public void audit(Doc filter) {
    trail =
        new AuditTrail() {
          @Override
          public Doc filter() {
            return filter;
          }

          @Override
          public void append(Doc event) throws IOException {
            if (isAuditDiskFull) {
              throw new IOException("No space left on device");
            }
            audited.add(event);
          }

          @Override
          public void rotate() {
            audited.clear();
          }
        };
  }

  @Override
  public Optional<AuditTrail> auditTrail() {
    return Optional.ofNullable(trail);
  }

  /** Makes writes to the audit log fail, or work again. */
  public void fillAuditDisk(boolean isFull) {
    isAuditDiskFull = isFull;
  }

  /** The events in the audit log since it was last rotated. */
  public List<Doc> audited() {
    return audited;
  }

  @Override
  public void write(Event event) {
    events.add(event);
  }

  /** The log of the node. */
  public List<Event> events() {
    return List.copyOf(events);
  }

  /** The messages of the log. */
  public List<String> messages() {
    return events.stream().map(Event::message).toList();
  }

  /** The exit code that was requested, or null. */
  public Integer exitCode() {
    return exitCode;
  }

  @Override
  public String version() {
    return "0.0.0-test";
  }

  @Override
  public long pid() {
    return 4711;
  }

  @Override
  public String hostAndPort() {
    return "testhost:27017";
  }

  @Override
  public List<String> arguments() {
    return List.of("tapdb", "start");
  }

  @Override
  public Doc parsedOptions() {
    return Json.parse("{net: {port: 27017}}");
  }

  @Override
  public Doc hostInfo() {
    return Json.parse("{system: {hostname: 'testhost'}, os: {type: 'Test'}, extra: {}}");
  }

  @Override
  public Doc memory() {
    return Json.parse("{bits: 64, resident: 1, supported: true}");
  }

  @Override
  public Doc connections() {
    return Json.parse("{current: 1, available: 9, totalCreated: 1}");
  }

  @Override
  public Disk disk() {
    return new Disk(1 << 20, 1 << 30);
  }

  @Override
  public LogLines logLines(boolean startupWarningsOnly) {
    List<String> lines =
        events.stream()
            .filter(event -> !startupWarningsOnly || event.severity() == Severity.WARNING)
            .map(Event::message)
            .toList();
    return new LogLines(lines.size(), lines);
  }

  @Override
  public void rotateLog() {
    rotations.incrementAndGet();
  }

  /** How often the log was rotated. */
  public int rotations() {
    return rotations.get();
  }

  @Override
  public void shutDown(int code) {
    exitCode = code;
  }
}
