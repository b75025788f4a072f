// A hash of all memory that is reachable from a value.

package lockstep

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"math"
	"reflect"
	"runtime"
	"sort"
	"strings"
)

// Fingerprint hashes a value and everything that it points to, including unexported fields. Addresses do not affect the
// result. ignore lists struct fields to leave out, as "field" or "Type.field".
//
// Reflection cannot read the variables of a closure, the items in a channel, or the target of an unsafe.Pointer, which
// sync.Map and atomic.Pointer use. If such data affects the node's behaviour, give the node a StateID method.
func Fingerprint(value any, ignore ...string) string {
	return newFingerprinter(ignore).of(value)
}

// opaqueTypes hold caches and operating system resources rather than state.
var opaqueTypes = map[string]bool{"log.Logger": true, "os.File": true, "sync.Pool": true, "time.Location": true}

type fingerprinter struct {
	ignored map[string]bool
	fields  map[reflect.Type][]int // the indexes of the fields to hash
	sorting map[reference]bool     // the maps whose entries are being sorted
}

type reference struct {
	address uintptr
	of      reflect.Type
}

func newFingerprinter(ignore []string) *fingerprinter {
	f := &fingerprinter{map[string]bool{}, map[reflect.Type][]int{}, map[reference]bool{}}
	for _, name := range ignore {
		f.ignored[name] = true
	}
	return f
}

func (f *fingerprinter) of(value any) string {
	sum := sha256.Sum256(f.serialize(reflect.ValueOf(value)))
	return hex.EncodeToString(sum[:16])
}

func (f *fingerprinter) serialize(v reflect.Value) []byte {
	s := serializer{fingerprinter: f}
	s.value(v)
	return s.data
}

func (f *fingerprinter) fieldsOf(t reflect.Type) []int {
	indexes, isKnown := f.fields[t]
	if isKnown {
		return indexes
	}
	typeName, _, _ := strings.Cut(t.Name(), "[")
	for at := 0; at < t.NumField() && !opaqueTypes[t.PkgPath()+"."+typeName]; at++ {
		if name := t.Field(at).Name; !f.ignored[name] && !f.ignored[typeName+"."+name] {
			indexes = append(indexes, at)
		}
	}
	f.fields[t] = indexes
	return indexes
}

type serializer struct {
	*fingerprinter
	data    []byte
	visited map[reference]uint64
}

func (s *serializer) number(n uint64) { s.data = binary.AppendUvarint(s.data, n) }

func (s *serializer) flag(isSet bool) {
	if isSet {
		s.number(1)
	} else {
		s.number(0)
	}
}

func (s *serializer) text(text string) {
	s.number(uint64(len(text)))
	s.data = append(s.data, text...)
}

// isNew numbers pointers and maps in the order of their first visit, which ends cycles and preserves aliasing.
func (s *serializer) isNew(v reflect.Value) bool {
	if v.IsNil() {
		s.number(0)
		return false
	}
	key := reference{v.Pointer(), v.Type()}
	number, isVisited := s.visited[key]
	if !isVisited {
		if s.visited == nil {
			s.visited = map[reference]uint64{}
		}
		number = uint64(len(s.visited) + 1)
		s.visited[key] = number
	}
	s.number(number)
	return !isVisited
}

func (s *serializer) value(v reflect.Value) {
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		s.flag(v.Bool())
	case v.CanInt():
		s.number(uint64(v.Int()))
	case v.CanUint() && kind != reflect.Uintptr:
		s.number(v.Uint())
	case v.CanFloat():
		s.number(math.Float64bits(v.Float()))
	case v.CanComplex():
		s.number(math.Float64bits(real(v.Complex())))
		s.number(math.Float64bits(imag(v.Complex())))
	case kind == reflect.String:
		s.text(v.String())
	case kind == reflect.Slice || kind == reflect.Array:
		s.number(uint64(v.Len()))
		for at := 0; at < v.Len(); at++ {
			s.value(v.Index(at))
		}
	case kind == reflect.Struct:
		for _, at := range s.fieldsOf(v.Type()) {
			s.value(v.Field(at))
		}
	case kind == reflect.Interface:
		s.flag(v.IsNil())
		if !v.IsNil() {
			s.text(v.Elem().Type().String())
			s.value(v.Elem())
		}
	case kind == reflect.Pointer:
		if s.isNew(v) {
			s.value(v.Elem())
		}
	case kind == reflect.Map:
		if s.isNew(v) {
			s.entries(v)
		}
	case kind == reflect.Func:
		s.text(functionName(v))
	case kind == reflect.Chan:
		s.number(uint64(v.Len()))
	}
}

func functionName(v reflect.Value) string { return runtime.FuncForPC(v.Pointer()).Name() }

func (s *serializer) entries(v reflect.Value) {
	s.number(uint64(v.Len()))
	self := reference{v.Pointer(), v.Type()}
	if s.sorting[self] {
		return // a key points back to its map
	}
	type entry struct {
		key, value reflect.Value
		order      []byte
	}
	var entries []entry
	s.sorting[self] = true
	for each := v.MapRange(); each.Next(); {
		entries = append(entries, entry{each.Key(), each.Value(), s.serialize(each.Key())})
	}
	sort.Slice(entries, func(a, b int) bool {
		if order := bytes.Compare(entries[a].order, entries[b].order); order != 0 {
			return order < 0
		}
		return bytes.Compare(s.serialize(entries[a].value), s.serialize(entries[b].value)) < 0
	})
	delete(s.sorting, self)
	for _, one := range entries {
		s.value(one.key)
		s.value(one.value)
	}
}
