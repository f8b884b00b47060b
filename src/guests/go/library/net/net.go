package net

import (
	"errors"
	"io"
	"os"
	"strconv"
	"strings"
	"time"
)

type Addr interface {
	Network() string
	String() string
}
type Conn interface {
	Read(b []byte) (n int, err error)
	Write(b []byte) (n int, err error)
	Close() error
	LocalAddr() Addr
	RemoteAddr() Addr
	SetDeadline(t time.Time) error
	SetReadDeadline(t time.Time) error
	SetWriteDeadline(t time.Time) error
}
type Listener interface {
	Accept() (Conn, error)
	Close() error
	Addr() Addr
}
type Error interface {
	error
	Timeout() bool
	Temporary() bool
}

type IP []byte

func ParseIP(s string) IP {
	parts := strings.Split(s, ".")
	if len(parts) != 4 {
		return nil
	}
	ip := IP{}
	for _, part := range parts {
		n, err := strconv.Atoi(part)
		if err != nil || n < 0 || n > 255 {
			return nil
		}
		ip = append(ip, byte(n))
	}
	return ip
}
func (ip IP) String() string {
	if len(ip) != 4 {
		return "<nil>"
	}
	return strconv.Itoa(int(ip[0])) + "." + strconv.Itoa(int(ip[1])) + "." + strconv.Itoa(int(ip[2])) + "." + strconv.Itoa(int(ip[3]))
}
func (ip IP) To4() IP          { return ip }
func (ip IP) IsLoopback() bool { return len(ip) == 4 && ip[0] == 127 }
func (ip IP) Equal(x IP) bool  { return string(ip) == string(x) }

type TCPAddr struct {
	IP   IP
	Port int
	Zone string
	text string
}

func (a *TCPAddr) Network() string { return "tcp" }
func (a *TCPAddr) String() string  { return a.text }

func addr(text string) *TCPAddr {
	host, port, _ := SplitHostPort(text)
	n, _ := strconv.Atoi(port)
	return &TCPAddr{IP: ParseIP(host), Port: n, text: text}
}

type OpError struct {
	Op     string
	Net    string
	Source Addr
	Addr   Addr
	Err    error
}

func (e *OpError) Error() string {
	s := e.Op + " " + e.Net
	if e.Source != nil {
		s += " " + e.Source.String()
	}
	if e.Addr != nil {
		if e.Source != nil {
			s += "->"
		} else {
			s += " "
		}
		s += e.Addr.String()
	}
	return s + ": " + e.Err.Error()
}
func (e *OpError) Unwrap() error   { return e.Err }
func (e *OpError) Temporary() bool { return false }
func (e *OpError) Timeout() bool {
	t, ok := e.Err.(interface{ Timeout() bool })
	return ok && t.Timeout()
}

type DNSError struct {
	Err        string
	Name       string
	Server     string
	IsNotFound bool
}

func (e *DNSError) Error() string {
	s := "lookup " + e.Name
	if e.Server != "" {
		s += " on " + e.Server
	}
	return s + ": " + e.Err
}
func (e *DNSError) Timeout() bool   { return false }
func (e *DNSError) Temporary() bool { return false }

type timeoutError struct{}

func (timeoutError) Error() string   { return "i/o timeout" }
func (timeoutError) Timeout() bool   { return true }
func (timeoutError) Temporary() bool { return true }
func (timeoutError) Is(err error) bool { return err == os.ErrDeadlineExceeded }

var ErrClosed = errors.New("use of closed network connection")

func SplitHostPort(hostport string) (host, port string, err error) {
	i := strings.LastIndex(hostport, ":")
	if i < 0 {
		return "", "", errors.New("address " + hostport + ": missing port in address")
	}
	host, port = hostport[:i], hostport[i+1:]
	if strings.HasPrefix(host, "[") && strings.HasSuffix(host, "]") {
		return host[1 : len(host)-1], port, nil
	}
	if strings.Contains(host, ":") {
		return "", "", errors.New("address " + hostport + ": too many colons in address")
	}
	return host, port, nil
}
func JoinHostPort(host, port string) string {
	if strings.Contains(host, ":") {
		return "[" + host + "]:" + port
	}
	return host + ":" + port
}

func resolve(name string) (addresses []string, server string, why string)
func connect(address string, port int) (fd int, local string, why string)
func listen(address string, port int) (fd int, bound int, why string)
func accept(fd int) (conn int, local, peer string, why string)

func lookup(name string) ([]string, error) {
	if ParseIP(name) != nil {
		return []string{name}, nil
	}
	found, server, why := resolve(name)
	if why != "" {
		return nil, &DNSError{Err: why, Name: name, Server: server, IsNotFound: why == "no such host"}
	}
	return found, nil
}
func LookupHost(host string) ([]string, error) { return lookup(host) }
func LookupIP(host string) ([]IP, error) {
	found, err := lookup(host)
	var ips []IP
	for _, each := range found {
		ips = append(ips, ParseIP(each))
	}
	return ips, err
}

type TCPConn struct {
	fd            int
	local, remote *TCPAddr
	deadline      time.Time
	reading       bool
	closed        bool
}

func file(fd int) *os.File { return os.NewFile(uintptr(fd), "") }

func (c *TCPConn) fail(op string, err error) error {
	return &OpError{Op: op, Net: "tcp", Source: c.local, Addr: c.remote, Err: err}
}
func (c *TCPConn) Read(b []byte) (int, error) {
	if c.closed {
		return 0, c.fail("read", ErrClosed)
	}
	if !c.deadline.IsZero() {
		if !os.AwaitUntil(c.fd, int64(time.Until(c.deadline))) {
			return 0, c.fail("read", timeoutError{})
		}
	}
	n, err := file(c.fd).Read(b)
	if c.closed {
		return 0, c.fail("read", ErrClosed)
	}
	if err != nil && err != io.EOF {
		err = c.fail("read", os.NewSyscallError("read", errors.Unwrap(err)))
	}
	return n, err
}
func (c *TCPConn) Write(b []byte) (int, error) { return c.WriteString(string(b)) }
func (c *TCPConn) WriteString(s string) (int, error) {
	if c.closed {
		return 0, c.fail("write", ErrClosed)
	}
	n, err := file(c.fd).WriteString(s)
	if err != nil {
		err = c.fail("write", os.NewSyscallError("write", errors.Unwrap(err)))
	}
	return n, err
}
func (c *TCPConn) Close() error {
	if c.closed {
		return c.fail("close", ErrClosed)
	}
	c.closed = true
	os.Forget(c.fd)
	return file(c.fd).Close()
}
func (c *TCPConn) LocalAddr() Addr                    { return c.local }
func (c *TCPConn) RemoteAddr() Addr                   { return c.remote }
func (c *TCPConn) SetDeadline(t time.Time) error      { c.deadline = t; return nil }
func (c *TCPConn) SetReadDeadline(t time.Time) error  { c.deadline = t; return nil }
func (c *TCPConn) SetWriteDeadline(t time.Time) error { return nil }

type Dialer struct {
	Timeout   time.Duration
	KeepAlive time.Duration

	Deadline time.Time
	LocalAddr Addr
	DualStack bool
	FallbackDelay time.Duration
}

func (d *Dialer) Dial(network, address string) (Conn, error) { return Dial(network, address) }

func portOf(port string) (int, error) {
	switch port {
	case "http":
		return 80, nil
	case "https":
		return 443, nil
	}
	n, err := strconv.Atoi(port)
	if err != nil || n < 0 || n > 65535 {
		return 0, errors.New("address " + port + ": invalid port")
	}
	return n, nil
}

func Dial(network, address string) (Conn, error) {
	if !strings.HasPrefix(network, "tcp") {
		return nil, &OpError{Op: "dial", Net: network, Err: errors.New("not simulated: network " + network)}
	}
	host, port, err := SplitHostPort(address)
	var n int
	if err == nil {
		n, err = portOf(port)
	}
	if err != nil {
		return nil, &OpError{Op: "dial", Net: network, Err: err}
	}
	if host == "" {
		host = "127.0.0.1"
	}
	found, err := lookup(host)
	if err != nil {
		return nil, &OpError{Op: "dial", Net: network, Err: err}
	}
	last := ""
	for _, each := range found {
		fd, local, why := connect(each, n)
		if why == "" {
			return &TCPConn{fd: fd, local: addr(local), remote: addr(JoinHostPort(each, port))}, nil
		}
		last = why
		address = JoinHostPort(each, port)
	}
	return nil, &OpError{Op: "dial", Net: network, Addr: addr(address), Err: os.NewSyscallError("connect", os.Errno(last))}
}
func DialTimeout(network, address string, timeout time.Duration) (Conn, error) {
	type result struct {
		c   Conn
		err error
	}
	done := make(chan result, 1)
	go func() {
		c, err := Dial(network, address)
		done <- result{c, err}
	}()
	select {
	case r := <-done:
		return r.c, r.err
	case <-time.After(timeout):
		return nil, &OpError{Op: "dial", Net: network, Addr: addr(address), Err: timeoutError{}}
	}
}

type TCPListener struct {
	fd     int
	addr   *TCPAddr
	closed bool
}

func Listen(network, address string) (Listener, error) {
	if !strings.HasPrefix(network, "tcp") {
		return nil, &OpError{Op: "listen", Net: network, Err: errors.New("not simulated: network " + network)}
	}
	host, port, err := SplitHostPort(address)
	var n int
	if err == nil {
		n, err = portOf(port)
	}
	if err != nil {
		return nil, &OpError{Op: "listen", Net: network, Err: err}
	}
	shown := host
	if host == "" {
		host, shown = "0.0.0.0", "::"
	} else if ParseIP(host) == nil && host != "::" {
		found, err := lookup(host)
		if err != nil {
			return nil, &OpError{Op: "listen", Net: network, Err: err}
		}
		host, shown = found[0], found[0]
	}
	fd, bound, why := listen(host, n)
	if why != "" {
		given := &TCPAddr{Port: n, text: address}
		return nil, &OpError{Op: "listen", Net: network, Addr: given, Err: os.NewSyscallError("bind", os.Errno(why))}
	}
	return &TCPListener{fd: fd, addr: addr(JoinHostPort(shown, strconv.Itoa(bound)))}, nil
}
func (l *TCPListener) Accept() (Conn, error) {
	if !l.closed {
		os.Await(l.fd)
	}
	if l.closed {
		return nil, &OpError{Op: "accept", Net: "tcp", Addr: l.addr, Err: ErrClosed}
	}
	fd, local, peer, why := accept(l.fd)
	if why != "" {
		return nil, &OpError{Op: "accept", Net: "tcp", Addr: l.addr, Err: os.Errno(why)}
	}
	return &TCPConn{fd: fd, local: addr(local), remote: addr(peer)}, nil
}
func (l *TCPListener) Close() error {
	if l.closed {
		return &OpError{Op: "close", Net: "tcp", Addr: l.addr, Err: ErrClosed}
	}
	l.closed = true
	os.Forget(l.fd)
	return file(l.fd).Close()
}
func (l *TCPListener) Addr() Addr { return l.addr }

type Interface struct {
	Index int
	Name  string
}

func InterfaceAddrs() ([]Addr, error) {
	name, _ := os.Hostname()
	found, _, _ := resolve(name)
	all := []Addr{&IPNet{IP: ParseIP("127.0.0.1"), bits: "8"}}
	for _, each := range found {
		all = append(all, &IPNet{IP: ParseIP(each), bits: "16"})
	}
	return all, nil
}

type IPNet struct {
	IP   IP
	bits string
}

func (n *IPNet) Network() string { return "ip+net" }
func (n *IPNet) String() string  { return n.IP.String() + "/" + n.bits }
