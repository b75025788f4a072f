// Answers Lockstep's requests on standard input and output.

package lockstep

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"reflect"
	"runtime"
	"strings"
)

// Identity says when two states of a node count as one.
type Identity int

const (
	// ByFingerprint merges states whose memory has the same Fingerprint, or for which the node's method
	// `StateID() string` returns the same text.
	ByFingerprint Identity = iota
	// ByShow merges states for which Show returns the same. It misses whatever Show leaves out.
	ByShow
	// ByHistory merges nothing. The search ends only if the number of inputs is bounded.
	ByHistory
)

var identityNames = map[Identity]string{ByFingerprint: "id", ByShow: "shows", ByHistory: "history"}

// Options configures Serve. The zero value suits most code.
type Options struct {
	Identity Identity
	// Ignore lists struct fields to leave out of the fingerprint, as "field" or "Type.field".
	Ignore []string
}

// Serve answers requests until standard input is closed. boot creates a node from its disk, which is empty on the first
// start. From now on, anything that the program prints to standard output goes to standard error.
func Serve(boot func(me Me, disk Disk) Node, options Options) {
	s := server{boot, options.Identity, newFingerprinter(options.Ignore), map[int]Node{}}
	if err := s.serve(os.Stdin, takeStdout()); err != nil {
		fmt.Fprintln(os.Stderr, "lockstep:", err)
		os.Exit(1)
	}
}

type server struct {
	boot         func(me Me, disk Disk) Node
	identity     Identity
	fingerprints *fingerprinter
	nodes        map[int]Node
}

type request struct {
	Op     string
	Handle int
	Disk   rawObject
	Me     Me
	Input  json.RawMessage
	Want   []string
}

func (s *server) serve(from io.Reader, to io.Writer) error {
	requests, answers := json.NewDecoder(bufio.NewReaderSize(from, 1<<16)), json.NewEncoder(to)
	for {
		var r request
		if err := requests.Decode(&r); err == io.EOF {
			return nil
		} else if err != nil {
			return fmt.Errorf("cannot read a request: %w", err)
		}
		if err := answers.Encode(s.answer(r)); err != nil {
			return err
		}
	}
}

func (s *server) answer(r request) (answer Object) {
	defer func() {
		// An unfinished answer reveals a panic, even panic(nil).
		if problem := recover(); answer == nil {
			delete(s.nodes, r.Handle)
			answer = Object{"error": fmt.Sprint("panic: ", problem), "stack": panicStack()}
			if reason, isLimit := problem.(unhashable); isLimit {
				answer = Object{"error": string(reason), "undecided": true}
			}
		}
	}()
	var out Effects
	switch _, exists := s.nodes[r.Handle]; {
	case r.Op == "":
		return Object{"protocol": "lockstep-stateful/1", "identity": identityNames[s.identity]}
	case r.Op == "drop":
		delete(s.nodes, r.Handle)
		return Object{}
	case r.Op == "boot":
		s.nodes[r.Handle] = s.boot(r.Me, Disk{r.Disk})
	case r.Op == "step" && exists:
		var fields rawObject
		in := Input{data: r.Input}
		decode(r.Input, &fields)
		decode(fields["type"], &in.Type)
		if from, hasSender := fields["from"]; hasSender {
			decode(from, &in.From)
		}
		s.nodes[r.Handle].Step(in, &out)
	default:
		return Object{"error": fmt.Sprintf("cannot %s node %d", r.Op, r.Handle)}
	}
	return s.describe(s.nodes[r.Handle], &out, r.Want)
}

func (s *server) describe(node Node, out *Effects, want []string) Object {
	answer := Object{}
	for _, part := range want {
		switch identified, hasID := node.(interface{ StateID() string }); {
		case part == "shows":
			answer["shows"], answer["effects"], answer["unchanged"] = encode(node.Show()), out.effects, out.isUnchanged
		case part == "id" && hasID:
			answer["id"] = identified.StateID()
		case part == "id":
			answer["id"] = s.fingerprints.of(node)
		}
	}
	return answer
}

// panicStack lists the calls that led to the current panic, without those of the runtime and of this package.
func panicStack() string {
	own := reflect.TypeOf(server{}).PkgPath() + "."
	callers := make([]uintptr, 32)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	var lines []string
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		if !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, own) {
			lines = append(lines, fmt.Sprintf("%s (%s:%d)", frame.Function, frame.File, frame.Line))
		}
	}
	return strings.Join(lines, "\n")
}
