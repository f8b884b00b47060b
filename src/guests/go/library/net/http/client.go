package http

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/url"
	"strconv"
	"strings"
	"time"
)

type Response struct {
	Status           string
	StatusCode       int
	Proto            string
	ProtoMajor       int
	ProtoMinor       int
	Header           Header
	Body             io.ReadCloser
	ContentLength    int64
	TransferEncoding []string
	Close            bool
	Uncompressed     bool
	Request          *Request
}

func (r *Response) Cookies() []*Cookie {
	var all []*Cookie
	for _, line := range r.Header["Set-Cookie"] {
		all = append(all, readCookie(line))
	}
	return all
}
func (r *Response) Location() (*url.URL, error) {
	if l := r.Header.Get("Location"); l != "" {
		return r.Request.URL.Parse(l)
	}
	return nil, errors.New("http: no Location header in response")
}

type RoundTripper interface {
	RoundTrip(*Request) (*Response, error)
}
type CookieJar interface {
	SetCookies(u *url.URL, cookies []*Cookie)
	Cookies(u *url.URL) []*Cookie
}

type Transport struct {
	Proxy                 func(*Request) (*url.URL, error)
	DialContext           func(ctx context.Context, network, addr string) (net.Conn, error)
	MaxIdleConns          int
	MaxIdleConnsPerHost   int
	MaxConnsPerHost       int
	IdleConnTimeout       time.Duration
	TLSHandshakeTimeout   time.Duration
	ResponseHeaderTimeout time.Duration
	ExpectContinueTimeout time.Duration
	DisableKeepAlives     bool
	DisableCompression    bool
	idle                  map[string][]*kept

	Dial func(network, addr string) (net.Conn, error)
	ForceAttemptHTTP2 bool
	ReadBufferSize, WriteBufferSize int
	MaxResponseHeaderBytes int64
}

// kept is a connection that can be used again.
type kept struct {
	c net.Conn
	r *bufio.Reader
}

var DefaultTransport RoundTripper = &Transport{MaxIdleConns: 100, IdleConnTimeout: 90 * time.Second}

func (t *Transport) CloseIdleConnections() {
	for _, list := range t.idle {
		for _, k := range list {
			k.c.Close()
		}
	}
	t.idle = nil
}

func (t *Transport) connect(r *Request, address string) (*kept, bool, error) {
	if list := t.idle[address]; len(list) > 0 {
		k := list[len(list)-1]
		t.idle[address] = list[:len(list)-1]
		return k, true, nil
	}
	var c net.Conn
	var err error
	if t.DialContext != nil {
		c, err = t.DialContext(r.Context(), "tcp", address)
	} else {
		c, err = net.Dial("tcp", address)
	}
	if err != nil {
		return nil, false, err
	}
	return &kept{c, bufio.NewReader(c)}, false, nil
}

func (t *Transport) RoundTrip(r *Request) (*Response, error) {
	if r.URL == nil || r.URL.Host == "" {
		return nil, errors.New("http: no Host in request URL")
	}
	if r.URL.Scheme == "https" {
		return nil, errors.New("not simulated: TLS in Go programs")
	}
	if r.URL.Scheme != "http" {
		return nil, errors.New("unsupported protocol scheme \"" + r.URL.Scheme + "\"")
	}
	address := r.URL.Host
	if r.URL.Port() == "" {
		address = net.JoinHostPort(r.URL.Hostname(), "80")
	}
	for {
		k, again, err := t.connect(r, address)
		if err != nil {
			return nil, err
		}
		resp, err := t.exchange(r, k, address)
		if err != nil && again && r.Body == nil {
			continue
		}
		return resp, err
	}
}

func (t *Transport) exchange(r *Request, k *kept, address string) (*Response, error) {
	ctx := r.Context()
	over := make(chan struct{})
	finished := false
	end := func() {
		if !finished {
			finished = true
			close(over)
		}
	}
	if ctx.Done() != nil {
		go func() {
			select {
			case <-ctx.Done():
				k.c.Close()
			case <-over:
			}
		}()
	}
	resp, err := t.send(r, k)
	if err != nil {
		end()
		k.c.Close()
		if ctx.Err() != nil {
			err = ctx.Err()
		}
		return nil, err
	}
	b := resp.Body.(*body)
	reusable := !t.DisableKeepAlives && !b.toEnd && !strings.EqualFold(resp.Header.Get("Connection"), "close")
	b.onClose = func() {
		end()
		if !reusable || !b.over || ctx.Err() != nil {
			k.c.Close()
			return
		}
		if t.idle == nil {
			t.idle = map[string][]*kept{}
		}
		t.idle[address] = append(t.idle[address], k)
	}
	return resp, nil
}

func (t *Transport) send(r *Request, k *kept) (*Response, error) {
	w := bufio.NewWriter(k.c)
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
	if err := w.Flush(); err != nil {
		return nil, err
	}
	return ReadResponse(k.r, r)
}

func ReadResponse(r *bufio.Reader, req *Request) (*Response, error) {
	for {
		line, err := r.ReadString('\n')
		if err != nil {
			return nil, err
		}
		proto, status, ok := strings.Cut(strings.TrimRight(line, "\r\n"), " ")
		if !ok || !strings.HasPrefix(proto, "HTTP/") {
			return nil, errors.New("net/http: HTTP/1.x transport connection broken: malformed HTTP response " + strconv.Quote(strings.TrimRight(line, "\r\n")))
		}
		code, _, _ := strings.Cut(status, " ")
		resp := &Response{Status: status, Proto: proto, ProtoMajor: 1, ProtoMinor: 1, Request: req}
		resp.StatusCode, err = strconv.Atoi(code)
		if err != nil {
			return nil, errors.New("malformed HTTP status code " + strconv.Quote(code))
		}
		resp.Header, err = readHeader(r)
		if err != nil {
			return nil, err
		}
		if resp.StatusCode == 100 {
			continue
		}
		none := req != nil && req.Method == "HEAD" || resp.StatusCode == 204 || resp.StatusCode == 304
		resp.Body, resp.ContentLength = bodyOf(resp.Header, r, true, none)
		if strings.EqualFold(resp.Header.Get("Transfer-Encoding"), "chunked") {
			resp.TransferEncoding = []string{"chunked"}
			resp.Header.Del("Transfer-Encoding")
		}
		return resp, nil
	}
}

type Client struct {
	Transport     RoundTripper
	CheckRedirect func(req *Request, via []*Request) error
	Jar           CookieJar
	Timeout       time.Duration
}

var DefaultClient = &Client{}
var ErrUseLastResponse = errors.New("net/http: use last response")

type timeoutError struct{ text string }

func (e *timeoutError) Error() string   { return e.text }
func (e *timeoutError) Timeout() bool   { return true }
func (e *timeoutError) Temporary() bool { return true }
func (e *timeoutError) Is(err error) bool { return err == context.DeadlineExceeded }

type endingBody struct {
	io.ReadCloser
	end func()
}

func (b *endingBody) Close() error { err := b.ReadCloser.Close(); b.end(); return err }

func (c *Client) Do(r *Request) (*Response, error) {
	op := r.Method
	if op == "" {
		op = "GET"
	}
	op = op[:1] + strings.ToLower(op[1:])
	end := func() {}
	timedOut := func() bool { return false }
	if c.Timeout > 0 {
		ctx, cancel := context.WithTimeout(r.Context(), c.Timeout)
		r = r.WithContext(ctx)
		end = cancel
		timedOut = func() bool { return ctx.Err() == context.DeadlineExceeded }
	}
	fail := func(err error) (*Response, error) {
		if timedOut() {
			err = &timeoutError{err.Error() + " (Client.Timeout exceeded while awaiting headers)"}
		}
		end()
		return nil, &url.Error{Op: op, URL: r.URL.Redacted(), Err: err}
	}
	t := c.Transport
	if t == nil {
		t = DefaultTransport
	}
	var via []*Request
	for {
		if r.Header == nil {
			r.Header = Header{}
		}
		if c.Jar != nil {
			for _, cookie := range c.Jar.Cookies(r.URL) {
				r.AddCookie(cookie)
			}
		}
		if err := r.Context().Err(); err != nil {
			return fail(err)
		}
		resp, err := t.RoundTrip(r)
		if err != nil {
			return fail(err)
		}
		if c.Jar != nil {
			c.Jar.SetCookies(r.URL, resp.Cookies())
		}
		next := resp.Header.Get("Location")
		code := resp.StatusCode
		if next == "" || code != 301 && code != 302 && code != 303 && code != 307 && code != 308 {
			resp.Body = &endingBody{resp.Body, end}
			return resp, nil
		}
		u, err := r.URL.Parse(next)
		if err != nil {
			return fail(err)
		}
		via = append(via, r)
		following := r.WithContext(r.Context())
		following.URL, following.Host, following.Response = u, u.Host, resp
		following.Header = r.Header.Clone()
		if code < 307 && r.Method != "HEAD" {
			following.Method, following.Body, following.ContentLength = "GET", nil, 0
		}
		if c.CheckRedirect != nil {
			err = c.CheckRedirect(following, via)
		} else if len(via) >= 10 {
			err = errors.New("stopped after 10 redirects")
		}
		if err == ErrUseLastResponse {
			return resp, nil
		}
		resp.Body.Close()
		r = following
		if err != nil {
			return fail(err)
		}
	}
}
func (c *Client) CloseIdleConnections() {}
func (c *Client) send(method, url, contentType string, body io.Reader) (*Response, error) {
	req, err := NewRequest(method, url, body)
	if err != nil {
		return nil, err
	}
	if contentType != "" {
		req.Header.Set("Content-Type", contentType)
	}
	return c.Do(req)
}
func (c *Client) Get(url string) (*Response, error)  { return c.send("GET", url, "", nil) }
func (c *Client) Head(url string) (*Response, error) { return c.send("HEAD", url, "", nil) }
func (c *Client) Post(url, contentType string, body io.Reader) (*Response, error) {
	return c.send("POST", url, contentType, body)
}
func (c *Client) PostForm(url string, data url.Values) (*Response, error) {
	return c.send("POST", url, "application/x-www-form-urlencoded", strings.NewReader(data.Encode()))
}
func Get(url string) (*Response, error)  { return DefaultClient.Get(url) }
func Head(url string) (*Response, error) { return DefaultClient.Head(url) }
func Post(url, contentType string, body io.Reader) (*Response, error) {
	return DefaultClient.Post(url, contentType, body)
}
func PostForm(url string, data url.Values) (*Response, error) {
	return DefaultClient.PostForm(url, data)
}
