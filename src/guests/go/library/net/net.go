package net

import (
	"errors"
	"internal/poll"
	"internal/refusal"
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
func (e *OpError) Temporary() bool { return e.Timeout() }
func (e *OpError) Timeout() bool   { return os.IsTimeout(e.Err) }

// failure is the error of a system call.
func failure(call, why string) error {
	switch why {
	case poll.Closed:
		return ErrClosed
	case poll.TimedOut:
		return os.ErrDeadlineExceeded
	}
	return os.NewSyscallError(call, os.Errno(why))
}

type DNSError struct {
	Err        string
	Name       string
	Server     string
	IsNotFound bool
	IsTimeout, IsTemporary bool
	UnwrapErr error
}

func (e *DNSError) Error() string {
	s := "lookup " + e.Name
	if e.Server != "" {
		s += " on " + e.Server
	}
	return s + ": " + e.Err
}
func (e *DNSError) Unwrap() error   { return e.UnwrapErr }
func (e *DNSError) Timeout() bool   { return e.IsTimeout }
func (e *DNSError) Temporary() bool { return e.IsTimeout || e.IsTemporary }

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

func listen(address string, port int) (fd int, bound int, why string)
func accept(fd int) (conn int, local, peer string, why string)

type TCPConn struct {
	fd            poll.FD
	local, remote *TCPAddr
}

func (c *TCPConn) fail(op, why string) error {
	if why == "" {
		return nil
	}
	return &OpError{Op: op, Net: "tcp", Source: c.local, Addr: c.remote, Err: failure(op, why)}
}
func (c *TCPConn) Read(b []byte) (int, error) {
	n, why := c.fd.Read(b)
	if n == 0 && why == "" && len(b) > 0 {
		return 0, io.EOF
	}
	return n, c.fail("read", why)
}
func (c *TCPConn) Write(b []byte) (int, error) { return c.WriteString(string(b)) }
func (c *TCPConn) WriteString(s string) (int, error) {
	n, why := c.fd.Write(s)
	return n, c.fail("write", why)
}
func (c *TCPConn) Close() error                       { return c.fail("close", c.fd.Close()) }
func (c *TCPConn) LocalAddr() Addr                    { return c.local }
func (c *TCPConn) RemoteAddr() Addr                   { return c.remote }
func (c *TCPConn) SetDeadline(t time.Time) error      { c.SetReadDeadline(t); return c.SetWriteDeadline(t) }
func (c *TCPConn) SetReadDeadline(t time.Time) error  { c.fd.SetReadDeadline(t); return nil }
func (c *TCPConn) SetWriteDeadline(t time.Time) error { c.fd.SetWriteDeadline(t); return nil }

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

type TCPListener struct {
	fd   poll.FD
	addr *TCPAddr
}

func Listen(network, address string) (Listener, error) {
	if !strings.HasPrefix(network, "tcp") {
		return nil, &OpError{Op: "listen", Net: network, Err: errors.New(refusal.Note("not simulated: network " + network))}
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
		found, err := LookupHost(host)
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
	return &TCPListener{fd: poll.FD{Sysfd: fd}, addr: addr(JoinHostPort(shown, strconv.Itoa(bound)))}, nil
}
func (l *TCPListener) Accept() (Conn, error) {
	var conn int
	var local, peer string
	why := l.fd.Retry(func(fd int) (why string) {
		conn, local, peer, why = accept(fd)
		return why
	})
	if why != "" {
		return nil, &OpError{Op: "accept", Net: "tcp", Addr: l.addr, Err: failure("accept4", why)}
	}
	return &TCPConn{fd: poll.FD{Sysfd: conn}, local: addr(local), remote: addr(peer)}, nil
}
func (l *TCPListener) Close() error {
	if why := l.fd.Close(); why != "" {
		return &OpError{Op: "close", Net: "tcp", Addr: l.addr, Err: failure("close", why)}
	}
	return nil
}
func (l *TCPListener) SetDeadline(t time.Time) error { l.fd.SetReadDeadline(t); return nil }
func (l *TCPListener) Addr() Addr { return l.addr }

type Interface struct {
	Index int
	Name  string
}

func InterfaceAddrs() ([]Addr, error) {
	name, _ := os.Hostname()
	found, _ := LookupHost(name)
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
