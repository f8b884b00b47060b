package net

import (
	"context"
	"errors"
	"internal/poll"
	"internal/refusal"
	"strconv"
	"strings"
	"time"
)

func nameServer() string
func startResolve(name string) (fd int, why string)
func finishResolve(fd int) (addresses []string, why string)
func startConnect(address string, port int) (fd int, why string)
func finishConnect(fd int, keepAliveSeconds int) (conn int, local string, why string)

// contextError is a context's error in this package's words.
type contextError struct{ err error }

func (e contextError) Error() string {
	if e.Timeout() {
		return "i/o timeout"
	}
	return "operation was canceled"
}
func (e contextError) Timeout() bool     { return e.err == context.DeadlineExceeded }
func (e contextError) Temporary() bool   { return e.Timeout() }
func (e contextError) Is(err error) bool { return err == e.err }

// finish waits for a lookup or a connection attempt. It returns poll.Closed if the context ends first.
func finish(ctx context.Context, fd int, call func(fd int) (why string)) string {
	pending := &poll.FD{Sysfd: fd}
	defer context.AfterFunc(ctx, func() { pending.Close() })()
	if ctx.Err() != nil {
		pending.Close()
	}
	return pending.Finish(call)
}

type Resolver struct{}

var DefaultResolver = &Resolver{}

func (r *Resolver) LookupHost(ctx context.Context, host string) (found []string, err error) {
	if ParseIP(host) != nil {
		return []string{host}, nil
	}
	fd, why := startResolve(host)
	if why == "" {
		why = finish(ctx, fd, func(fd int) (why string) {
			found, why = finishResolve(fd)
			return why
		})
	}
	switch {
	case why == poll.Closed:
		cause := contextError{ctx.Err()}
		return nil, &DNSError{Err: cause.Error(), Name: host, IsTimeout: cause.Timeout(), UnwrapErr: cause}
	case why != "":
		return nil, &DNSError{Err: "server misbehaving", Name: host, Server: nameServer(), IsTemporary: true}
	case len(found) == 0:
		return nil, &DNSError{Err: "no such host", Name: host, Server: nameServer(), IsNotFound: true}
	}
	return found, nil
}
func LookupHost(host string) ([]string, error) {
	return DefaultResolver.LookupHost(context.Background(), host)
}
func LookupIP(host string) ([]IP, error) {
	found, err := LookupHost(host)
	var ips []IP
	for _, each := range found {
		ips = append(ips, ParseIP(each))
	}
	return ips, err
}

type Dialer struct {
	Timeout       time.Duration
	Deadline      time.Time
	KeepAlive     time.Duration
	LocalAddr     Addr
	DualStack     bool
	FallbackDelay time.Duration
}

func Dial(network, address string) (Conn, error) { return DialTimeout(network, address, 0) }
func DialTimeout(network, address string, timeout time.Duration) (Conn, error) {
	return (&Dialer{Timeout: timeout}).Dial(network, address)
}
func (d *Dialer) Dial(network, address string) (Conn, error) {
	return d.DialContext(context.Background(), network, address)
}
func (d *Dialer) DialContext(ctx context.Context, network, address string) (Conn, error) {
	var cancel context.CancelFunc
	if d.Timeout != 0 {
		ctx, cancel = context.WithTimeout(ctx, d.Timeout)
		defer cancel()
	}
	if !d.Deadline.IsZero() {
		ctx, cancel = context.WithDeadline(ctx, d.Deadline)
		defer cancel()
	}
	found, port, err := targets(ctx, network, address)
	if err != nil {
		return nil, &OpError{Op: "dial", Net: network, Err: err}
	}
	var first error
	for i, host := range found {
		remote := addr(JoinHostPort(host, port))
		c, err := d.connect(ctx, remote, len(found)-i)
		if err == nil {
			return c, nil
		}
		if first == nil || ctx.Err() != nil {
			first = &OpError{Op: "dial", Net: network, Addr: remote, Err: err}
		}
		if ctx.Err() != nil {
			break
		}
	}
	return nil, first
}

func targets(ctx context.Context, network, address string) (found []string, port string, err error) {
	if !strings.HasPrefix(network, "tcp") {
		return nil, "", errors.New(refusal.Note("not simulated: network " + network))
	}
	host, port, err := SplitHostPort(address)
	if err != nil {
		return nil, "", err
	}
	n, err := portOf(port)
	if err != nil {
		return nil, "", err
	}
	if host == "" {
		host = "127.0.0.1"
	}
	found, err = DefaultResolver.LookupHost(ctx, host)
	return found, strconv.Itoa(n), err
}

// connect tries one address. Those that remain share the time that is left, but each gets at least 2 s.
func (d *Dialer) connect(ctx context.Context, remote *TCPAddr, remaining int) (Conn, error) {
	if deadline, ok := ctx.Deadline(); ok && remaining > 1 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, max(time.Until(deadline)/time.Duration(remaining), 2*time.Second))
		defer cancel()
	}
	keepAlive := d.KeepAlive
	if keepAlive == 0 {
		keepAlive = 15 * time.Second
	}
	c := &TCPConn{remote: remote}
	local := ""
	fd, why := startConnect(remote.IP.String(), remote.Port)
	if why == "" {
		why = finish(ctx, fd, func(fd int) (why string) {
			c.fd.Sysfd, local, why = finishConnect(fd, int((keepAlive+time.Second-1)/time.Second))
			return why
		})
	}
	if why == poll.Closed {
		return nil, contextError{ctx.Err()}
	}
	if why != "" {
		return nil, failure("connect", why)
	}
	c.local = addr(local)
	return c, nil
}
