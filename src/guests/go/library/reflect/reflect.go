package reflect

import (
	"internal/refusal"
	"strconv"
)

type Kind uint

const (
	Invalid Kind = iota
	Bool
	Int
	Int8
	Int16
	Int32
	Int64
	Uint
	Uint8
	Uint16
	Uint32
	Uint64
	Uintptr
	Float32
	Float64
	Complex64
	Complex128
	Array
	Chan
	Func
	Interface
	Map
	Pointer
	Slice
	String
	Struct
	UnsafePointer
)
const Ptr = Pointer

var kinds = []string{"invalid", "bool", "int", "int8", "int16", "int32", "int64", "uint", "uint8", "uint16", "uint32", "uint64", "uintptr", "float32", "float64", "complex64", "complex128", "array", "chan", "func", "interface", "map", "ptr", "slice", "string", "struct", "unsafe.Pointer"}

func (k Kind) String() string { return kinds[k] }

// A type is kept as an interface of that type, a value as the place that it is in.
func of(v any) (t any, at *int)
func kindOf(t any) int
func textOf(t any) string
func nameOf(t any) (name, path string)
func partOf(t any, key bool) any
func countOf(t any) int
func fieldOf(t any, i int) (name, tag string, of any, embedded bool, path string)
func signatureOf(t any) (in, out []any)
func methodsOf(t any) []string
func same(a, b any) bool
func implements(t, u any) bool
func pointerTo(t any) any
func sliceOf(t any) any
func mapOf(key, t any) any
func create(t any, length, room int) *int
func face(t any, at *int) any
func inner(t any, at *int) (any, *int)
func address(t any, at *int) (any, *int)
func item(t any, at *int, i int) (any, *int)
func length(t any, at *int) int
func entries(t any, at *int) (keys, values []*int)
func entry(t any, at, key *int) *int
func setEntry(t any, at, key, value *int)
func join(t any, at, value *int) *int
func assign(t any, at *int, from any, value *int)
func isNil(t any, at *int) bool
func isZero(t any, at *int) bool
func text(at *int) string
func whole(at *int) int64
func unsigned(at *int) uint64
func float(at *int) float64
func truth(at *int) bool
func setText(at *int, v string)
func setWhole(at *int, v int64)
func setUnsigned(at *int, v uint64)
func setFloat(at *int, v float64)
func setTruth(at *int, v bool)
func deepEqual(a, b any) bool

func DeepEqual(x, y any) bool { return deepEqual(x, y) }

type StructTag string

func (tag StructTag) Get(key string) string { v, _ := tag.Lookup(key); return v }
func (tag StructTag) Lookup(key string) (value string, ok bool) {
	for tag != "" {
		i := 0
		for i < len(tag) && tag[i] == ' ' {
			i++
		}
		tag = tag[i:]
		i = 0
		for i < len(tag) && tag[i] > ' ' && tag[i] != ':' && tag[i] != '"' {
			i++
		}
		if i == 0 || i+1 >= len(tag) || tag[i] != ':' || tag[i+1] != '"' {
			break
		}
		name := string(tag[:i])
		tag = tag[i+1:]
		i = 1
		for i < len(tag) && tag[i] != '"' {
			if tag[i] == '\\' {
				i++
			}
			i++
		}
		if i >= len(tag) {
			break
		}
		quoted := string(tag[:i+1])
		tag = tag[i+1:]
		if key == name {
			value, err := strconv.Unquote(quoted)
			return value, err == nil
		}
	}
	return "", false
}

type StructField struct {
	Name      string
	PkgPath   string
	Type      Type
	Tag       StructTag
	Index     []int
	Anonymous bool
}

func (f StructField) IsExported() bool { return f.PkgPath == "" }

type Method struct {
	Name  string
	Index int
}

type Type interface {
	Name() string
	PkgPath() string
	String() string
	Kind() Kind
	Elem() Type
	Key() Type
	Len() int
	NumField() int
	Field(i int) StructField
	FieldByName(name string) (StructField, bool)
	NumMethod() int
	Method(i int) Method
	NumIn() int
	In(i int) Type
	NumOut() int
	Out(i int) Type
	Implements(u Type) bool
	AssignableTo(u Type) bool
	ConvertibleTo(u Type) bool
	Comparable() bool
	carrier() any
}

type rtype struct{ t any }

var known []*rtype

// typeFor gives each type once, so that they can be compared.
func typeFor(t any) Type {
	for _, each := range known {
		if same(each.t, t) {
			return each
		}
	}
	made := &rtype{t}
	known = append(known, made)
	return made
}

func TypeOf(i any) Type {
	if i == nil {
		return nil
	}
	t, _ := of(i)
	return typeFor(t)
}
func TypeFor[T any]() Type {
	var p *T
	return TypeOf(p).Elem()
}
func PointerTo(t Type) Type { return typeFor(pointerTo(t.carrier())) }
func PtrTo(t Type) Type     { return PointerTo(t) }
func SliceOf(t Type) Type   { return typeFor(sliceOf(t.carrier())) }
func MapOf(key, t Type) Type { return typeFor(mapOf(key.carrier(), t.carrier())) }

func (r *rtype) carrier() any    { return r.t }
func (r *rtype) Name() string    { name, _ := nameOf(r.t); return name }
func (r *rtype) PkgPath() string { _, path := nameOf(r.t); return path }
func (r *rtype) String() string  { return textOf(r.t) }
func (r *rtype) Kind() Kind      { return Kind(kindOf(r.t)) }
func (r *rtype) part(what string, key bool) Type {
	t := partOf(r.t, key)
	if t == nil {
		panic("reflect: " + what + " of invalid type " + r.String())
	}
	return typeFor(t)
}
func (r *rtype) Elem() Type { return r.part("Elem", false) }
func (r *rtype) Key() Type  { return r.part("Key", true) }
func (r *rtype) Len() int {
	if r.Kind() != Array {
		panic("reflect: Len of non-array type " + r.String())
	}
	return countOf(r.t)
}
func (r *rtype) NumField() int {
	if r.Kind() != Struct {
		panic("reflect: NumField of non-struct type " + r.String())
	}
	return countOf(r.t)
}
func (r *rtype) Field(i int) StructField {
	if i < 0 || i >= r.NumField() {
		panic("reflect: Field index out of bounds")
	}
	name, tag, t, embedded, path := fieldOf(r.t, i)
	return StructField{name, path, typeFor(t), StructTag(tag), []int{i}, embedded}
}
func (r *rtype) FieldByName(name string) (StructField, bool) {
	for i := 0; i < r.NumField(); i++ {
		if f := r.Field(i); f.Name == name {
			return f, true
		}
	}
	for i := 0; i < r.NumField(); i++ {
		f := r.Field(i)
		if !f.Anonymous || f.Type.Kind() != Struct {
			continue
		}
		if within, ok := f.Type.FieldByName(name); ok {
			within.Index = append([]int{i}, within.Index...)
			return within, true
		}
	}
	return StructField{}, false
}
func (r *rtype) NumMethod() int { return len(methodsOf(r.t)) }
func (r *rtype) Method(i int) Method { return Method{methodsOf(r.t)[i], i} }
func (r *rtype) NumIn() int     { in, _ := signatureOf(r.t); return len(in) }
func (r *rtype) In(i int) Type  { in, _ := signatureOf(r.t); return typeFor(in[i]) }
func (r *rtype) NumOut() int    { _, out := signatureOf(r.t); return len(out) }
func (r *rtype) Out(i int) Type { _, out := signatureOf(r.t); return typeFor(out[i]) }
func (r *rtype) Implements(u Type) bool {
	if u.Kind() != Interface {
		panic("reflect: non-interface type passed to Type.Implements")
	}
	return implements(r.t, u.carrier())
}
func (r *rtype) AssignableTo(u Type) bool {
	return same(r.t, u.carrier()) || u.Kind() == Interface && r.Implements(u)
}
func isNumber(k Kind) bool { return k >= Int && k <= Float64 }
func (r *rtype) ConvertibleTo(u Type) bool {
	return r.AssignableTo(u) || r.Kind() == u.Kind() && r.Kind() <= Complex128 || r.Kind() == String && u.Kind() == String || isNumber(r.Kind()) && isNumber(u.Kind())
}
func (r *rtype) Comparable() bool {
	switch r.Kind() {
	case Slice, Map, Func:
		return false
	case Array:
		return r.Elem().Comparable()
	case Struct:
		for i := 0; i < r.NumField(); i++ {
			if !r.Field(i).Type.Comparable() {
				return false
			}
		}
	}
	return true
}

type Value struct {
	t   any
	at  *int
	set bool
}

type ValueError struct {
	Method string
	Kind   Kind
}

func (e *ValueError) Error() string {
	if e.Kind == Invalid {
		return "reflect: call of " + e.Method + " on zero Value"
	}
	return "reflect: call of " + e.Method + " on " + e.Kind.String() + " Value"
}

func ValueOf(i any) Value {
	if i == nil {
		return Value{}
	}
	t, at := of(i)
	return Value{t, at, false}
}
func Zero(t Type) Value { return Value{t.carrier(), create(t.carrier(), -1, 0), false} }
func New(t Type) Value {
	p, at := address(t.carrier(), create(t.carrier(), -1, 0))
	return Value{p, at, false}
}
func MakeSlice(t Type, len, cap int) Value { return Value{t.carrier(), create(t.carrier(), len, cap), false} }
func MakeMap(t Type) Value                 { return Value{t.carrier(), create(t.carrier(), 0, 0), false} }
func Indirect(v Value) Value {
	if v.Kind() != Pointer {
		return v
	}
	return v.Elem()
}
func Append(s Value, x ...Value) Value {
	for _, each := range x {
		s = Value{s.t, join(s.t, s.at, each.at), false}
	}
	return s
}
func Copy(dst, src Value) int {
	n := min(dst.Len(), src.Len())
	for i := 0; i < n; i++ {
		dst.Index(i).put(src.Index(i))
	}
	return n
}

func (v Value) IsValid() bool { return v.t != nil }
func (v Value) Kind() Kind {
	if v.t == nil {
		return Invalid
	}
	return Kind(kindOf(v.t))
}
func (v Value) must(method string, kinds ...Kind) {
	for _, each := range kinds {
		if v.Kind() == each {
			return
		}
	}
	panic(&ValueError{"reflect.Value." + method, v.Kind()})
}
func (v Value) Type() Type {
	if v.t == nil {
		panic(&ValueError{"reflect.Value.Type", Invalid})
	}
	return typeFor(v.t)
}
func (v Value) Interface() any {
	if v.t == nil {
		panic(&ValueError{"reflect.Value.Interface", Invalid})
	}
	return face(v.t, v.at)
}
func (v Value) CanInterface() bool { return v.t != nil }
func (v Value) CanSet() bool       { return v.set }
func (v Value) CanAddr() bool      { return v.set }
func (v Value) CanInt() bool       { return v.Kind() >= Int && v.Kind() <= Int64 }
func (v Value) CanUint() bool      { return v.Kind() >= Uint && v.Kind() <= Uintptr }
func (v Value) CanFloat() bool     { return v.Kind() == Float32 || v.Kind() == Float64 }
func (v Value) Addr() Value {
	if !v.set {
		panic("reflect.Value.Addr of unaddressable value")
	}
	t, at := address(v.t, v.at)
	return Value{t, at, false}
}
func (v Value) Elem() Value {
	v.must("Elem", Pointer, Interface)
	t, at := inner(v.t, v.at)
	return Value{t, at, t != nil && v.Kind() == Pointer}
}
func (v Value) NumField() int { v.must("NumField", Struct); return countOf(v.t) }
func (v Value) Field(i int) Value {
	v.must("Field", Struct)
	if i < 0 || i >= countOf(v.t) {
		panic("reflect: Field index out of range")
	}
	t, at := item(v.t, v.at, i)
	_, _, _, _, path := fieldOf(v.t, i)
	return Value{t, at, v.set && path == ""}
}
func (v Value) FieldByIndex(index []int) Value {
	for _, i := range index {
		if v.Kind() == Pointer {
			v = v.Elem()
		}
		v = v.Field(i)
	}
	return v
}
func (v Value) FieldByName(name string) Value {
	v.must("FieldByName", Struct)
	if f, ok := v.Type().FieldByName(name); ok {
		return v.FieldByIndex(f.Index)
	}
	return Value{}
}
func (v Value) Len() int { v.must("Len", Array, Map, Slice, String); return length(v.t, v.at) }
func (v Value) Index(i int) Value {
	v.must("Index", Array, Slice, String)
	if i < 0 || i >= v.Len() {
		panic("reflect: " + v.Kind().String() + " index out of range")
	}
	if v.Kind() == String {
		return ValueOf(text(v.at)[i])
	}
	t, at := item(v.t, v.at, i)
	return Value{t, at, v.set || v.Kind() == Slice}
}
func (v Value) MapKeys() []Value {
	v.must("MapKeys", Map)
	keys, _ := entries(v.t, v.at)
	found := make([]Value, len(keys))
	for i, key := range keys {
		found[i] = Value{partOf(v.t, true), key, false}
	}
	return found
}
func (v Value) MapIndex(key Value) Value {
	v.must("MapIndex", Map)
	at := entry(v.t, v.at, key.at)
	if at == nil {
		return Value{}
	}
	return Value{partOf(v.t, false), at, false}
}
func (v Value) SetMapIndex(key, value Value) {
	v.must("SetMapIndex", Map)
	if v.IsNil() {
		panic("assignment to entry in nil map")
	}
	setEntry(v.t, v.at, key.at, value.at)
}

type MapIter struct {
	m            Value
	keys, values []*int
	i            int
}

func (v Value) MapRange() *MapIter {
	v.must("MapRange", Map)
	keys, values := entries(v.t, v.at)
	return &MapIter{v, keys, values, -1}
}
func (it *MapIter) Next() bool   { it.i++; return it.i < len(it.keys) }
func (it *MapIter) Key() Value   { return Value{partOf(it.m.t, true), it.keys[it.i], false} }
func (it *MapIter) Value() Value { return Value{partOf(it.m.t, false), it.values[it.i], false} }

func (v Value) IsNil() bool {
	v.must("IsNil", Chan, Func, Interface, Map, Pointer, Slice)
	return isNil(v.t, v.at)
}
func (v Value) IsZero() bool {
	if v.t == nil {
		panic(&ValueError{"reflect.Value.IsZero", Invalid})
	}
	return isZero(v.t, v.at)
}
func (v Value) String() string {
	switch v.Kind() {
	case Invalid:
		return "<invalid Value>"
	case String:
		return text(v.at)
	}
	return "<" + v.Type().String() + " Value>"
}
func (v Value) Bool() bool { v.must("Bool", Bool); return truth(v.at) }
func (v Value) Int() int64 { v.must("Int", Int, Int8, Int16, Int32, Int64); return whole(v.at) }
func (v Value) Uint() uint64 {
	v.must("Uint", Uint, Uint8, Uint16, Uint32, Uint64, Uintptr)
	return unsigned(v.at)
}
func (v Value) Float() float64 { v.must("Float", Float32, Float64); return float(v.at) }
func (v Value) Bytes() []byte {
	v.must("Bytes", Slice)
	return v.Interface().([]byte)
}

func (v Value) writable(method string) {
	if !v.set {
		panic("reflect: reflect.Value." + method + " using unaddressable value")
	}
}
func (v Value) put(x Value) { assign(v.t, v.at, x.t, x.at) }
func (v Value) Set(x Value) {
	v.writable("Set")
	if x.t != nil && !x.Type().AssignableTo(v.Type()) {
		panic("reflect.Set: value of type " + x.Type().String() + " is not assignable to type " + v.Type().String())
	}
	v.put(x)
}
func (v Value) SetZero()           { v.writable("SetZero"); assign(v.t, v.at, nil, nil) }
func (v Value) SetString(x string) { v.writable("SetString"); v.must("SetString", String); setText(v.at, x) }
func (v Value) SetBool(x bool)     { v.writable("SetBool"); v.must("SetBool", Bool); setTruth(v.at, x) }
func (v Value) SetFloat(x float64) {
	v.writable("SetFloat")
	if v.Kind() == Float32 {
		x = float64(float32(x))
	}
	setFloat(v.at, x)
}
func (v Value) SetBytes(x []byte) { v.Set(ValueOf(x)) }
func (v Value) SetInt(x int64) {
	v.writable("SetInt")
	switch v.Kind() {
	case Int8:
		x = int64(int8(x))
	case Int16:
		x = int64(int16(x))
	case Int32:
		x = int64(int32(x))
	}
	setWhole(v.at, x)
}
func (v Value) SetUint(x uint64) {
	v.writable("SetUint")
	switch v.Kind() {
	case Uint8:
		x = uint64(uint8(x))
	case Uint16:
		x = uint64(uint16(x))
	case Uint32:
		x = uint64(uint32(x))
	}
	setUnsigned(v.at, x)
}
func (v Value) OverflowInt(x int64) bool {
	switch v.Kind() {
	case Int8:
		return x != int64(int8(x))
	case Int16:
		return x != int64(int16(x))
	case Int32:
		return x != int64(int32(x))
	}
	return false
}
func (v Value) NumMethod() int { return len(methodsOf(v.t)) }
func (v Value) Method(i int) Value {
	panic(refusal.Note("not simulated: reflect.Value.Method"))
}
func (v Value) MethodByName(name string) Value { panic(refusal.Note("not simulated: reflect.Value.MethodByName")) }
func (v Value) Call(in []Value) []Value        { panic(refusal.Note("not simulated: reflect.Value.Call")) }
func (v Value) Convert(t Type) Value {
	made := Value{t.carrier(), create(t.carrier(), -1, 0), true}
	switch {
	case v.Type().AssignableTo(t):
		made.put(v)
	case v.CanInt() && made.CanInt():
		made.SetInt(v.Int())
	case v.CanInt() && made.CanUint():
		made.SetUint(uint64(v.Int()))
	case v.CanUint() && made.CanInt():
		made.SetInt(int64(v.Uint()))
	case v.CanUint() && made.CanUint():
		made.SetUint(v.Uint())
	case v.CanInt() && made.CanFloat():
		made.SetFloat(float64(v.Int()))
	case v.CanFloat() && made.CanInt():
		made.SetInt(int64(v.Float()))
	case v.CanFloat() && made.CanFloat():
		made.SetFloat(v.Float())
	case v.Kind() == t.Kind() && v.Kind() != Interface:
		assign(t.carrier(), made.at, t.carrier(), v.at)
	default:
		panic("reflect.Value.Convert: value of type " + v.Type().String() + " cannot be converted to type " + t.String())
	}
	made.set = false
	return made
}
