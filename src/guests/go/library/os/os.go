package os

import (
	"errors"
	"internal/poll"
	"io"
	"time"
)

var Args []string = args()

func args() []string
func exit(code int)

func Exit(code int) { exit(code) }

type File struct {
	fd   poll.FD
	name string
}

func NewFile(fd uintptr, name string) *File { return &File{poll.FD{Sysfd: int(fd)}, name} }

var Stdin = NewFile(0, "/dev/stdin")
var Stdout = NewFile(1, "/dev/stdout")
var Stderr = NewFile(2, "/dev/stderr")

const (
	O_RDONLY = 0
	O_WRONLY = 1
	O_RDWR   = 2
	O_CREATE = 64
	O_EXCL   = 128
	O_TRUNC  = 512
	O_APPEND = 1024
	O_SYNC   = 1052672
)

const DevNull = "/dev/null"
const PathSeparator = '/'

// Errno is a failed system call; its text is empty where it went well.
type Errno string

func (e Errno) Error() string { return string(e) }
func (e Errno) Timeout() bool { return e == "connection timed out" }
func (e Errno) Is(target error) bool {
	switch target {
	case ErrNotExist:
		return e == "no such file or directory"
	case ErrExist:
		return e == "file exists" || e == "directory not empty"
	case ErrPermission:
		return e == "permission denied" || e == "operation not permitted"
	}
	return false
}

var ErrNotExist = errors.New("file does not exist")
var ErrExist = errors.New("file already exists")
var ErrPermission = errors.New("permission denied")
var ErrClosed = errors.New("file already closed")
var ErrInvalid = errors.New("invalid argument")
var ErrProcessDone = errors.New("os: process already finished")

type PathError struct {
	Op   string
	Path string
	Err  error
}

func (e *PathError) Error() string { return e.Op + " " + e.Path + ": " + e.Err.Error() }
func (e *PathError) Unwrap() error { return e.Err }

func failed(op, path, why string) error {
	if why == "" {
		return nil
	}
	if why == poll.Closed {
		return &PathError{op, path, ErrClosed}
	}
	return &PathError{op, path, Errno(why)}
}

func IsNotExist(err error) bool   { return errors.Is(err, ErrNotExist) }
func IsExist(err error) bool      { return errors.Is(err, ErrExist) }
func IsPermission(err error) bool { return errors.Is(err, ErrPermission) }
func IsTimeout(err error) bool {
	t, ok := err.(interface{ Timeout() bool })
	return ok && t.Timeout()
}

func (f *File) WriteString(s string) (n int, err error) {
	if f == nil {
		return 0, ErrInvalid
	}
	n, why := f.fd.Write(s)
	return n, failed("write", f.name, why)
}
func (f *File) Write(b []byte) (n int, err error) { return f.WriteString(string(b)) }
func (f *File) Read(b []byte) (n int, err error) {
	if f == nil {
		return 0, ErrInvalid
	}
	if len(b) == 0 {
		return 0, nil
	}
	n, why := f.fd.Read(b)
	if n == 0 && why == "" {
		return 0, io.EOF
	}
	return n, failed("read", f.name, why)
}

func (f *File) Close() error {
	if f == nil {
		return ErrInvalid
	}
	return failed("close", f.name, f.fd.Close())
}
func (f *File) Name() string { return f.name }
func (f *File) Fd() uintptr  { return uintptr(f.fd.Sysfd) }

func fsync(fd int) string
func (f *File) Sync() error {
	if f == nil {
		return ErrInvalid
	}
	if f.fd.Sysfd < 0 {
		return failed("sync", f.name, poll.Closed)
	}
	return failed("sync", f.name, fsync(f.fd.Sysfd))
}

func seek(fd int, offset int64, whence int) (int64, string)
func (f *File) Seek(offset int64, whence int) (int64, error) {
	at, why := seek(f.fd.Sysfd, offset, whence)
	return at, failed("seek", f.name, why)
}
func (f *File) Stat() (FileInfo, error) { return Stat(f.name) }

func open(name string, flag int, perm int) (int, string)
func OpenFile(name string, flag int, perm FileMode) (*File, error) {
	fd, why := open(name, flag, int(perm))
	if why != "" {
		return nil, failed("open", name, why)
	}
	return NewFile(uintptr(fd), name), nil
}
func Open(name string) (*File, error) { return OpenFile(name, O_RDONLY, 0) }
func Create(name string) (*File, error) {
	return OpenFile(name, O_RDWR|O_CREATE|O_TRUNC, 0666)
}

func ReadFile(name string) ([]byte, error) {
	f, err := Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(f)
}
func WriteFile(name string, data []byte, perm FileMode) error {
	f, err := OpenFile(name, O_WRONLY|O_CREATE|O_TRUNC, perm)
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if closed := f.Close(); err == nil {
		err = closed
	}
	return err
}

type FileMode uint32

const (
	ModeDir     FileMode = 1 << 31
	ModeAppend  FileMode = 1 << 30
	ModeSymlink FileMode = 1 << 27
	ModePerm    FileMode = 0777
)

func (m FileMode) IsDir() bool     { return m&ModeDir != 0 }
func (m FileMode) IsRegular() bool { return m&(ModeDir|ModeSymlink) == 0 }
func (m FileMode) Perm() FileMode  { return m & ModePerm }
func (m FileMode) String() string {
	text := "-"
	if m.IsDir() {
		text = "d"
	} else if m&ModeSymlink != 0 {
		text = "L"
	}
	for i, c := range "rwxrwxrwx" {
		if m&(1<<uint(8-i)) != 0 {
			text += string(c)
		} else {
			text += "-"
		}
	}
	return text
}

type FileInfo interface {
	Name() string
	Size() int64
	Mode() FileMode
	ModTime() time.Time
	IsDir() bool
	Sys() any
}
type DirEntry interface {
	Name() string
	IsDir() bool
	Type() FileMode
	Info() (FileInfo, error)
}

type fileStat struct {
	name string
	size int64
	mode FileMode
	us   int64
	path string
}

func (s *fileStat) Name() string            { return s.name }
func (s *fileStat) Size() int64             { return s.size }
func (s *fileStat) Mode() FileMode          { return s.mode }
func (s *fileStat) ModTime() time.Time      { return time.UnixMicro(s.us) }
func (s *fileStat) IsDir() bool             { return s.mode.IsDir() }
func (s *fileStat) Sys() any                { return nil }
func (s *fileStat) Type() FileMode          { return s.mode &^ ModePerm }
func (s *fileStat) Info() (FileInfo, error) { return Stat(s.path) }

func stat(name string, follow bool) (size int64, mode int, kind string, us int64, why string)
func base(name string) string {
	for len(name) > 1 && name[len(name)-1] == '/' {
		name = name[:len(name)-1]
	}
	for i := len(name) - 1; i >= 0; i-- {
		if name[i] == '/' && i < len(name)-1 {
			return name[i+1:]
		}
	}
	return name
}
func statOf(op, name string, follow bool) (FileInfo, error) {
	size, perm, kind, us, why := stat(name, follow)
	if why != "" {
		return nil, failed(op, name, why)
	}
	mode := FileMode(perm)
	if kind == "dir" {
		mode |= ModeDir
	} else if kind == "symlink" {
		mode |= ModeSymlink
	}
	return &fileStat{base(name), size, mode, us, name}, nil
}
func Stat(name string) (FileInfo, error)  { return statOf("stat", name, true) }
func Lstat(name string) (FileInfo, error) { return statOf("lstat", name, false) }

func list(name string) ([]string, string)
func ReadDir(name string) ([]DirEntry, error) {
	names, why := list(name)
	if why != "" {
		return nil, failed("open", name, why)
	}
	var found []DirEntry
	for _, each := range names {
		info, err := Lstat(name + "/" + each)
		if err == nil {
			found = append(found, info.(*fileStat))
		}
	}
	return found, nil
}

func change(what string, name string, other string, mode int) string
func Mkdir(name string, perm FileMode) error {
	return failed("mkdir", name, change("mkdir", name, "", int(perm)))
}
func MkdirAll(path string, perm FileMode) error {
	for i := 1; i <= len(path); i++ {
		if i == len(path) || path[i] == '/' {
			why := change("mkdir", path[:i], "", int(perm))
			if why != "" && why != "file exists" {
				return failed("mkdir", path[:i], why)
			}
		}
	}
	return nil
}
func Remove(name string) error { return failed("remove", name, change("remove", name, "", 0)) }
func RemoveAll(path string) error {
	info, err := Lstat(path)
	if err != nil {
		return nil
	}
	if info.IsDir() {
		entries, _ := ReadDir(path)
		for _, each := range entries {
			if err := RemoveAll(path + "/" + each.Name()); err != nil {
				return err
			}
		}
	}
	return Remove(path)
}
func Rename(from, to string) error {
	why := change("rename", from, to, 0)
	if why == "" {
		return nil
	}
	return errors.New("rename " + from + " " + to + ": " + why)
}
func Chdir(dir string) error { return failed("chdir", dir, change("chdir", dir, "", 0)) }
func Chmod(name string, mode FileMode) error {
	return failed("chmod", name, change("chmod", name, "", int(mode)))
}
func TempDir() string {
	if dir := Getenv("TMPDIR"); dir != "" {
		return dir
	}
	return "/tmp"
}

type deadlineExceeded struct{}

func (deadlineExceeded) Error() string   { return "i/o timeout" }
func (deadlineExceeded) Timeout() bool   { return true }
func (deadlineExceeded) Temporary() bool { return true }

var ErrDeadlineExceeded error = deadlineExceeded{}

type SyscallError struct {
	Syscall string
	Err     error
}

func (e *SyscallError) Error() string { return e.Syscall + ": " + e.Err.Error() }
func (e *SyscallError) Unwrap() error { return e.Err }
func (e *SyscallError) Timeout() bool { return IsTimeout(e.Err) }
func NewSyscallError(syscall string, err error) error {
	if err == nil {
		return nil
	}
	return &SyscallError{syscall, err}
}

func Getwd() (string, error) { return ask("cwd"), nil }
func Hostname() (string, error) { return ask("hostname"), nil }
func Getpid() int
func Getppid() int
func Getuid() int
func Getgid() int
func Executable() (string, error) { return ask("exe"), nil }
func UserHomeDir() (string, error) {
	if home := Getenv("HOME"); home != "" {
		return home, nil
	}
	return "", errors.New("$HOME is not defined")
}
func ask(what string) string

func getenv(name string) (string, bool)
func setenv(name, value string, set bool)
func Environ() []string
func Getenv(key string) string { value, _ := getenv(key); return value }
func LookupEnv(key string) (string, bool) { return getenv(key) }
func Setenv(key, value string) error {
	if key == "" {
		return errors.New("setenv: invalid argument")
	}
	setenv(key, value, true)
	return nil
}
func Unsetenv(key string) error { setenv(key, "", false); return nil }
func ExpandEnv(s string) string  { return Expand(s, Getenv) }
func Expand(s string, mapping func(string) string) string {
	out := ""
	for i := 0; i < len(s); i++ {
		if s[i] != '$' || i+1 == len(s) {
			out += string(s[i : i+1])
			continue
		}
		from := i + 1
		if s[from] == '{' {
			end := from
			for end < len(s) && s[end] != '}' {
				end++
			}
			out += mapping(s[from+1 : end])
			i = end
			continue
		}
		end := from
		for end < len(s) && (s[end] == '_' || s[end] >= '0' && s[end] <= '9' || s[end] >= 'a' && s[end] <= 'z' || s[end] >= 'A' && s[end] <= 'Z') {
			end++
		}
		if end == from {
			out += "$"
			continue
		}
		out += mapping(s[from:end])
		i = end - 1
	}
	return out
}

type Signal interface {
	String() string
	Signal()
}
type sysSignal int

func (s sysSignal) Signal() {}
func (s sysSignal) String() string {
	switch s {
	case 1:
		return "hangup"
	case 2:
		return "interrupt"
	case 3:
		return "quit"
	case 9:
		return "killed"
	case 10:
		return "user defined signal 1"
	case 12:
		return "user defined signal 2"
	case 15:
		return "terminated"
	}
	return "signal"
}

// SignalNumber is for the packages syscall and os/signal.
func SignalNumber(s Signal) int { return int(s.(sysSignal)) }
func NumberedSignal(n int) Signal { return sysSignal(n) }

var Interrupt Signal = sysSignal(2)
var Kill Signal = sysSignal(9)

type Process struct{ Pid int }

func kill(pid, signal int) string
func FindProcess(pid int) (*Process, error) { return &Process{pid}, nil }
func (p *Process) Signal(sig Signal) error {
	switch why := kill(p.Pid, SignalNumber(sig)); why {
	case "":
		return nil
	case "no such process":
		return ErrProcessDone
	default:
		return Errno(why)
	}
}
func (p *Process) Kill() error    { return p.Signal(Kill) }
func (p *Process) Release() error { return nil }
