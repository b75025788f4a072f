// JSON encoding in the form that models expect.

package lockstep

import (
	"encoding/json"
	"fmt"
	"reflect"
	"sort"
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

// encode is json.Marshal, except that nil slices and maps are empty rather than null, which a model reads as None.
func encode(value any) json.RawMessage {
	if value != nil {
		value = withoutNils(reflect.ValueOf(value), 0).Interface()
	}
	data, err := json.Marshal(value)
	if err != nil {
		panic(fmt.Sprintf("cannot encode a value: %v", err))
	}
	return data
}

const maxDepth = 200

var marshalerType = reflect.TypeOf((*json.Marshaler)(nil)).Elem()

// withoutNils returns a copy in which nil slices and maps are empty.
func withoutNils(v reflect.Value, depth int) reflect.Value {
	if depth > maxDepth {
		panic(fmt.Sprintf("cannot encode a value of type %s, which contains a cycle", v.Type()))
	}
	kind := v.Kind()
	isContainer := kind == reflect.Struct || kind == reflect.Array || kind == reflect.Slice || kind == reflect.Map
	isReference := (kind == reflect.Pointer || kind == reflect.Interface) && !v.IsNil()
	if !(isContainer || isReference) || v.Type().Implements(marshalerType) {
		return v
	}
	copied := reflect.New(v.Type()).Elem()
	switch kind {
	case reflect.Interface:
		copied.Set(withoutNils(v.Elem(), depth+1))
	case reflect.Pointer:
		copied.Set(reflect.New(v.Type().Elem()))
		copied.Elem().Set(withoutNils(v.Elem(), depth+1))
	case reflect.Struct:
		copied.Set(v)
		for at := 0; at < v.NumField(); at++ {
			if field := copied.Field(at); field.CanSet() && v.Type().Field(at).Tag.Get("json") != "-" {
				field.Set(withoutNils(field, depth+1))
			}
		}
	case reflect.Map:
		copied.Set(reflect.MakeMapWithSize(v.Type(), v.Len()))
		for entries := v.MapRange(); entries.Next(); {
			copied.SetMapIndex(entries.Key(), withoutNils(entries.Value(), depth+1))
		}
	default:
		if kind == reflect.Slice {
			copied.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		}
		for at := 0; at < v.Len(); at++ {
			copied.Index(at).Set(withoutNils(v.Index(at), depth+1))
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
