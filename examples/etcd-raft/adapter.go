// Runs etcd's unchanged raft.RawNode as the Server of models/raft-permissive.spec.
package main

import (
	"fmt"
	"io"
	"log"
	"math"
	"strconv"
	"strings"

	"lockstep"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
	"go.etcd.io/etcd/raft/tracker"
)

type Object = lockstep.Object

type node struct {
	raw     *raft.RawNode
	storage *raft.MemoryStorage
}

// A storage with a fixed membership, so that the log needs no configuration entries.
type fixedMembers struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s fixedMembers) InitialState() (pb.HardState, pb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, pb.ConfState{Voters: s.voters}, err
}

func boot(me lockstep.Me, disk lockstep.Disk) lockstep.Node {
	var stored struct {
		CurrentTerm, CommitIndex uint64
		VotedFor                 string
		Log                      []entry
	}
	disk.Decode(&stored)
	storage := fixedMembers{MemoryStorage: raft.NewMemoryStorage()}
	for _, server := range me.Nodes["Server"] {
		storage.voters = append(storage.voters, id(server))
	}
	must(storage.SetHardState(pb.HardState{Term: stored.CurrentTerm, Vote: id(stored.VotedFor), Commit: stored.CommitIndex}))
	must(storage.Append(toRaft(stored.Log, 0)))
	raw, err := raft.NewRawNode(&raft.Config{
		ID: id(me.Name), Storage: storage, ElectionTick: 10, HeartbeatTick: 1, DisableProposalForwarding: true,
		MaxSizePerMsg: *maxSize, MaxCommittedSizePerReady: math.MaxUint64, MaxInflightMsgs: 8,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	return &node{raw, storage.MemoryStorage}
}

func (n *node) Step(in lockstep.Input, out *lockstep.Effects) {
	switch in.Type {
	case "start", "restart":
	case "timeout":
		must(n.raw.Campaign())
	case "clientRequest":
		var request entry
		in.Decode(&request)
		_ = n.raw.Propose([]byte(request.Value)) // only a leader accepts it
	case "heartbeat":
		if n.raw.BasicStatus().RaftState == raft.StateLeader {
			n.raw.Tick()
		}
	default:
		must(n.raw.Step(received(in)))
	}
	// The loop of the library's documentation: store what Ready says, then send.
	for n.raw.HasReady() {
		ready, changed := n.raw.Ready(), Object{}
		if hard := ready.HardState; !raft.IsEmptyHardState(hard) {
			must(n.storage.SetHardState(hard))
			changed = Object{"currentTerm": hard.Term, "votedFor": name(hard.Vote), "commitIndex": hard.Commit}
		}
		if len(ready.Entries) > 0 {
			must(n.storage.Append(ready.Entries))
			changed["log"] = n.log()
		}
		if len(changed) > 0 {
			out.Store(changed)
		}
		for _, m := range ready.Messages {
			out.Send(*name(m.To), messageNames[m.Type], fieldsOf(m))
		}
		n.raw.Advance(ready)
	}
}

func (n *node) Show() Object {
	status, matchIndex := n.raw.BasicStatus(), Object{}
	n.raw.WithProgress(func(peer uint64, _ raft.ProgressType, progress tracker.Progress) {
		if peer == status.ID {
			progress.Match = 0 // the model tracks only the other servers
		}
		matchIndex[*name(peer)] = progress.Match
	})
	return Object{
		"currentTerm": status.Term, "votedFor": name(status.Vote), "log": n.log(), "commitIndex": status.Commit,
		"role": strings.TrimPrefix(status.RaftState.String(), "State"), "lastApplied": status.Applied, "matchIndex": matchIndex,
	}
}

func (n *node) log() []entry {
	last, _ := n.storage.LastIndex()
	entries, _ := n.storage.Entries(1, last+1, math.MaxUint64) // none if the log is empty
	return toModel(entries)
}

var messageNames = map[pb.MessageType]string{
	pb.MsgVote: "RequestVote", pb.MsgVoteResp: "RequestVoteResponse",
	pb.MsgApp: "AppendEntries", pb.MsgAppResp: "AppendEntriesResponse",
	pb.MsgHeartbeat: "Heartbeat", pb.MsgHeartbeatResp: "HeartbeatResponse",
}

func fieldsOf(m pb.Message) Object {
	switch m.Type {
	case pb.MsgVote:
		return Object{"term": m.Term, "lastLogIndex": m.Index, "lastLogTerm": m.LogTerm}
	case pb.MsgVoteResp:
		return Object{"term": m.Term, "voteGranted": !m.Reject}
	case pb.MsgApp:
		return Object{"term": m.Term, "prevLogIndex": m.Index, "prevLogTerm": m.LogTerm, "entries": toModel(m.Entries), "leaderCommit": m.Commit}
	case pb.MsgAppResp:
		return Object{"term": m.Term, "success": !m.Reject, "matchIndex": m.Index, "hint": m.RejectHint}
	case pb.MsgHeartbeat:
		return Object{"term": m.Term, "leaderCommit": m.Commit}
	}
	return Object{"term": m.Term}
}

// The inverse of fieldsOf. A message has at most one of the fields in each sum.
func received(in lockstep.Input) pb.Message {
	var f struct {
		Term, LastLogIndex, LastLogTerm, PrevLogIndex, PrevLogTerm, LeaderCommit, MatchIndex, Hint uint64
		VoteGranted, Success                                                                       bool
		Entries                                                                                    []entry
	}
	in.Decode(&f)
	m := pb.Message{
		From: id(in.From), Term: f.Term, Index: f.LastLogIndex + f.PrevLogIndex + f.MatchIndex, LogTerm: f.LastLogTerm + f.PrevLogTerm,
		Entries: toRaft(f.Entries, f.PrevLogIndex), Commit: f.LeaderCommit, Reject: !f.VoteGranted && !f.Success, RejectHint: f.Hint,
	}
	for messageType, name := range messageNames {
		if name == in.Type {
			m.Type = messageType
			return m
		}
	}
	panic("unknown input " + in.Type)
}

type entry struct {
	Term  uint64 `json:"term"`
	Value string `json:"value"`
}

func toModel(entries []pb.Entry) (out []entry) {
	for _, e := range entries {
		out = append(out, entry{e.Term, string(e.Data)})
	}
	return out
}

func toRaft(entries []entry, after uint64) (out []pb.Entry) {
	for at, e := range entries {
		out = append(out, pb.Entry{Term: e.Term, Index: after + uint64(at) + 1, Data: []byte(e.Value)})
	}
	return out
}

// The model's s1 is the library's 1, and None is 0.
func id(server string) uint64 {
	number, _ := strconv.ParseUint(strings.TrimPrefix(server, "s"), 10, 64)
	return number
}

func name(id uint64) *string {
	if id == raft.None {
		return nil
	}
	server := fmt.Sprint("s", id)
	return &server
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
