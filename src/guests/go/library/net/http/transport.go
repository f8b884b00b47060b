package http

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"internal/refusal"
	"io"
	"net"
	"net/url"
	"strconv"
	"time"
)

type Transport struct {
	Proxy                           func(*Request) (*url.URL, error)
	DialContext                     func(ctx context.Context, network, addr string) (net.Conn, error)
	Dial                            func(network, addr string) (net.Conn, error)
	MaxIdleConns                    int
	MaxIdleConnsPerHost             int
	MaxConnsPerHost                 int
	IdleConnTimeout                 time.Duration
	TLSHandshakeTimeout             time.Duration
	ResponseHeaderTimeout           time.Duration
	ExpectContinueTimeout           time.Duration
	DisableKeepAlives               bool
	DisableCompression              bool
	ForceAttemptHTTP2               bool
	ReadBufferSize, WriteBufferSize int
	MaxResponseHeaderBytes          int64
	idle                            map[string][]*kept
}

const DefaultMaxIdleConnsPerHost = 2

var DefaultTransport RoundTripper = &Transport{
	DialContext:     (&net.Dialer{Timeout: 30 * time.Second, KeepAlive: 30 * time.Second}).DialContext,
	MaxIdleConns:    100,
	IdleConnTimeout: 90 * time.Second,
}

var errHeaderTimeout = &timeoutError{"net/http: timeout awaiting response headers"}
var errReadAfterClose = errors.New("http: read on closed response body")

// kept is a connection that can be used again.
type kept struct {
	c       net.Conn
	r       *bufio.Reader
	address string
	// arrived receives the result of the read that started when the connection became idle. It is nil for a new one.
	arrived chan error
}

func (t *Transport) Clone() *Transport {
	other := *t
	other.idle = nil
	return &other
}

func (t *Transport) CloseIdleConnections() {
	for _, list := range t.idle {
		for _, k := range list {
			k.c.Close()
		}
	}
	t.idle = nil
}

// keep makes a connection idle, until a request takes it, the server closes it or IdleConnTimeout has passed.
func (t *Transport) keep(k *kept) {
	limit := t.MaxIdleConnsPerHost
	if limit == 0 {
		limit = DefaultMaxIdleConnsPerHost
	}
	if t.DisableKeepAlives || len(t.idle[k.address]) >= limit {
		k.c.Close()
		return
	}
	if t.idle == nil {
		t.idle = map[string][]*kept{}
	}
	t.idle[k.address] = append(t.idle[k.address], k)
	k.arrived = make(chan error, 1)
	k.c.SetReadDeadline(after(t.IdleConnTimeout))
	go func() {
		_, err := k.r.Peek(1)
		list := t.idle[k.address]
		for i, each := range list {
			if each == k {
				t.idle[k.address] = append(list[:i], list[i+1:]...)
				k.c.Close()
				break
			}
		}
		k.arrived <- err
	}()
}

func (t *Transport) dial(ctx context.Context, address string) (net.Conn, error) {
	if t.DialContext != nil {
		return t.DialContext(ctx, "tcp", address)
	}
	if t.Dial != nil {
		return t.Dial("tcp", address)
	}
	return net.Dial("tcp", address)
}

func (t *Transport) connect(ctx context.Context, address string) (*kept, error) {
	if list := t.idle[address]; len(list) > 0 {
		k := list[len(list)-1]
		t.idle[address] = list[:len(list)-1]
		k.c.SetReadDeadline(time.Time{})
		return k, nil
	}
	// The attempt outlives a request that gives up, and a later request can use its connection.
	k := &kept{address: address}
	dialed := make(chan error)
	go func() {
		var err error
		if k.c, err = t.dial(context.WithoutCancel(ctx), address); err == nil {
			k.r = bufio.NewReader(k.c)
		}
		select {
		case dialed <- err:
		case <-ctx.Done():
			if err == nil {
				t.keep(k)
			}
		}
	}()
	select {
	case err := <-dialed:
		return k, err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

func (t *Transport) RoundTrip(r *Request) (*Response, error) {
	if r.URL == nil || r.URL.Host == "" {
		return nil, errors.New("http: no Host in request URL")
	}
	if r.URL.Scheme == "https" {
		return nil, errors.New(refusal.Note("not simulated: TLS in Go programs"))
	}
	if r.URL.Scheme != "http" {
		return nil, errors.New("unsupported protocol scheme \"" + r.URL.Scheme + "\"")
	}
	address := r.URL.Host
	if r.URL.Port() == "" {
		address = net.JoinHostPort(r.URL.Hostname(), "80")
	}
	for ctx := r.Context(); ; {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		k, err := t.connect(ctx, address)
		if err != nil {
			return nil, err
		}
		resp, wasStale, err := t.exchange(r, k)
		if !wasStale || !r.isReplayable() {
			return resp, err
		}
		if r.GetBody != nil {
			r = r.WithContext(ctx)
			if r.Body, err = r.GetBody(); err != nil {
				return nil, err
			}
		}
	}
}

func (r *Request) isReplayable() bool {
	if r.Body != nil && r.Body != NoBody && r.GetBody == nil {
		return false
	}
	switch r.Method {
	case "", "GET", "HEAD", "OPTIONS", "TRACE":
		return true
	}
	return r.Header["Idempotency-Key"] != nil || r.Header["X-Idempotency-Key"] != nil
}

// exchange sends one request. A connection was stale if it had been kept, and failed before the response began.
func (t *Transport) exchange(r *Request, k *kept) (resp *Response, wasStale bool, err error) {
	ctx := r.Context()
	b := &responseBody{ctx: ctx}
	stop := context.AfterFunc(ctx, func() { k.c.Close() })
	b.release = func(canKeep bool) {
		b.release = func(bool) {}
		if stop() && canKeep {
			t.keep(k)
		} else {
			k.c.Close()
		}
	}
	var timer *time.Timer
	if err = t.write(r, k.c); err == nil {
		if t.ResponseHeaderTimeout > 0 {
			timer = time.AfterFunc(t.ResponseHeaderTimeout, func() { k.c.Close() })
		}
		if k.arrived != nil {
			err = <-k.arrived
		} else {
			_, err = k.r.Peek(1)
		}
	}
	if err != nil {
		wasStale = k.arrived != nil
	} else if resp, err = ReadResponse(k.r, r); err != nil {
		err = fmt.Errorf("net/http: HTTP/1.x transport connection broken: %w", err)
	}
	if timer != nil && !timer.Stop() {
		wasStale, err = false, errHeaderTimeout
	}
	if err != nil {
		b.release(false)
		if ctx.Err() != nil {
			return nil, false, context.Cause(ctx)
		}
		return nil, wasStale, err
	}
	canKeep := !resp.Close && !r.Close
	b.body = resp.Body.(*body)
	b.body.onEnd = func(err error) { b.release(canKeep && err == io.EOF) }
	if b.body.over {
		b.release(canKeep)
	}
	resp.Body = b
	return resp, false, nil
}

// responseBody holds its connection until it is read to its end. Closing it earlier closes the connection.
type responseBody struct {
	body    *body
	ctx     context.Context
	release func(canKeep bool)
	closed  bool
}

func (b *responseBody) Read(p []byte) (int, error) {
	if b.closed {
		return 0, errReadAfterClose
	}
	n, err := b.body.Read(p)
	if err != nil && err != io.EOF && b.ctx.Err() != nil {
		err = context.Cause(b.ctx)
	}
	return n, err
}
func (b *responseBody) Close() error {
	b.closed = true
	b.release(false)
	return nil
}

func (t *Transport) write(r *Request, c net.Conn) error {
	w := bufio.NewWriter(c)
	host := r.Host
	if host == "" {
		host = r.URL.Host
	}
	method := r.Method
	if method == "" {
		method = "GET"
	}
	w.WriteString(method + " " + r.URL.RequestURI() + " HTTP/1.1\r\nHost: " + host + "\r\n")
	agent := "Go-http-client/1.1"
	if own, ok := r.Header["User-Agent"]; ok {
		agent = own[0]
	}
	if agent != "" {
		w.WriteString("User-Agent: " + agent + "\r\n")
	}
	if (r.Close || t.DisableKeepAlives) && r.Header.Get("Connection") == "" {
		w.WriteString("Connection: close\r\n")
	}
	chunked := false
	if r.Body != nil && r.ContentLength != 0 {
		if r.ContentLength > 0 {
			w.WriteString("Content-Length: " + strconv.FormatInt(r.ContentLength, 10) + "\r\n")
		} else {
			chunked = true
			w.WriteString("Transfer-Encoding: chunked\r\n")
		}
	} else if method == "POST" || method == "PUT" || method == "PATCH" {
		w.WriteString("Content-Length: 0\r\n")
	}
	r.Header.write(w, map[string]bool{"Host": true, "User-Agent": true, "Content-Length": true, "Transfer-Encoding": true})
	if r.URL.User != nil && r.Header.Get("Authorization") == "" {
		password, _ := r.URL.User.Password()
		other := &Request{Header: Header{}}
		other.SetBasicAuth(r.URL.User.Username(), password)
		other.Header.Write(w)
	}
	if !t.DisableCompression && r.Header.Get("Accept-Encoding") == "" && r.Header.Get("Range") == "" && method != "HEAD" {
		w.WriteString("Accept-Encoding: gzip\r\n")
	}
	w.WriteString("\r\n")
	if r.Body != nil {
		if chunked {
			part := make([]byte, 4096)
			for {
				n, err := r.Body.Read(part)
				if n > 0 {
					w.WriteString(strconv.FormatInt(int64(n), 16) + "\r\n" + string(part[:n]) + "\r\n")
					if failed := w.Flush(); failed != nil {
						r.Body.Close()
						return failed
					}
				}
				if err != nil {
					break
				}
			}
			w.WriteString("0\r\n\r\n")
		} else {
			io.Copy(w, r.Body)
		}
		r.Body.Close()
	}
	return w.Flush()
}
