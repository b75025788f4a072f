// A node of election.spec. It only counts its votes, so the model's `votes` is left uncompared.
package main

import "lockstep"

type node struct {
	me       lockstep.Me
	votedFor *string
	votes    int
}

func boot(me lockstep.Me, disk lockstep.Disk) lockstep.Node {
	var stored struct{ VotedFor *string }
	disk.Decode(&stored)
	return &node{me: me, votedFor: stored.VotedFor}
}

func (n *node) Step(in lockstep.Input, out *lockstep.Effects) {
	switch {
	case in.Type == "campaign" && n.votedFor == nil:
		n.votedFor, n.votes = &n.me.Name, 1
		out.Store(lockstep.Object{"votedFor": n.me.Name})
		for _, peer := range n.me.Peers {
			out.Send(peer, "Ask", nil)
		}
	case in.Type == "Ask" && n.votedFor == nil:
		n.votedFor = &in.From
		out.Store(lockstep.Object{"votedFor": in.From})
		out.Send(in.From, "Vote", nil)
	case in.Type == "Vote" && n.votes > 0:
		n.votes++
	}
}

func (n *node) Show() lockstep.Object {
	return lockstep.Object{"votedFor": n.votedFor, "isLeader": 2*n.votes > len(n.me.Peers)+1}
}

func main() {
	lockstep.Serve(boot, lockstep.Options{})
}
