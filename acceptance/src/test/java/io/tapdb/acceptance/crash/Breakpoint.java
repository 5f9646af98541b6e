// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import java.io.IOException;
import java.util.Map;

/**
 * A place in the code at which a whole process stops, so that it can be killed exactly there. The
 * process has to be started with {@link #FLAG}.
 */
final class Breakpoint {
  /** Lets a debugger attach to a JVM. */
  static final String FLAG = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y";

  private static final long TIMEOUT_MILLIS = 60_000;

  private final VirtualMachine process;

  /** Sets a breakpoint at the beginning of a method. */
  Breakpoint(long pid, Class<?> type, String method) throws IOException {
    process = attach(pid);
    for (ReferenceType loaded : process.classesByName(type.getName())) {
      for (Method each : loaded.methodsByName(method)) {
        BreakpointRequest request =
            process.eventRequestManager().createBreakpointRequest(each.location());
        request.setSuspendPolicy(EventRequest.SUSPEND_ALL);
        request.enable();
      }
    }
    assertThat(process.eventRequestManager().breakpointRequests())
        .as("%s.%s, which is not there any more", type.getName(), method)
        .hasSize(1);
  }

  private static VirtualMachine attach(long pid) throws IOException {
    AttachingConnector connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.ProcessAttach"))
            .findFirst()
            .orElseThrow();
    Map<String, Connector.Argument> arguments = connector.defaultArguments();
    arguments.get("pid").setValue(String.valueOf(pid));
    try {
      return connector.attach(arguments);
    } catch (IllegalConnectorArgumentsException wrong) {
      throw new IllegalStateException(wrong);
    }
  }

  /** Waits until a thread has arrived; all threads of the process then stand still. */
  void awaitArrival() throws InterruptedException {
    while (true) {
      EventSet events = process.eventQueue().remove(TIMEOUT_MILLIS);
      assertThat(events).as("the breakpoint is never reached").isNotNull();
      for (Event event : events) {
        if (event instanceof BreakpointEvent) {
          return;
        }
      }
      events.resume();
    }
  }
}
