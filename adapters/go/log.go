// Writes logs for `check conform`, in the format of docs/reference/formats.md.

package lockstep

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"sync"
)

// Header describes the system that a Log records.
type Header struct {
	Model     string   // the model's name
	Constants Object   // the model's parameters, except those that only bound the search
	Nodes     []string // the model's processes
	Sequences []string // variables of type Seq, for which only the changed end is written
}

// Log runs the steps of nodes that live in one process, one at a time, and writes an event for each. Start every node
// before the first step that is not a start.
type Log struct {
	mutex  sync.Mutex
	writer *bufio.Writer
	header Header
	nodes  map[string]*loggedNode
	// The header names the variables of every node, so lines wait here until all nodes have started.
	waiting   []Object
	hasHeader bool
}

type loggedNode struct {
	node   Node
	shown  rawObject
	events int
}

// NewLog returns a log that writes to w. It is complete only after Close.
func NewLog(w io.Writer, header Header) *Log {
	return &Log{writer: bufio.NewWriter(w), header: header, nodes: map[string]*loggedNode{}}
}

// Start adds a node that has just booted, and gives it the input "start". If the name has been started before, it logs
// a crash and a restart instead, and the input is "restart".
func (l *Log) Start(name string, node Node) *Effects {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	logged, isRestart := l.nodes[name]
	if !isRestart {
		l.nodes[name] = &loggedNode{node: node, shown: fieldsOf(node.Show())}
		return l.step(name, NewInput("start", name, nil))
	}
	l.writeHeader()
	l.write(Object{"fault": "crash", "node": name, "i": logged.events})
	logged.node = node
	out, sent := l.run(name, NewInput("restart", name, nil))
	logged.shown = fieldsOf(node.Show())
	l.write(Object{"fault": "restart", "node": name, "i": logged.events, "set": logged.shown, "msg": Object{"sent": sent}})
	return out
}

// Step gives an input to a node, logs the step, and returns its effects. Use Message.Input for a message, and NewInput
// for anything else.
func (l *Log) Step(name string, in Input) *Effects {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.nodes[name] == nil {
		panic("lockstep: node " + name + " has not been started")
	}
	l.writeHeader()
	return l.step(name, in)
}

// Lost logs that a message will never be delivered.
func (l *Log) Lost(message Message) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.write(Object{"fault": "loss", "msg": message.logged()})
}

// Events returns the number of events written so far.
func (l *Log) Events() (count int) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	for _, logged := range l.nodes {
		count += logged.events
	}
	return count
}

// Close ends the log, and returns the first error in writing it. It does not close the writer.
func (l *Log) Close() error {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.writeHeader()
	counts := Object{}
	for name, logged := range l.nodes {
		counts[name] = logged.events
	}
	l.write(Object{"end": counts})
	return l.writer.Flush()
}

// run returns the effects of a step, and its messages to the model's processes.
func (l *Log) run(name string, in Input) (*Effects, []Object) {
	out, sent := &Effects{}, []Object{}
	l.nodes[name].node.Step(in, out)
	for at := range out.messages {
		out.messages[at].From = name
		if contains(l.header.Nodes, out.messages[at].To) {
			sent = append(sent, out.messages[at].logged())
		}
	}
	return out, sent
}

func (l *Log) step(name string, in Input) *Effects {
	out, sent := l.run(name, in)
	logged, changes := l.nodes[name], Object{}
	shown := fieldsOf(logged.node.Show())
	for variable, value := range shown {
		if before := logged.shown[variable]; bytes.Equal(before, value) {
			continue
		} else if before != nil && contains(l.header.Sequences, variable) {
			changes[variable] = sequenceDelta(before, value)
		} else {
			changes[variable] = value
		}
	}
	logged.shown = shown
	if len(changes)+len(sent) == 0 && in.message == nil {
		return out
	}
	logged.events++
	messages := Object{"sent": sent}
	event := Object{"node": name, "i": logged.events, "set": changes, "msg": messages}
	if in.message != nil {
		messages["received"] = in.message.logged()
	} else {
		var args rawObject
		in.Decode(&args)
		delete(args, "type")
		delete(args, "from")
		event["input"], event["args"] = in.Type, args
	}
	l.write(event)
	return out
}

func (l *Log) writeHeader() {
	if l.hasHeader {
		return
	}
	l.hasHeader = true
	variables := Object{}
	for name, logged := range l.nodes {
		variables[name] = SortedKeys(logged.shown)
	}
	l.write(Object{
		"trace": "lockstep/1", "model": l.header.Model, "constants": encode(l.header.Constants),
		"nodes": l.header.Nodes, "order": []string{"lines"},
		"logged": Object{
			"variables": variables, "args": false, "msg": true, "pre": false, "steps": true,
			"faults": []string{"crash", "restart"},
		},
	})
	for _, line := range l.waiting {
		l.write(line)
	}
	l.waiting = nil
}

func (l *Log) write(line Object) {
	if !l.hasHeader {
		l.waiting = append(l.waiting, line)
		return
	}
	// A bufio.Writer keeps its first error for Flush.
	l.writer.Write(append(encode(line), '\n'))
}

func (m Message) logged() Object {
	return Object{"message": m.Type, "from": m.From, "to": m.To, "fields": m.fields}
}

func sequenceDelta(before, after json.RawMessage) Object {
	var old, now []json.RawMessage
	decode(before, &old)
	decode(after, &now)
	kept := 0
	for kept < len(old) && kept < len(now) && bytes.Equal(old[kept], now[kept]) {
		kept++
	}
	return Object{"#keep": kept, "#append": now[kept:]}
}

func contains(names []string, wanted string) bool {
	for _, name := range names {
		if name == wanted {
			return true
		}
	}
	return false
}
