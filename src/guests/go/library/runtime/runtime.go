package runtime

type Error interface {
	error
	RuntimeError()
}

type errorString string

func (e errorString) Error() string { return string(e) }
func (e errorString) RuntimeError() {}

const GOOS = "linux"
const GOARCH = "amd64"
const Compiler = "gc"

type stringer interface{ String() string }

// describe is what a crash says of the value that it was caused by.
func describe(v any) (string, bool) {
	switch x := v.(type) {
	case error:
		return x.Error(), true
	case stringer:
		return x.String(), true
	}
	return "", false
}

func version() string
func Version() string { return version() }

func Gosched()
func Goexit()
func NumGoroutine() int
func NumCPU() int
func maxProcs() int

var procs int

func GOMAXPROCS(n int) int {
	before := procs
	if before == 0 {
		before = maxProcs()
	}
	if n > 0 {
		procs = n
	}
	return before
}
func GC() {}

type MemStats struct {
	Alloc, TotalAlloc, Sys, Mallocs, Frees, HeapAlloc, HeapSys, HeapObjects uint64
	NumGC                                                                uint32
}

func heap() uint64
func ReadMemStats(m *MemStats) {
	m.Alloc = heap()
	m.HeapAlloc = m.Alloc
	m.TotalAlloc = m.Alloc
	m.Sys = m.Alloc + 8<<20
}

func caller(skip int) (name, file string, line int, ok bool)
func trace() string

func Caller(skip int) (pc uintptr, file string, line int, ok bool) {
	_, file, line, ok = caller(skip + 1)
	return
}
func CallerName(skip int) string { name, _, _, _ := caller(skip + 1); return name }
func Trace() string              { return trace() }
func Stack(buf []byte, all bool) int { return copy(buf, trace()) }

// NameOf tells what a function is called; the real way goes through reflect.
func NameOf(f any) string { return nameOf(f) }
func nameOf(f any) string
