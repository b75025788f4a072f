"""Exercises the Python library for adapters.test.ts. The argument selects what it does."""

import collections
import datetime
import json
import os
import sys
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


def print_fingerprints():
    """Prints, for each change, whether it changes the fingerprint."""

    ignored = ["Ring.noise", "SimpleNamespace.noise"]

    def differs(**change):
        return lockstep.fingerprint(Ring(**change), ignored) != lockstep.fingerprint(Ring(), ignored)

    assert differs(day=2) and differs(captured=1)
    assert lockstep.fingerprint(ValueError(1)) != lockstep.fingerprint(ValueError(2))
    try:
        lockstep.fingerprint(Ring(extra=(item for item in [1])))
        raise AssertionError("a generator has hidden state")
    except TypeError as error:
        assert "Link._Link__extra" in str(error), error
    changes = {"nothing": {}, "ignored": {"noise": 1}, "entry": {"count": 3}, "nested": {"extra": 0}, "cycle": {"is_short": True}}
    print(json.dumps({name: differs(**change) for name, change in changes.items()}))


{"serve": lambda: lockstep.serve(Node, "history"), "log": write_log, "fingerprints": print_fingerprints}[sys.argv[1]]()
