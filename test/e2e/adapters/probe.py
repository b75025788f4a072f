"""Exercises the Python library for adapters.test.ts. The argument selects what it does."""

import collections
import datetime
import io
import json
import os
import sys
import threading
import types

import lockstep


class Node:
    """Appends what it is told to a list and forwards it, as in relay.spec."""

    def __init__(self, me, disk):
        self.me = me
        self.items = list(disk.get("items", []))

    def step(self, input, out):
        print("stray print")
        os.write(1, b"stray log\n")
        if input["type"] in ("add", "Copy"):
            self.items.append(input["item"])
            out.append("items", input["item"])
            if input["type"] == "add":
                out.send(self.me.peers[0], "Copy", item=input["item"])
        elif input["type"] == "timers":
            out.set_timer("tick", 5)
            out.cancel_timer("tock")
        elif input["type"] == "fail":
            raise ValueError("broken")
        else:
            out.unchanged()

    def show(self):
        return {"items": self.items}


def write_log():
    a, b = lockstep.Me("n1", ["n2"], {}, {}, {}), lockstep.Me("n2", ["n1"], {}, {}, {})
    with open(sys.argv[2], "w") as file, lockstep.Log(file, "Relay", ["n1", "n2"], sequences=["items"]) as log:
        log.start("n1", Node(a, {}))
        log.start("n2", Node(b, {}))
        disk = log.deliver(log.step("n1", {"type": "add", "item": 1}).messages[0]).applied_to({})
        log.lost(log.step("n1", {"type": "add", "item": 2}).messages[0])
        log.start("n2", Node(b, {} if sys.argv[3] == "forgetful" else disk))
        log.deliver(log.step("n2", {"type": "add", "item": 2}).messages[0])


class Link:
    __slots__ = ("next", "__extra")

    def __init__(self, next, extra=None):
        self.next, self.__extra = next, extra


class Ring:
    def __init__(self, noise=0, count=2, extra=None, is_short=False, day=1, captured=0):
        self.noise = noise
        self.settings = types.SimpleNamespace(noise=noise)
        self._counts = collections.defaultdict(int, a=1, b=count)
        self.next = Link(self, extra)
        self.members = {self, self.next, "x", "y"}
        self.since = datetime.date(2020, 1, day)
        self.callback = lambda: captured
        if is_short:
            self.next.next = self.next


def check_library_types():
    def held(lock, times):
        for _ in range(times):
            lock.acquire()
        return lock

    def sought(position):
        buffer = io.BytesIO(b"ab")
        buffer.seek(position)
        return buffer

    def chain(end):
        for _ in range(5000):
            end = Link(end)
        return end

    shared = bytearray(b"a")
    for at, make in enumerate([
        lambda n: io.BytesIO(b"a" * n),
        lambda n: io.StringIO("a" * n),
        sought,
        chain,
        lambda n: held(threading.Lock(), n),
        lambda n: held(threading.RLock(), n + 1),
        lambda n: held(threading.Condition(), n),
        lambda n: [lambda: 1, lambda: 2][n],
        lambda n: [lambda x: x.a, lambda x: x.b][n],
        lambda n: lambda *, x=n: x,
        lambda n: collections.deque(maxlen=n),
        lambda n: collections.defaultdict([int, list][n]),
        lambda n: [shared, [shared, bytearray(b"a")][n]],
        lambda n: [os, sys][n],
    ]):
        assert lockstep.fingerprint(make(0)) == lockstep.fingerprint(make(0)) != lockstep.fingerprint(make(1)), at
    for mode in ("r", "rb"):
        with open(__file__, mode) as file:
            try:
                lockstep.fingerprint(Link({"logs": [file]}))
                raise AssertionError("a file has hidden state")
            except TypeError as error:
                assert "node.next['logs'][0]" in str(error), error


def print_fingerprints():
    """Prints, for each change, whether it changes the fingerprint."""

    ignored = ["Ring.noise", "SimpleNamespace.noise"]

    def differs(**change):
        return lockstep.fingerprint(Ring(**change), ignored) != lockstep.fingerprint(Ring(), ignored)

    check_library_types()
    assert differs(day=2) and differs(captured=1)
    assert lockstep.fingerprint(ValueError(1)) != lockstep.fingerprint(ValueError(2))
    try:
        lockstep.fingerprint(Ring(extra=(item for item in [1])))
        raise AssertionError("a generator has hidden state")
    except TypeError as error:
        assert "Link._Link__extra" in str(error), error
    changes = {"nothing": {}, "ignored": {"noise": 1}, "entry": {"count": 3}, "nested": {"extra": 0}, "cycle": {"is_short": True}}
    print(json.dumps({name: differs(**change) for name, change in changes.items()}))


class NodeWithFile(Node):
    def step(self, input, out):
        super().step(input, out)
        if self.items:
            self.wal = open(os.devnull)


{
    "serve": lambda: lockstep.serve(Node, "history"),
    "unhashable": lambda: lockstep.serve(NodeWithFile),
    "log": write_log,
    "fingerprints": print_fingerprints,
}[sys.argv[1]]()
