"""A node of election.spec. It only counts its votes, so the model's `votes` is left uncompared."""

import lockstep


class Node:
    def __init__(self, me, disk):
        self.me = me
        self.voted_for = disk.get("votedFor")
        self.votes = 0

    def step(self, input, out):
        if input["type"] == "campaign" and self.voted_for is None:
            self.voted_for, self.votes = self.me.name, 1
            out.store(votedFor=self.me.name)
            for peer in self.me.peers:
                out.send(peer, "Ask")
        elif input["type"] == "Ask" and self.voted_for is None:
            self.voted_for = input["from"]
            out.store(votedFor=input["from"])
            out.send(input["from"], "Vote")
        elif input["type"] == "Vote" and self.votes > 0:
            self.votes += 1

    def show(self):
        return {"votedFor": self.voted_for, "isLeader": 2 * self.votes > len(self.me.peers) + 1}


if __name__ == "__main__":
    lockstep.serve(Node)
