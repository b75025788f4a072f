// Exercises the Go library for adapters.test.ts. The argument selects what it does.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"unsafe"

	"lockstep"
)

var logger = log.New(os.Stdout, "", 0)

// node appends what it is told to a list and forwards it, as in relay.spec.
type node struct {
	me    lockstep.Me
	items []int
}

func boot(me lockstep.Me, disk lockstep.Disk) lockstep.Node {
	var stored struct{ Items []int }
	disk.Decode(&stored)
	return &node{me, stored.Items}
}

func (n *node) Step(in lockstep.Input, out *lockstep.Effects) {
	fmt.Println("stray print")
	logger.Println("stray log")
	var fields struct{ Item int }
	in.Decode(&fields)
	switch in.Type {
	case "add", "Copy":
		n.items = append(n.items, fields.Item)
		out.Append("items", fields.Item)
		if in.Type == "add" {
			out.Send(n.me.Peers[0], "Copy", lockstep.Object{"item": fields.Item})
		}
	case "timers":
		out.SetTimer("tick", 5)
		out.CancelTimer("tock")
	case "fail":
		panic("broken")
	default:
		out.Unchanged()
	}
}

func (n *node) Show() lockstep.Object { return lockstep.Object{"items": n.items} }

func writeLog() {
	a, b := lockstep.Me{Name: "n1", Peers: []string{"n2"}}, lockstep.Me{Name: "n2", Peers: []string{"n1"}}
	file, _ := os.Create(os.Args[2])
	log := lockstep.NewLog(file, lockstep.Header{Model: "Relay", Nodes: []string{"n1", "n2"}, Sequences: []string{"items"}})
	add := func(name string, item int) *lockstep.Effects {
		return log.Step(name, lockstep.NewInput("add", name, lockstep.Object{"item": item}))
	}
	var disk lockstep.Disk
	log.Start("n1", boot(a, disk))
	log.Start("n2", boot(b, disk))
	disk = disk.After(log.Step("n2", add("n1", 1).Messages()[0].Input()))
	log.Lost(add("n1", 2).Messages()[0])
	if os.Args[3] == "forgetful" {
		disk = lockstep.Disk{}
	}
	log.Start("n2", boot(b, disk))
	log.Step("n1", add("n2", 2).Messages()[0].Input())
	if err := log.Close(); err != nil {
		panic(err)
	}
}

type ring struct {
	next    *ring
	counts  map[string]int
	members map[*ring]bool
	extra   any
	noise   int
}

func newRing(change func(*ring)) *ring {
	r := &ring{counts: map[string]int{"a": 1, "b": 2, "c": 3}}
	r.next = &ring{next: r}
	r.members = map[*ring]bool{r: true, r.next: false}
	change(r)
	return r
}

func (r *ring) tick() { r.noise++ }

func checkLibraryTypes() {
	of := func(extra any) (text string) {
		defer func() {
			if problem := recover(); problem != nil {
				text = fmt.Sprint(problem)
			}
		}()
		return lockstep.Fingerprint(&ring{extra: extra})
	}
	for at, create := range []func(n int) any{
		func(n int) any { return []chan int{nil, make(chan int)}[n] },
		func(n int) any { c := []chan int{make(chan int), make(chan int)}; close(c[n]); return c },
		func(n int) any { return make(chan<- int, n) },
		func(n int) any { return [][]int{nil, {}}[n] },
		func(n int) any { a := []int{1, 2}; return [][]int{a, [][]int{a[1:], {2}}[n]} },
		func(n int) any { a := []int{1, 1}; return []any{a, &a[n]} },
		func(n int) any { a := []any{n, nil}; a[1] = a; return a },
		func(n int) any { var m sync.Map; m.Store("a", n); return &m },
		func(n int) any { var p atomic.Pointer[int]; p.Store(&n); return &p },
		func(n int) any { return uintptr(n) },
		func(n int) any { return []func() int{func() int { return 1 }, func() int { return 2 }}[n] },
		func(n int) any { r := []*ring{{}, {}}; return []any{r[n].tick, r} },
	} {
		if first, second := of(create(0)), of(create(1)); first != of(create(0)) || first == second || len(first+second) != 64 {
			log.Fatalln("pair", at, first, second)
		}
	}
	full, count := make(chan int, 1), 0
	full <- 1
	for at, hidden := range []any{full, func() { count++ }, new(ring).tick, unsafe.Pointer(&count), os.Stdin} {
		if text := of(map[string]any{"a": hidden}); !strings.Contains(text, "at node.extra[a];") {
			log.Fatalln("refusal", at, text)
		}
	}
}

func checkSmallNumbers() {
	type term uint8
	type entry struct {
		Terms, None []term
		Omitted     []term `json:",omitempty"`
		Data        []byte
	}
	var fields struct{ Entry json.RawMessage }
	lockstep.NewInput("add", "n1", lockstep.Object{"entry": entry{Terms: []term{1, 2}, Data: []byte{1, 2}}}).Decode(&fields)
	if text := string(fields.Entry); text != `{"Terms":[1,2],"None":[],"Data":"AQI="}` {
		log.Fatalln(text)
	}
}

// printFingerprints prints, for each change, whether it changes the fingerprint.
func printFingerprints() {
	differs := map[string]bool{}
	of := func(change func(*ring)) string { return lockstep.Fingerprint(newRing(change), "ring.noise") }
	for name, change := range map[string]func(*ring){
		"nothing": func(r *ring) {},
		"ignored": func(r *ring) { r.noise = 1 },
		"entry":   func(r *ring) { r.counts["b"] = 3 },
		"nested":  func(r *ring) { r.next.extra = 0 },
		"cycle":   func(r *ring) { r.next.next = r.next },
	} {
		differs[name] = of(change) != of(func(*ring) {})
	}
	json.NewEncoder(os.Stdout).Encode(differs)
}

func main() {
	switch os.Args[1] {
	case "unhashable":
		lockstep.Serve(func(me lockstep.Me, disk lockstep.Disk) lockstep.Node {
			file, _ := os.Open(os.DevNull)
			return &struct {
				lockstep.Node
				wal *os.File
			}{boot(me, disk), file}
		}, lockstep.Options{})
	case "serve":
		lockstep.Serve(boot, lockstep.Options{Identity: lockstep.ByHistory})
	case "log":
		writeLog()
	case "fingerprints":
		checkLibraryTypes()
		checkSmallNumbers()
		printFingerprints()
	}
}
