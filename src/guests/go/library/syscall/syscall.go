package syscall

import "os"

var (
	SIGHUP  = os.NumberedSignal(1)
	SIGINT  = os.NumberedSignal(2)
	SIGQUIT = os.NumberedSignal(3)
	SIGKILL = os.NumberedSignal(9)
	SIGUSR1 = os.NumberedSignal(10)
	SIGUSR2 = os.NumberedSignal(12)
	SIGTERM = os.NumberedSignal(15)
)

type Signal = os.Signal

const ENOENT = os.Errno("no such file or directory")
const EEXIST = os.Errno("file exists")
const EACCES = os.Errno("permission denied")
const ECONNREFUSED = os.Errno("connection refused")
const ECONNRESET = os.Errno("connection reset by peer")
const ECONNABORTED = os.Errno("software caused connection abort")
const EPIPE = os.Errno("broken pipe")
const ETIMEDOUT = os.Errno("connection timed out")
const EHOSTUNREACH = os.Errno("no route to host")
const ENETUNREACH = os.Errno("network is unreachable")
const EADDRINUSE = os.Errno("address already in use")

const O_SYNC = os.O_SYNC
const O_DSYNC = 4096

func Fsync(fd int) error     { return os.NewFile(uintptr(fd), "").Sync() }
func Fdatasync(fd int) error { return Fsync(fd) }

func Getpid() int { return os.Getpid() }
func Exit(code int) { os.Exit(code) }
