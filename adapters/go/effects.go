// The effects of a step: writes, messages and timers.

package lockstep

import "encoding/json"

// Effects records what a step does, in the order of the calls. Lockstep may crash the node between any two of them.
// Values are encoded at once, so the node may modify them afterwards.
type Effects struct {
	effects     []effect
	messages    []Message
	isUnchanged bool
}

type effect struct {
	Store  rawObject                    `json:"store,omitempty"`
	Append map[string][]json.RawMessage `json:"append,omitempty"`
	Send   rawObject                    `json:"send,omitempty"`
	Later  Object                       `json:"later,omitempty"`
}

// Message is a message that a step has sent. From is set only for steps that a Log has run.
type Message struct {
	Type, From, To string
	fields         rawObject
}

// Input returns the input that delivers the message.
func (m Message) Input() Input {
	in := inputOf(m.Type, m.From, m.fields)
	in.message = &m
	return in
}

// Store replaces these fields on disk, atomically.
func (e *Effects) Store(fields Object) {
	e.effects = append(e.effects, effect{Store: fieldsOf(fields)})
}

// Append adds items to a list on disk, atomically.
func (e *Effects) Append(field string, items ...any) {
	var encoded []json.RawMessage
	decode(encode(items), &encoded)
	e.effects = append(e.effects, effect{Append: map[string][]json.RawMessage{field: encoded}})
}

// Send sends a message. fields is an Object, a struct or nil.
func (e *Effects) Send(to, messageType string, fields any) {
	message := Message{Type: messageType, To: to, fields: fieldsOf(fields)}
	e.messages = append(e.messages, message)
	e.effects = append(e.effects, effect{Send: message.fields.with(Object{"type": messageType, "to": to})})
}

// SetTimer starts or restarts a timer. When it expires, the node receives an input of this type.
func (e *Effects) SetTimer(inputType string, milliseconds int) {
	e.effects = append(e.effects, effect{Later: Object{"type": inputType, "after": milliseconds}})
}

// CancelTimer stops a timer.
func (e *Effects) CancelTimer(inputType string) {
	e.effects = append(e.effects, effect{Later: Object{"type": inputType, "after": nil}})
}

// Unchanged asserts that the input has not changed the node's memory. With ByHistory, it is then left out of the
// node's history, so that ignored inputs do not create new states.
func (e *Effects) Unchanged() { e.isUnchanged = true }

// Messages returns the messages sent so far.
func (e *Effects) Messages() []Message { return e.messages }
