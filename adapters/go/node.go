// Package lockstep lets Lockstep check Go code that keeps its state in memory.
//
// Implement Node, and pass a function that boots one to Serve. Lockstep then creates as many nodes as it needs, and
// replays their inputs to return to a state. See docs/code/compare.md#programs-in-other-languages in the Lockstep package.
package lockstep

import "encoding/json"

// Object is a JSON object.
type Object = map[string]any

// Node is one instance of the code under test. It must be deterministic, and share no mutable data with other nodes.
type Node interface {
	// Step handles one input completely, and records its writes, messages and timers in out. A panic is reported with
	// the inputs that caused it.
	Step(in Input, out *Effects)
	// Show returns the model's variables.
	Show() Object
}

// Me identifies a node.
type Me struct {
	Name       string
	Peers      []string            // the other nodes of its process type
	Names      map[string]string   // its name in each of its roles
	Nodes      map[string][]string // all nodes, by process type
	Parameters Object              // the model's parameters; numbers are float64
}

// Input is a message, a timer, an action of the model, or "start" or "restart", one of which follows every boot.
type Input struct {
	Type, From string
	data       json.RawMessage
	message    *Message
}

// NewInput returns an input that is not a message. fields is an Object, a struct or nil.
func NewInput(inputType, from string, fields any) Input {
	return inputOf(inputType, from, fieldsOf(fields))
}

func inputOf(inputType, from string, fields rawObject) Input {
	return Input{Type: inputType, From: from, data: encode(fields.with(Object{"type": inputType, "from": from}))}
}

// Decode reads the input's fields as json.Unmarshal does, and panics if that fails.
func (in Input) Decode(into any) { decode(in.data, into) }

// Disk holds what a node has stored. The zero value is empty.
type Disk struct{ fields rawObject }

// Decode reads the disk's fields as json.Unmarshal does, and panics if that fails.
func (d Disk) Decode(into any) { decode(encode(d.fields), into) }

// After returns the disk after the writes of a step.
func (d Disk) After(out *Effects) Disk {
	fields := d.fields.with(nil)
	for _, one := range out.effects {
		for name, value := range one.Store {
			fields[name] = value
		}
		for name, items := range one.Append {
			var list []json.RawMessage
			if stored, exists := fields[name]; exists {
				decode(stored, &list)
			}
			fields[name] = encode(append(list, items...))
		}
	}
	return Disk{fields}
}
