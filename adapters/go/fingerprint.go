// A hash of all memory that is reachable from a value.

package lockstep

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math"
	"os"
	"reflect"
	"runtime"
	"sort"
	"strings"
	"sync"
	"time"
	"unsafe"
)

// Fingerprint hashes a value and everything that it points to, including unexported fields. Addresses do not affect the
// result. ignore lists struct fields to leave out, as "field" or "Type.field".
//
// It panics with the path of any state that it cannot read: the variables of a closure, the items in a channel, a file,
// or the target of an unsafe.Pointer. Ignore that field, or give the node a StateID method.
func Fingerprint(value any, ignore ...string) string {
	return newFingerprinter(ignore).of(value)
}

// opaqueTypes hold caches and diagnostic output rather than state.
var opaqueTypes = map[string]bool{"log.Logger": true, "log/slog.Logger": true, "sync.Pool": true}

type fingerprinter struct {
	ignored map[string]bool
	fields  map[reflect.Type][]int // the indexes of the fields to hash
	sorting map[reference]bool     // the maps whose entries are being sorted
}

type reference struct {
	address uintptr
	of      reflect.Type
	length  int // of a slice
}

func newFingerprinter(ignore []string) *fingerprinter {
	f := &fingerprinter{map[string]bool{}, map[reflect.Type][]int{}, map[reference]bool{}}
	for _, name := range ignore {
		f.ignored[name] = true
	}
	return f
}

func (f *fingerprinter) of(value any) string {
	s := serializer{fingerprinter: f}
	s.value(reflect.ValueOf(value))
	s.receivers()
	s.overlaps()
	sum := sha256.Sum256(s.data)
	return hex.EncodeToString(sum[:16])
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
	path    []pathStep
	regions []region
	methods []boundMethod
}

// pathStep leads to a field or an element of owner, or to the entry of a map with this key.
type pathStep struct {
	owner reflect.Type
	index int
	key   reflect.Value
}

// region is the memory of a slice, or the target of a pointer.
type region struct {
	number      uint64
	start, size uintptr
}

// boundMethod is a method value with a pointer receiver, such as `n.tick`.
type boundMethod struct {
	name     string
	receiver uintptr
	path     []pathStep
}

func refuse(what string, path []pathStep) {
	where, advice := "node", ""
	for _, step := range path {
		switch {
		case step.key.IsValid():
			where += fmt.Sprintf("[%v]", step.key)
		case step.owner.Kind() == reflect.Struct:
			where += "." + step.owner.Field(step.index).Name
			advice = "list the field in Options.Ignore, or "
		default:
			where += fmt.Sprintf("[%d]", step.index)
		}
	}
	panic(unhashable(fmt.Sprintf("cannot fingerprint %s at %s; %sgive the node a StateID method", what, where, advice)))
}

// unhashable is the panic for a limit of the fingerprint, which is not a fault of the node.
type unhashable string

func (s *serializer) part(step pathStep, v reflect.Value) {
	s.path = append(s.path, step)
	s.value(v)
	s.path = s.path[:len(s.path)-1]
}

// serialize returns the bytes by which an entry of a map is sorted.
func (s *serializer) serialize(v reflect.Value) []byte {
	separate := serializer{fingerprinter: s.fingerprinter, path: s.path}
	separate.value(v)
	return separate.data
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

// isNew numbers references in the order of their first visit, which ends cycles and preserves aliasing.
func (s *serializer) isNew(v reflect.Value) bool {
	if v.IsNil() {
		s.number(0)
		return false
	}
	key := reference{v.Pointer(), v.Type(), 0}
	size := uintptr(0)
	switch v.Kind() {
	case reflect.Pointer:
		size = v.Type().Elem().Size()
	case reflect.Slice:
		key.length, size = v.Len(), uintptr(v.Cap())*v.Type().Elem().Size()
	case reflect.Chan:
		key.of = v.Type().Elem() // both directions are one channel
	}
	number, isVisited := s.visited[key]
	if !isVisited {
		if s.visited == nil {
			s.visited = map[reference]uint64{}
		}
		number = uint64(len(s.visited) + 1)
		s.visited[key] = number
	}
	if size > 0 && (!isVisited || v.Kind() == reflect.Slice) {
		s.regions = append(s.regions, region{uint64(len(s.regions)), key.address, size})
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
	case kind == reflect.Uintptr && v.Type().PkgPath() == "sync":
		// A sync.Cond holds its own address, to detect copies.
	case v.CanUint():
		s.number(v.Uint())
	case v.CanFloat():
		s.number(math.Float64bits(v.Float()))
	case v.CanComplex():
		s.number(math.Float64bits(real(v.Complex())))
		s.number(math.Float64bits(imag(v.Complex())))
	case kind == reflect.String:
		s.text(v.String())
	case kind == reflect.Slice:
		s.flag(v.IsNil())
		if v.Cap() == 0 {
			s.number(0)
		} else if s.isNew(v) {
			s.elements(v)
		}
	case kind == reflect.Array:
		s.elements(v)
	case kind == reflect.Struct:
		s.structure(addressable(v))
	case kind == reflect.Interface:
		s.flag(v.IsNil())
		if !v.IsNil() {
			s.text(v.Elem().Type().PkgPath())
			s.text(v.Elem().Type().String())
			s.value(v.Elem())
		}
	case kind == reflect.Pointer:
		if s.isNew(v) {
			s.value(v.Elem())
		}
	case kind == reflect.Map:
		if s.isNew(v) {
			s.entriesOf(v, reference{v.Pointer(), v.Type(), 0})
		}
	case kind == reflect.Func:
		s.function(v)
	case kind == reflect.Chan:
		if s.isNew(v) {
			s.channel(v)
		}
	case kind == reflect.UnsafePointer && !v.IsNil():
		refuse("the target of an unsafe.Pointer", s.path)
	}
}

func addressable(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return v
	}
	copied := reflect.New(v.Type()).Elem()
	copied.Set(v)
	return copied
}

func (s *serializer) elements(v reflect.Value) {
	s.number(uint64(v.Len()))
	for at := 0; at < v.Len(); at++ {
		s.part(pathStep{owner: v.Type(), index: at}, v.Index(at))
	}
}

func (s *serializer) structure(v reflect.Value) {
	t, address := v.Type(), unsafe.Pointer(v.UnsafeAddr())
	switch from, name := t.PkgPath(), t.Name(); {
	case from == "sync" && name == "Map":
		entries := map[any]any{}
		(*sync.Map)(address).Range(func(key, value any) bool {
			entries[key] = value
			return true
		})
		s.entriesOf(reflect.ValueOf(entries), reference{v.UnsafeAddr(), t, 0})
	case from == "sync/atomic" && strings.HasPrefix(name, "Pointer["):
		s.value(v.Addr().MethodByName("Load").Call(nil)[0])
	case from == "time" && name == "Location":
		zone := (*time.Location)(address)
		s.text(zone.String() + time.Unix(0, 0).In(zone).String())
	case from == "reflect" && name == "rtype":
		s.text(v.Addr().Interface().(reflect.Type).String())
	case from == "os" && name == "File":
		if file := (*os.File)(address).Name(); file != "/dev/stdout" && file != "/dev/stderr" {
			refuse("the file", s.path)
		}
	default:
		for _, at := range s.fieldsOf(t) {
			field := v.Field(at)
			if !field.CanInterface() && field.Kind() >= reflect.Array {
				// Lifts the restrictions on an unexported field. Numbers can be read in spite of them.
				field = reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
			}
			s.part(pathStep{owner: t, index: at}, field)
		}
	}
}

func (s *serializer) channel(v reflect.Value) {
	if v.Len() > 0 {
		refuse("the items in the channel", s.path)
	}
	address := v.UnsafePointer()
	both := reflect.NewAt(reflect.ChanOf(reflect.BothDir, v.Type().Elem()), unsafe.Pointer(&address)).Elem()
	zeroIfClosed, hadSender := both.TryRecv()
	if hadSender {
		refuse("the goroutine that sends to the channel", s.path)
	}
	s.flag(zeroIfClosed.IsValid())
	s.number(uint64(v.Cap()))
}

// The linker places a function value that captures nothing between the code and variables such as this one.
var staticVariable byte

func (s *serializer) function(v reflect.Value) {
	name := functionName(v)
	s.text(name)
	// A function value points to the address of its code, which is followed by what it has captured.
	closure := *(*unsafe.Pointer)(addressable(v).Addr().UnsafePointer())
	switch {
	case v.IsNil(), v.Pointer() < uintptr(closure) && uintptr(closure) < uintptr(unsafe.Pointer(&staticVariable)):
	case strings.HasSuffix(name, "-fm") && strings.Contains(name, ".(*"):
		s.methods = append(s.methods, boundMethod{name, (*[2]uintptr)(closure)[1], append([]pathStep(nil), s.path...)})
	default:
		refuse("the variables of the closure", s.path)
	}
}

// receivers identifies the receiver of each method value among the pointers that were hashed.
func (s *serializer) receivers() {
	for _, method := range s.methods {
		found := uint64(0)
		for key, number := range s.visited {
			if key.address == method.receiver && key.of.Kind() == reflect.Pointer &&
				strings.Contains(method.name, ".(*"+key.of.Elem().Name()+")") {
				found = number
			}
		}
		if found == 0 {
			refuse("the receiver of the method value", method.path)
		}
		s.number(found)
	}
}

// overlaps records which slices and pointers share memory, since a write through one changes the other.
func (s *serializer) overlaps() {
	sort.SliceStable(s.regions, func(a, b int) bool { return s.regions[a].start < s.regions[b].start })
	shared := make([][4]uint64, len(s.regions))
	var furthest region
	for _, one := range s.regions {
		if one.start < furthest.start+furthest.size {
			shared[one.number] = [4]uint64{furthest.number, uint64(furthest.size), uint64(one.start - furthest.start), uint64(one.size)}
		}
		if one.start+one.size > furthest.start+furthest.size {
			furthest = one
		}
	}
	for _, numbers := range shared {
		for _, number := range numbers {
			s.number(number)
		}
	}
}

func functionName(v reflect.Value) string { return runtime.FuncForPC(v.Pointer()).Name() }

func (s *serializer) entriesOf(v reflect.Value, self reference) {
	s.number(uint64(v.Len()))
	if s.sorting[self] {
		return // a key points back to its map
	}
	type entry struct {
		key, value reflect.Value
		order      []byte
	}
	var entries []entry
	s.sorting[self] = true
	defer delete(s.sorting, self) // also after a refusal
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
		s.part(pathStep{key: one.key}, one.value)
	}
}
