"""Joins the new interfaces `near` and `far` with a delay of a second. Not every kernel has netem."""

import asyncio
import fcntl
import os
import struct

TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADER = 0x1001
loop = asyncio.new_event_loop()


def create(name: bytes) -> int:
    descriptor = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(descriptor, TUNSETIFF, struct.pack("16sH22x", name, TUN_WITHOUT_HEADER))
    return descriptor


def forward(source: int, sink: int) -> None:
    loop.call_later(1, os.write, sink, os.read(source, 2000))


near, far = create(b"near"), create(b"far")
loop.add_reader(near, forward, near, far)
loop.add_reader(far, forward, far, near)
print("ready", flush=True)
loop.run_forever()
