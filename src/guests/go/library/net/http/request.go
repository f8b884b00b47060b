package http

import (
	"bufio"
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"internal/refusal"
	"io"
	"net/url"
	"strings"
)

type Request struct {
	Method           string
	URL              *url.URL
	Proto            string
	ProtoMajor       int
	ProtoMinor       int
	Header           Header
	Body             io.ReadCloser
	GetBody          func() (io.ReadCloser, error)
	ContentLength    int64
	TransferEncoding []string
	Close            bool
	Host             string
	Form             url.Values
	PostForm         url.Values
	RemoteAddr       string
	RequestURI       string
	Pattern          string
	Response         *Response
	ctx              context.Context
	values           map[string]string
}

func NewRequest(method, url string, body io.Reader) (*Request, error) {
	return NewRequestWithContext(context.Background(), method, url, body)
}
func NewRequestWithContext(ctx context.Context, method, target string, body io.Reader) (*Request, error) {
	if method == "" {
		method = "GET"
	}
	if strings.ContainsAny(method, " \t\r\n") {
		return nil, fmt.Errorf("net/http: invalid method %q", method)
	}
	if ctx == nil {
		return nil, errors.New("net/http: nil Context")
	}
	u, err := url.Parse(target)
	if err != nil {
		return nil, err
	}
	r := &Request{ctx: ctx, Method: method, URL: u, Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1, Header: Header{}, Host: u.Host}
	if body == nil {
		return r, nil
	}
	if rc, ok := body.(io.ReadCloser); ok {
		r.Body = rc
	} else {
		r.Body = io.NopCloser(body)
	}
	r.ContentLength = -1
	if r.GetBody = rewinder(body); r.GetBody != nil {
		r.ContentLength = int64(body.(interface{ Len() int }).Len())
	}
	return r, nil
}

// rewinder returns a request's GetBody, which a retry needs.
func rewinder(body io.Reader) func() (io.ReadCloser, error) {
	switch v := body.(type) {
	case *bytes.Buffer:
		return rewinder(strings.NewReader(v.String()))
	case *bytes.Reader:
		return rewinder(v.Reader)
	case *strings.Reader:
		start := *v
		return func() (io.ReadCloser, error) { r := start; return io.NopCloser(&r), nil }
	}
	return nil
}

func (r *Request) Context() context.Context {
	if r.ctx != nil {
		return r.ctx
	}
	return context.Background()
}
func (r *Request) WithContext(ctx context.Context) *Request {
	r2 := *r
	r2.ctx = ctx
	return &r2
}
func (r *Request) Clone(ctx context.Context) *Request {
	r2 := r.WithContext(ctx)
	r2.Header = r.Header.Clone()
	u := *r.URL
	r2.URL = &u
	return r2
}
func (r *Request) UserAgent() string { return r.Header.Get("User-Agent") }
func (r *Request) Referer() string   { return r.Header.Get("Referer") }
func (r *Request) ProtoAtLeast(major, minor int) bool {
	return r.ProtoMajor > major || r.ProtoMajor == major && r.ProtoMinor >= minor
}
func (r *Request) PathValue(name string) string { return r.values[name] }
func (r *Request) SetPathValue(name, value string) {
	if r.values == nil {
		r.values = map[string]string{}
	}
	r.values[name] = value
}

func (r *Request) Cookies() []*Cookie {
	var all []*Cookie
	for _, line := range r.Header["Cookie"] {
		for _, part := range strings.Split(line, ";") {
			if part = strings.TrimSpace(part); part != "" {
				all = append(all, readCookie(part))
			}
		}
	}
	return all
}
func (r *Request) Cookie(name string) (*Cookie, error) {
	for _, c := range r.Cookies() {
		if c.Name == name {
			return c, nil
		}
	}
	return nil, ErrNoCookie
}
func (r *Request) AddCookie(c *Cookie) {
	s := c.Name + "=" + c.Value
	if before := r.Header.Get("Cookie"); before != "" {
		s = before + "; " + s
	}
	r.Header.Set("Cookie", s)
}
func (r *Request) BasicAuth() (username, password string, ok bool) {
	kind, text, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(kind, "Basic") {
		return
	}
	b, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return
	}
	return strings.Cut(string(b), ":")
}
func (r *Request) SetBasicAuth(username, password string) {
	r.Header.Set("Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(username+":"+password)))
}

func (r *Request) ParseForm() error {
	if r.Form != nil {
		return nil
	}
	var err error
	r.PostForm = url.Values{}
	if r.Method == "POST" || r.Method == "PUT" || r.Method == "PATCH" {
		if r.Body == nil {
			err = errors.New("missing form body")
		} else if kind, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";"); strings.TrimSpace(kind) == "application/x-www-form-urlencoded" {
			b, readErr := io.ReadAll(io.LimitReader(r.Body, 10<<20))
			err = readErr
			if err == nil {
				r.PostForm, err = url.ParseQuery(string(b))
			}
		}
	}
	r.Form = url.Values{}
	for k, v := range r.PostForm {
		r.Form[k] = append(r.Form[k], v...)
	}
	if r.URL != nil {
		query, queryErr := url.ParseQuery(r.URL.RawQuery)
		for k, v := range query {
			r.Form[k] = append(r.Form[k], v...)
		}
		if err == nil {
			err = queryErr
		}
	}
	return err
}
func (r *Request) ParseMultipartForm(maxMemory int64) error {
	return errors.New(refusal.Note("not simulated: multipart forms"))
}
func (r *Request) FormValue(key string) string     { r.ParseForm(); return r.Form.Get(key) }
func (r *Request) PostFormValue(key string) string { r.ParseForm(); return r.PostForm.Get(key) }

func readRequest(r *bufio.Reader) (*Request, error) {
	line, err := r.ReadString('\n')
	for err == nil && strings.TrimSpace(line) == "" {
		line, err = r.ReadString('\n')
	}
	if err != nil {
		return nil, err
	}
	parts := strings.Split(strings.TrimRight(line, "\r\n"), " ")
	if len(parts) != 3 || !strings.HasPrefix(parts[2], "HTTP/") {
		return nil, fmt.Errorf("malformed HTTP request %q", strings.TrimRight(line, "\r\n"))
	}
	req := &Request{Method: parts[0], RequestURI: parts[1], Proto: parts[2], ProtoMajor: 1, ProtoMinor: 1}
	if parts[2] == "HTTP/1.0" {
		req.ProtoMinor = 0
	}
	req.URL, err = url.ParseRequestURI(parts[1])
	if err != nil && parts[1] != "*" {
		return nil, err
	}
	req.Header, err = readHeader(r)
	if err != nil {
		return nil, err
	}
	req.Host = req.Header.Get("Host")
	if req.URL.Host != "" {
		req.Host = req.URL.Host
	}
	req.Header.Del("Host")
	req.Body, req.ContentLength = bodyOf(req.Header, r, false, false)
	if req.ContentLength < 0 {
		req.TransferEncoding = []string{"chunked"}
		req.Header.Del("Transfer-Encoding")
	}
	return req, nil
}
func ReadRequest(b *bufio.Reader) (*Request, error) { return readRequest(b) }
