// JSON encoding in the form that models expect.

package lockstep

import (
	"bytes"
	"encoding"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"sort"
	"strings"
)

// rawObject is an object whose values are already encoded.
type rawObject map[string]json.RawMessage

// with returns a copy with more fields.
func (o rawObject) with(more Object) rawObject {
	all := make(rawObject, len(o)+len(more))
	for name, value := range o {
		all[name] = value
	}
	for name, value := range more {
		all[name] = encode(value)
	}
	return all
}

func fieldsOf(value any) rawObject {
	fields := rawObject{}
	if object, isObject := value.(Object); isObject || value == nil {
		return fields.with(object)
	}
	decode(encode(value), &fields)
	return fields
}

func decode(data []byte, into any) {
	if err := json.Unmarshal(data, into); err != nil {
		panic(fmt.Sprintf("cannot decode %s: %v", data, err))
	}
}

// encode is json.Marshal, except that nil slices and maps are empty rather than null, which a model reads as None,
// and that a slice of a named uint8 type is a sequence rather than base64 text.
func encode(value any) json.RawMessage {
	if value != nil {
		value = encodable(reflect.ValueOf(value), 0).Interface()
	}
	data, err := json.Marshal(value)
	if err != nil {
		panic(fmt.Sprintf("cannot encode a value: %v", err))
	}
	if !bytes.Contains(data, []byte(encodedMarker)) {
		return data
	}
	return markedText.ReplaceAllFunc(data, func(text []byte) []byte {
		var marked []byte
		decode(text, &marked)
		return []byte(strings.ReplaceAll(fmt.Sprint(marked[len(marker):]), " ", ","))
	})
}

// The type of a struct's field cannot be changed, so a slice of small numbers gets this prefix, by which encode finds
// its base64 text. The length is a multiple of 3.
const marker = "\xfe\x00lockstep numbers\x00\xc1\xff"

var (
	encodedMarker = base64.StdEncoding.EncodeToString([]byte(marker))
	markedText    = regexp.MustCompile(`"` + regexp.QuoteMeta(encodedMarker) + `[^"]*"`)
)

func isSmallNumbers(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8 && t.Elem().PkgPath() != "" &&
		!encodesItself(reflect.PointerTo(t.Elem()))
}

func encodesItself(t reflect.Type) bool {
	return t.Implements(marshalerType) || t.Implements(textMarshalerType)
}

const maxDepth = 200

var marshalerType = reflect.TypeOf((*json.Marshaler)(nil)).Elem()
var textMarshalerType = reflect.TypeOf((*encoding.TextMarshaler)(nil)).Elem()

// encodable returns a copy in which nil slices and maps are empty, and slices of small numbers have the marker.
func encodable(v reflect.Value, depth int) reflect.Value {
	if depth > maxDepth {
		panic(fmt.Sprintf("cannot encode a value of type %s, which contains a cycle", v.Type()))
	}
	kind := v.Kind()
	isContainer := kind == reflect.Struct || kind == reflect.Array || kind == reflect.Slice || kind == reflect.Map
	isReference := (kind == reflect.Pointer || kind == reflect.Interface) && !v.IsNil()
	if !(isContainer || isReference) || encodesItself(v.Type()) || v.CanAddr() && encodesItself(v.Addr().Type()) {
		return v
	}
	copied := reflect.New(v.Type()).Elem()
	if isSmallNumbers(v.Type()) {
		copied.SetBytes(append([]byte(marker), v.Bytes()...))
		return copied
	}
	switch kind {
	case reflect.Interface:
		copied.Set(encodable(v.Elem(), depth+1))
	case reflect.Pointer:
		copied.Set(reflect.New(v.Type().Elem()))
		copied.Elem().Set(encodable(v.Elem(), depth+1))
	case reflect.Struct:
		copied.Set(v)
		for at := 0; at < v.NumField(); at++ {
			field, tag := copied.Field(at), v.Type().Field(at).Tag.Get("json")
			isOmitted := tag == "-" || isSmallNumbers(field.Type()) && field.Len() == 0 && strings.Contains(tag, ",omitempty")
			if field.CanSet() && !isOmitted {
				field.Set(encodable(v.Field(at), depth+1))
			}
		}
	case reflect.Map:
		copied.Set(reflect.MakeMapWithSize(v.Type(), v.Len()))
		for entries := v.MapRange(); entries.Next(); {
			copied.SetMapIndex(entries.Key(), encodable(entries.Value(), depth+1))
		}
	default:
		if kind == reflect.Slice {
			copied.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		}
		for at := 0; at < v.Len(); at++ {
			copied.Index(at).Set(encodable(v.Index(at), depth+1))
		}
	}
	return copied
}

type ordered interface {
	~string | ~int | ~int32 | ~int64 | ~uint | ~uint32 | ~uint64
}

// SortedKeys returns the keys of a map in a fixed order. Use it to show a set, because Go iterates over maps randomly.
func SortedKeys[K ordered, V any](m map[K]V) []K {
	keys := make([]K, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	sort.Slice(keys, func(a, b int) bool { return keys[a] < keys[b] })
	return keys
}
