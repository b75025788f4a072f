"""Serves PySyncObj's `SyncObj` to Lockstep, with a transport and a clock that Lockstep controls."""

import lockstep
from pysyncobj import SyncObj, SyncObjConf, journal, syncobj
from pysyncobj.node import Node
from pysyncobj.transport import Transport

# Time stands still, and timeouts are inputs.
syncobj.monotonicTime = lambda: 100.0
syncobj.random.random = lambda: 0.5

# The library's log starts with a placeholder at index 1, so its indexes are one higher than the model's.
PLACEHOLDER = {"term": 0, "value": ""}
NO_OP = b"\x01"


def command(value):
    """Every command is a no-op for the library's state machine, and carries its value after that mark."""
    return NO_OP + value.encode()


def entry(stored):
    return {"term": stored[2], "value": stored[0][1:].decode()}


class Outbox(Transport):
    ready = True

    def __init__(self):
        super().__init__(None, None, None)
        self.sent = []

    def send(self, node, message):
        self.sent.append((node.id, message))
        return True


class Server:
    def __init__(self, me, disk):
        self.me, self.outbox = me, Outbox()
        log = journal.MemoryJournal()
        for at, one in enumerate([PLACEHOLDER, *disk.get("log", [])]):
            log.add(command(one["value"]), at + 1, one["term"])
        syncobj.createJournal = lambda _: log
        # A batch ends once it has 7 bytes, so two small commands fill it as two large ones fill the default 64 kB.
        settings = SyncObjConf(autoTick=False, appendEntriesBatchSizeBytes=7)
        self.raft = SyncObj(Node(me.name), [Node(peer) for peer in me.peers], settings, transport=self.outbox)
        for peer in me.peers:
            self.outbox._onNodeConnected(Node(peer))
        # The library stores neither its term nor its vote. The adapter does, so that a search gets past a restart.
        self.set(raftCurrentTerm=disk.get("currentTerm", 0), votedForNodeId=disk.get("votedFor"))
        self.set(raftCommitIndex=disk.get("commitIndex", 0) + 1)

    def get(self, name):
        return getattr(self.raft, "_SyncObj__" + name)

    def set(self, **fields):
        for name, value in fields.items():
            setattr(self.raft, "_SyncObj__" + name, value)

    def step(self, given, out):
        kind, before, leads = given["type"], self.stored(), self.raft._isLeader()
        if kind == "timeout" and not leads:
            self.set(raftElectionDeadline=0)
        elif kind == "heartbeat" and leads:
            self.set(newAppendEntriesTime=0)
        elif kind == "clientRequest" and leads:
            self.raft._applyCommand(command(given["value"]), None)
        elif kind[0].isupper():
            self.outbox._onMessageReceived(Node(given["from"]), from_model(given))
        self.raft.doTick()
        if self.stored() != before:
            out.store(**self.stored())
        for to, message in sorted(self.outbox.sent, key=lambda sent: sent[0]):
            kind, fields = to_model(message, self.get("raftCurrentTerm"))
            out.send(to, kind, **fields)
        self.outbox.sent.clear()

    def stored(self):
        shown = self.show()
        return {name: shown[name] for name in ["currentTerm", "votedFor", "log", "commitIndex"]}

    def show(self):
        matched = self.get("raftMatchIndex") if self.raft._isLeader() else {}
        return {
            "currentTerm": self.get("raftCurrentTerm"),
            "votedFor": self.get("votedForNodeId"),
            "log": [entry(one) for one in self.get("raftLog")[1:]],
            "role": ["Follower", "Candidate", "Leader"][self.get("raftState")],
            "commitIndex": self.get("raftCommitIndex") - 1,
            "lastApplied": self.get("raftLastApplied") - 1,
            "matchIndex": {name: max(0, matched.get(Node(name), 0) - 1) for name in self.me.nodes["Server"]},
        }


def to_model(message, term):
    if message["type"] == "request_vote":
        last = {"lastLogIndex": message["last_log_index"] - 1, "lastLogTerm": message["last_log_term"]}
        return "RequestVote", {"term": message["term"], **last}
    if message["type"] == "response_vote":
        return "RequestVoteResponse", {"term": message["term"], "voteGranted": True}
    if message["type"] == "append_entries":
        return "AppendEntries", {
            "term": message["term"],
            "prevLogIndex": message["prevLogIdx"] - 1,
            "prevLogTerm": message["prevLogTerm"],
            "entries": [entry(one) for one in message["entries"]],
            "leaderCommit": message["commit_index"] - 1,
        }
    # The library's reply has no term. The model needs one, which the receiver never sees.
    index, success = message["next_node_idx"] - 2, message["success"]
    indexes = {"matchIndex": index if success else 0, "hint": 0 if success else index}
    return "AppendEntriesResponse", {"term": term, "success": success, **indexes}


def from_model(given):
    if given["type"] == "RequestVote":
        last = {"last_log_index": given["lastLogIndex"] + 1, "last_log_term": given["lastLogTerm"]}
        return {"type": "request_vote", "term": given["term"], **last}
    if given["type"] == "RequestVoteResponse":
        return {"type": "response_vote", "term": given["term"]}
    if given["type"] == "AppendEntries":
        previous = given["prevLogIndex"] + 1
        return {
            "type": "append_entries",
            "term": given["term"],
            "prevLogIdx": previous,
            "prevLogTerm": given["prevLogTerm"],
            "entries": [(command(one["value"]), previous + 1 + at, one["term"]) for at, one in enumerate(given["entries"])],
            "commit_index": given["leaderCommit"] + 1,
        }
    success = given["success"]
    index = given["matchIndex" if success else "hint"]
    return {"type": "next_node_idx", "next_node_idx": index + 2, "success": success, "reset": not success}


lockstep.serve(Server, ignore=["PollPoller._PollPoller__poll"])
