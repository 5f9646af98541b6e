# SPDX-License-Identifier: Apache-2.0
"""The network of Lab.java. Usage: network.py PORT ADDRESS...

Each address becomes a host, numbered from 1: a nameless network namespace with a loopback and a TUN device. This
process carries the packets between those devices and nowhere else, so TCP stays end to end. It needs no netem, which
many kernels lack. It answers each line of its input with one line, and ends with its input.
"""
import ctypes
import fcntl
import heapq
import itertools
import os
import random
import select
import socket
import struct
import subprocess
import sys
import threading
import time

CLONE_NEWNET = 0x40000000
TUNSETIFF, TUNSETOFFLOAD = 0x400454CA, 0x400454D0
TUN_WITH_VIRTIO_HEADER = 0x5001
CHECKSUMS_AND_LARGE_SEGMENTS = 3
VIRTIO = 10  # bytes before the IP header
NARROW = 1_250_000  # bytes a second, at which a large segment would hold the line for 50 ms
CHUNK = 1 << 18

libc = ctypes.CDLL(None, use_errno=True)


def check(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def in_background(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


class Host:
    def __init__(self, address, door):
        self.address, self.door = address, door
        self.sent = self.received = self.poured = 0
        check(libc.unshare(CLONE_NEWNET))
        self.namespace = os.open("/proc/thread-self/ns/net", os.O_RDONLY)
        self.device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
        fcntl.ioctl(self.device, TUNSETIFF, struct.pack("16sH22x", b"lab", TUN_WITH_VIRTIO_HEADER))
        self.send_large_segments(True)
        setup = f"link set lo up\naddress add {address}/24 dev lab\nlink set lab up txqueuelen 20000\n"
        subprocess.run(["ip", "-batch", "-"], input=setup, text=True, check=True)

    def send_large_segments(self, large):
        fcntl.ioctl(self.device, TUNSETOFFLOAD, CHECKSUMS_AND_LARGE_SEGMENTS if large else 0)

    def enter(self):
        """Moves the calling thread here."""
        check(libc.setns(self.namespace, CLONE_NEWNET))

    def serve_door(self, port):
        self.enter()
        while True:
            in_background(admit, self.door.accept()[0], port)


def admit(outer, port):
    with outer, socket.socket() as inner:
        if inner.connect_ex(("127.0.0.1", port)) == 0:
            back = threading.Thread(target=copy, args=(inner, outer), daemon=True)
            back.start()
            copy(outer, inner)
            back.join()


def copy(source, sink):
    buffer = memoryview(bytearray(CHUNK))
    try:
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while count := source.recv_into(buffer):
            sink.sendall(buffer[:count])
        sink.shutdown(socket.SHUT_WR)
    except OSError:
        for each in source, sink:
            try:
                each.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass  # it is the one that broke


def pour(source, sink, count):
    """Sends over a plain TCP connection."""
    sink.enter()
    with socket.create_server((sink.address, 0)) as server:
        in_background(drain, server.dup(), sink)
        source.enter()
        with socket.create_connection(server.getsockname()) as connection:
            zeros = memoryview(bytes(CHUNK))
            for left in range(count, 0, -CHUNK):
                connection.sendall(zeros[:left])


def drain(server, sink):
    buffer = bytearray(CHUNK)
    with server, server.accept()[0] as connection:
        while count := connection.recv_into(buffer):
            sink.poured += count


class Direction:
    """One way of a line: a queue that drops at its tail, then the rate, then the delay."""

    def __init__(self, rate=0.0, delay=0.0, loss=0.0, queue=0.0):
        self.rate, self.delay, self.loss, self.queue = rate, delay, loss, queue
        self.free_at = 0.0

    def needs_single_packets(self):
        return 0 < self.loss < 1 or 0 < self.rate <= NARROW

    def arrival(self, now, size):
        """None if the packet is dropped."""
        if self.free_at - now > self.queue:
            return None
        self.free_at = max(now, self.free_at) + (size / self.rate if self.rate else 0)
        return None if random.random() < self.loss else self.free_at + self.delay


def size_on_wire(packet):
    """A large segment counts as the IP packets that a network card would make of it."""
    size = len(packet) - VIRTIO
    if not packet[1]:
        return size
    segment = struct.unpack_from("H", packet, 4)[0]
    ip = 4 * (packet[VIRTIO] & 15)
    headers = ip + 4 * (packet[VIRTIO + ip + 12] >> 4)
    return size + (size - headers - 1) // segment * headers


class Network:
    def __init__(self, port, addresses):
        # The doors are opened first, and so stay in the caller's namespace.
        doors = [socket.create_server(("127.0.0.1", 0)) for _ in addresses]
        self.hosts = [Host(*each) for each in zip(addresses, doors)]
        self.by_address = {socket.inet_aton(host.address): host for host in self.hosts}
        self.directions = {pair: Direction() for pair in itertools.permutations(self.hosts, 2)}
        self.under_way, self.order = [], itertools.count()
        for host in self.hosts:
            in_background(host.serve_door, port)

    def run(self):
        devices = {host.device: host for host in self.hosts}
        while True:
            while self.under_way and self.under_way[0][0] <= time.monotonic():
                _, _, host, size, packet = heapq.heappop(self.under_way)
                host.received += size
                os.write(host.device, packet)
            wait = max(0, self.under_way[0][0] - time.monotonic()) if self.under_way else None
            for ready in select.select([sys.stdin, *devices], [], [], wait)[0]:
                if ready in devices:
                    self.carry(devices[ready])
                elif words := sys.stdin.readline().split():
                    print(*getattr(self, "on_" + words[0])(*words[1:]), flush=True)
                else:
                    return

    def carry(self, source):
        for _ in range(64):
            try:
                packet = os.read(source.device, 70000)
            except BlockingIOError:
                return
            sink = self.by_address.get(packet[VIRTIO + 16:VIRTIO + 20])
            if packet[VIRTIO] >> 4 == 4 and (source, sink) in self.directions:
                size = size_on_wire(packet)
                source.sent += size
                due = self.directions[source, sink].arrival(time.monotonic(), size)
                if due is not None:
                    heapq.heappush(self.under_way, (due, next(self.order), sink, size, packet))

    def host(self, number):
        return self.hosts[int(number) - 1]

    def on_describe(self, number):
        host = self.host(number)
        return os.getpid(), host.namespace, host.door.getsockname()[1]

    def on_count(self, number):
        host = self.host(number)
        return host.received, host.sent, host.poured

    def on_line(self, near, far, *shape):
        there, back = Direction(*map(float, shape)), Direction(*map(float, shape))
        for one, other in itertools.product(map(self.host, near.split(",")), map(self.host, far.split(","))):
            self.directions[one, other], self.directions[other, one] = there, back
        for host in self.hosts:
            ways = [way for (source, _), way in self.directions.items() if source is host]
            host.send_large_segments(not any(way.needs_single_packets() for way in ways))
        return (0,)

    def on_pour(self, source, sink, count):
        in_background(pour, self.host(source), self.host(sink), int(count))
        return (0,)


if __name__ == "__main__":
    Network(int(sys.argv[1]), sys.argv[2:]).run()
