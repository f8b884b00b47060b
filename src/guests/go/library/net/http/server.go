package http

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"internal/refusal"
	"io"
	"log"
	"net"
	"runtime"
	"strconv"
	"strings"
	"time"
)

type Handler interface {
	ServeHTTP(ResponseWriter, *Request)
}
type HandlerFunc func(ResponseWriter, *Request)

func (f HandlerFunc) ServeHTTP(w ResponseWriter, r *Request) { f(w, r) }

type ResponseWriter interface {
	Header() Header
	Write([]byte) (int, error)
	WriteHeader(statusCode int)
}
type Flusher interface{ Flush() }
type Hijacker interface {
	Hijack() (net.Conn, *bufio.ReadWriter, error)
}

var (
	ErrServerClosed     = errors.New("http: Server closed")
	ErrHandlerTimeout   = errors.New("http: Handler timeout")
	ErrAbortHandler     = errors.New("net/http: abort Handler")
	ErrContentLength    = errors.New("http: wrote more than the declared Content-Length")
	ErrBodyNotAllowed   = errors.New("http: request method or response status code does not allow body")
	ErrNotSupported     = &ProtocolError{"feature not supported"}
	ServerContextKey    = &contextKey{"http-server"}
	LocalAddrContextKey = &contextKey{"local-addr"}
)

type contextKey struct{ name string }

func (k *contextKey) String() string { return "net/http context value " + k.name }

type ConnState int

type Server struct {
	Addr              string
	Handler           Handler
	ReadTimeout       time.Duration
	ReadHeaderTimeout time.Duration
	WriteTimeout      time.Duration
	IdleTimeout       time.Duration
	MaxHeaderBytes    int
	ErrorLog          *log.Logger
	BaseContext       func(net.Listener) context.Context
	ConnContext       func(ctx context.Context, c net.Conn) context.Context
	listeners         []net.Listener
	conns             map[*conn]bool
	closing           bool
	noKeepAlives      bool
	onShutdown        []func()
}

type conn struct {
	server *Server
	rwc    net.Conn
	br     *bufio.Reader
	cancel context.CancelFunc
	// idleAt is when Shutdown may close the connection. It is zero during a request.
	idleAt time.Time
	// next receives the result of waiting for the next request, once that has started.
	next chan error
}

// newConnGrace is the time that Shutdown gives a new connection to send its request.
const newConnGrace = 5 * time.Second

// response waits with its head until there is more than fits into one piece, or the handler is done.
type response struct {
	req     *Request
	body    *body
	w       *bufio.Writer
	header  Header
	status  int
	early   string
	sent    bool
	chunked bool
	written int64
	close   bool
	taken   bool
	c       *conn
}

const holdBytes = 2048

func (w *response) Header() Header { return w.header }
func (w *response) WriteHeader(code int) {
	if code < 100 || code > 999 {
		panic(fmt.Sprintf("invalid WriteHeader code %v", code))
	}
	if w.taken {
		return
	}
	if w.status != 0 {
		_, file, line, _ := runtime.Caller(1)
		w.c.server.logf("http: superfluous response.WriteHeader call from %s (%s:%d)", runtime.CallerName(1), file[strings.LastIndex(file, "/")+1:], line)
		return
	}
	w.status = code
	w.header = w.header.Clone()
}
func (w *response) hasBody() bool {
	return w.status >= 200 && w.status != 204 && w.status != 304
}
func (w *response) Write(b []byte) (int, error)       { return w.WriteString(string(b)) }
func (w *response) WriteString(s string) (int, error) {
	if w.status == 0 {
		w.WriteHeader(StatusOK)
	}
	if s == "" {
		return 0, nil
	}
	if !w.hasBody() {
		return 0, ErrBodyNotAllowed
	}
	w.written += int64(len(s))
	if length := w.header.Get("Content-Length"); length != "" {
		if n, err := strconv.ParseInt(length, 10, 64); err == nil && w.written > n {
			return 0, ErrContentLength
		}
	}
	if w.req.Method == "HEAD" {
		w.early = s
		return len(s), nil
	}
	whole := len(s)
	if !w.sent {
		w.early += s
		if len(w.early) > holdBytes {
			w.send(false)
		}
		s = ""
	}
	if err := w.piece(s); err != nil {
		w.c.cancel()
		return 0, err
	}
	return whole, nil
}

// piece returns the error of this write or an earlier one.
func (w *response) piece(s string) error {
	if w.chunked && s != "" {
		s = strconv.FormatInt(int64(len(s)), 16) + "\r\n" + s + "\r\n"
	}
	_, err := w.w.WriteString(s)
	return err
}

// send writes the head and what was held back.
func (w *response) send(isAll bool) {
	w.sent = true
	h := w.header
	extra := ""
	if h.Get("Date") == "" {
		extra += "Date: " + time.Now().UTC().Format(TimeFormat) + "\r\n"
	}
	_, hasType := h["Content-Type"]
	length := h.Get("Content-Length")
	if w.hasBody() && length == "" {
		if isAll && (w.req.Method != "HEAD" || w.written > 0) {
			extra += "Content-Length: " + strconv.FormatInt(w.written, 10) + "\r\n"
		} else if w.req.ProtoAtLeast(1, 1) && w.req.Method != "HEAD" {
			w.chunked = true
		} else if w.req.Method != "HEAD" {
			w.close = true
		}
	}
	if w.hasBody() && !hasType && w.early != "" {
		extra += "Content-Type: " + DetectContentType([]byte(w.early)) + "\r\n"
	}
	if !w.c.server.keepsAlive() || strings.EqualFold(h.Get("Connection"), "close") || strings.EqualFold(w.req.Header.Get("Connection"), "close") {
		w.close = true
	}
	if w.close && w.req.ProtoAtLeast(1, 1) {
		extra += "Connection: close\r\n"
	}
	if !w.req.ProtoAtLeast(1, 1) {
		if strings.EqualFold(w.req.Header.Get("Connection"), "keep-alive") && !w.close {
			extra += "Connection: keep-alive\r\n"
		} else {
			w.close = true
		}
	}
	if w.chunked {
		extra += "Transfer-Encoding: chunked\r\n"
	}
	proto := "HTTP/1.1 "
	if !w.req.ProtoAtLeast(1, 1) {
		proto = "HTTP/1.0 "
	}
	w.w.WriteString(proto + statusLine(w.status) + "\r\n")
	h.write(w.w, map[string]bool{"Connection": true})
	w.w.WriteString(extra + "\r\n")
	if w.req.Method != "HEAD" {
		w.piece(w.early)
	}
	w.early = ""
}
func (w *response) Flush() { w.FlushError() }
func (w *response) FlushError() error {
	if w.status == 0 {
		w.WriteHeader(StatusOK)
	}
	if !w.sent {
		w.send(false)
	}
	err := w.w.Flush()
	if err != nil {
		w.c.cancel()
	}
	return err
}
func (w *response) finish() error {
	if w.status == 0 {
		w.WriteHeader(StatusOK)
	}
	if !w.sent {
		w.send(true)
	}
	if w.chunked {
		w.w.WriteString("0\r\n\r\n")
	}
	return w.w.Flush()
}
func (w *response) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	w.taken = true
	c := w.c
	delete(c.server.conns, c)
	w.body.onEnd = nil
	if c.next != nil {
		c.rwc.SetReadDeadline(time.Now())
		<-c.next
	}
	c.rwc.SetDeadline(time.Time{})
	return c.rwc, bufio.NewReadWriter(c.br, w.w), nil
}

// ResponseController changes the deadlines of one request.
type ResponseController struct{ w ResponseWriter }

func NewResponseController(w ResponseWriter) *ResponseController { return &ResponseController{w} }
func (rc *ResponseController) with(f func(w *response) error) error {
	for w := rc.w; ; {
		switch own := w.(type) {
		case *response:
			return f(own)
		case interface{ Unwrap() ResponseWriter }:
			w = own.Unwrap()
		default:
			return ErrNotSupported
		}
	}
}
func (rc *ResponseController) Flush() error {
	return rc.with(func(w *response) error { return w.FlushError() })
}
func (rc *ResponseController) SetReadDeadline(t time.Time) error {
	return rc.with(func(w *response) error { return w.c.rwc.SetReadDeadline(t) })
}
func (rc *ResponseController) SetWriteDeadline(t time.Time) error {
	return rc.with(func(w *response) error { return w.c.rwc.SetWriteDeadline(t) })
}

func (srv *Server) logf(format string, a ...any) {
	if srv.ErrorLog != nil {
		srv.ErrorLog.Printf(format, a...)
	} else {
		log.Printf(format, a...)
	}
}

// handle answers whether the handler came to its end.
func (c *conn) handle(h Handler, w *response, r *Request) (ok bool) {
	defer func() {
		if err := recover(); err != nil {
			if err != ErrAbortHandler {
				c.server.logf("http: panic serving %v: %v\n%s", c.rwc.RemoteAddr(), err, runtime.Trace())
			}
			ok = false
		}
	}()
	h.ServeHTTP(w, r)
	return true
}

// after returns the deadline of the first timeout that is set. A negative one means none.
func after(timeouts ...time.Duration) time.Time {
	for _, d := range timeouts {
		if d > 0 {
			return time.Now().Add(d)
		} else if d < 0 {
			break
		}
	}
	return time.Time{}
}

// watch waits for the next request while the handler still runs, and so notices a client that leaves.
func (c *conn) watch(w *response) {
	next := make(chan error, 1)
	c.next = next
	c.rwc.SetReadDeadline(time.Time{})
	go func() {
		_, err := c.br.Peek(1)
		if err != nil && !w.taken {
			c.cancel()
		}
		next <- err
	}()
}

// readRequest returns nil if the connection has to be closed.
func (c *conn) readRequest() *Request {
	srv := c.server
	whole := after(srv.ReadTimeout)
	c.rwc.SetReadDeadline(after(srv.ReadHeaderTimeout, srv.ReadTimeout))
	req, err := readRequest(c.br)
	if _, isNetwork := err.(*net.OpError); isNetwork || err == io.EOF || srv.closing {
		return nil
	}
	c.idleAt = time.Time{}
	c.rwc.SetReadDeadline(whole)
	c.rwc.SetWriteDeadline(after(srv.WriteTimeout))
	const bad = "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request"
	if err != nil {
		io.WriteString(c.rwc, bad)
		return nil
	}
	if req.ProtoAtLeast(1, 1) && req.Host == "" {
		io.WriteString(c.rwc, bad+": missing required Host header")
		return nil
	}
	if strings.EqualFold(req.Header.Get("Expect"), "100-continue") {
		io.WriteString(c.rwc, "HTTP/1.1 100 Continue\r\n\r\n")
	}
	req.RemoteAddr = c.rwc.RemoteAddr().String()
	return req
}

func (c *conn) serve(base context.Context) {
	srv := c.server
	var w *response
	ctx, cancel := context.WithCancel(context.WithValue(base, ServerContextKey, srv))
	defer func() {
		cancel()
		if w == nil || !w.taken {
			c.rwc.Close()
		}
		delete(srv.conns, c)
	}()
	c.br, c.cancel = bufio.NewReader(c.rwc), cancel
	bw := bufio.NewWriter(c.rwc)
	h := srv.Handler
	if h == nil {
		h = DefaultServeMux
	}
	for req := c.readRequest(); req != nil; req = c.readRequest() {
		one, done := context.WithCancel(ctx)
		req.ctx, c.next = one, nil
		w = &response{req: req, body: req.Body.(*body), w: bw, header: Header{}, c: c}
		if w.body.over {
			c.watch(w)
		} else {
			w.body.onEnd = func(err error) {
				if err == io.EOF {
					c.watch(w)
				} else {
					cancel()
				}
			}
		}
		ok := c.handle(h, w, req)
		done()
		if w.taken || !ok || w.finish() != nil {
			return
		}
		w.body.Close()
		if w.close || c.next == nil || !srv.keepsAlive() {
			return
		}
		c.idleAt = time.Now()
		c.rwc.SetReadDeadline(after(srv.IdleTimeout, srv.ReadTimeout))
		if <-c.next != nil {
			return
		}
	}
}

func (srv *Server) ListenAndServe() error {
	if srv.closing {
		return ErrServerClosed
	}
	addr := srv.Addr
	if addr == "" {
		addr = ":http"
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	return srv.Serve(l)
}
func (srv *Server) Serve(l net.Listener) error {
	defer l.Close()
	if srv.closing {
		return ErrServerClosed
	}
	srv.listeners = append(srv.listeners, l)
	if srv.conns == nil {
		srv.conns = map[*conn]bool{}
	}
	base := context.Background()
	if srv.BaseContext != nil {
		base = srv.BaseContext(l)
	}
	for {
		rwc, err := l.Accept()
		if err != nil {
			if srv.closing {
				return ErrServerClosed
			}
			return err
		}
		c := &conn{server: srv, rwc: rwc, idleAt: time.Now().Add(newConnGrace)}
		srv.conns[c] = true
		go c.serve(base)
	}
}
func (srv *Server) ListenAndServeTLS(certFile, keyFile string) error {
	return errors.New(refusal.Note("not simulated: TLS in Go programs"))
}
func (srv *Server) RegisterOnShutdown(f func()) { srv.onShutdown = append(srv.onShutdown, f) }
func (srv *Server) keepsAlive() bool             { return !srv.noKeepAlives && !srv.closing }
func (srv *Server) SetKeepAlivesEnabled(v bool) {
	if srv.noKeepAlives = !v; !v {
		srv.closeIdle()
	}
}
func (srv *Server) closeIdle() {
	now := time.Now()
	for c := range srv.conns {
		if !c.idleAt.IsZero() && !now.Before(c.idleAt) {
			c.rwc.Close()
			delete(srv.conns, c)
		}
	}
}
func (srv *Server) Close() error {
	srv.closing = true
	for _, l := range srv.listeners {
		l.Close()
	}
	for c := range srv.conns {
		c.rwc.Close()
	}
	return nil
}
func (srv *Server) Shutdown(ctx context.Context) error {
	srv.closing = true
	for _, l := range srv.listeners {
		l.Close()
	}
	for _, f := range srv.onShutdown {
		go f()
	}
	for pause := time.Millisecond; ; pause = min(2*pause, 500*time.Millisecond) {
		srv.closeIdle()
		if len(srv.conns) == 0 {
			return nil
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}

func ListenAndServe(addr string, handler Handler) error {
	return (&Server{Addr: addr, Handler: handler}).ListenAndServe()
}
func Serve(l net.Listener, handler Handler) error { return (&Server{Handler: handler}).Serve(l) }
func ListenAndServeTLS(addr, certFile, keyFile string, handler Handler) error {
	return (&Server{Addr: addr, Handler: handler}).ListenAndServeTLS(certFile, keyFile)
}
