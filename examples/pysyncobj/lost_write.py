"""Loses an acknowledged write in PySyncObj, without Lockstep. Only the transport and the clock are replaced."""

import collections

from pysyncobj import SyncObj, SyncObjConf, replicated, syncobj
from pysyncobj.node import Node
from pysyncobj.transport import Transport
from pysyncobj.version import VERSION

NAMES = ["s1", "s2", "s3"]
HEARTBEAT, ELECTION = 0.11, 2
clocks = dict.fromkeys(NAMES, 100.0)
running = NAMES[0]
syncobj.monotonicTime = lambda: clocks[running]
queues = collections.defaultdict(collections.deque)


class Link(Transport):
    """Delivers in order, and loses messages only when a connection ends."""

    ready = True

    def __init__(self, name):
        super().__init__(None, None, None)
        self.name, self.connected = name, set()

    def send(self, node, message):
        if node.id in self.connected:
            queues[self.name, node.id].append(message)


class Store(SyncObj):
    def __init__(self, name):
        peers = [Node(peer) for peer in NAMES if peer != name]
        super().__init__(Node(name), peers, SyncObjConf(autoTick=False), transport=links[name])
        self.items = []

    @replicated
    def add(self, item, _padding):
        self.items.append(item)


links = {name: Link(name) for name in NAMES}
stores = {name: Store(name) for name in NAMES}


def tick(name, seconds=0):
    global running
    running = name
    clocks[name] += seconds
    stores[name].doTick()


def connect(one, other, is_up=True):
    global running
    for running, peer in [(one, other), (other, one)]:
        link = links[running]
        queues[running, peer].clear()
        (link.connected.add if is_up else link.connected.discard)(peer)
        (link._onNodeConnected if is_up else link._onNodeDisconnected)(Node(peer))


def deliver(sender, receiver, count=None):
    """Delivers the first `count` messages that wait on a link, or all of them."""
    global running
    for _ in range(count or len(queues[sender, receiver])):
        running = receiver
        links[receiver]._onMessageReceived(Node(sender), queues[sender, receiver].popleft())
        tick(receiver)


# s1 is elected with the vote of s2. A connection reset loses its first entry.
connect("s1", "s2")
tick("s1", ELECTION)
deliver("s1", "s2")
deliver("s2", "s1")
connect("s1", "s2", False)
connect("s1", "s2")

# Five writes of 40 kB make three batches, and s2 rejects each of them.
acknowledged = []
for item in "ABCDE":
    stores["s1"].add(item, "x" * 40_000, callback=lambda _, error, item=item: error or acknowledged.append(item))
tick("s1")
tick("s1", HEARTBEAT)
deliver("s1", "s2")

# s1 sends its whole log after the first rejection, and again after the second.
for _ in range(2):
    deliver("s2", "s1", 1)
    tick("s1", HEARTBEAT)

# s2 stores the first copy, and s1 commits. The first batch of the second copy then deletes the later entries.
deliver("s1", "s2", 3)
deliver("s2", "s1")
deliver("s1", "s2", 1)

# s1 is cut off. s2 is elected with the vote of s3, and commits another write.
connect("s1", "s2", False)
connect("s2", "s3")
tick("s2", ELECTION)
for turn in range(10):
    deliver("s2", "s3")
    deliver("s3", "s2")
    if turn == 2:
        stores["s2"].add("F", "")
    tick("s2", HEARTBEAT)

print(f"PySyncObj {VERSION}")
print("acknowledged:", *acknowledged)
for name in NAMES:
    print(f"applied by {name}:", *stores[name].items)
