package http

import (
	"io"
	"io/fs"
	"mime"
	"net/url"
	"os"
	"path"
	"strings"
	"time"
)

type File interface {
	io.Closer
	io.Reader
	io.Seeker
	Stat() (fs.FileInfo, error)
}
type FileSystem interface {
	Open(name string) (File, error)
}
type Dir string

func (d Dir) Open(name string) (File, error) {
	root := string(d)
	if root == "" {
		root = "."
	}
	f, err := os.Open(path.Join(root, path.Clean("/"+name)))
	if err != nil {
		return nil, err
	}
	return f, nil
}

type ioFS struct{ fsys fs.FS }
type ioFile struct{ fs.File }

func (f ioFile) Seek(offset int64, whence int) (int64, error) { return f.File.(io.Seeker).Seek(offset, whence) }
func (f ioFS) Open(name string) (File, error) {
	if name = strings.TrimPrefix(name, "/"); name == "" {
		name = "."
	}
	file, err := f.fsys.Open(name)
	if err != nil {
		return nil, err
	}
	return ioFile{file}, nil
}

// FS makes files of a program ones of a server.
func FS(fsys fs.FS) FileSystem           { return ioFS{fsys} }
func FileServerFS(root fs.FS) Handler    { return FileServer(FS(root)) }

func serveContent(w ResponseWriter, r *Request, name string, modified time.Time, f io.Reader, size int64) {
	h := w.Header()
	if !modified.IsZero() {
		h.Set("Last-Modified", modified.UTC().Format(TimeFormat))
		if since, err := time.Parse(TimeFormat, r.Header.Get("If-Modified-Since")); err == nil && !modified.Truncate(time.Second).After(since) {
			w.WriteHeader(StatusNotModified)
			return
		}
	}
	first, err := io.ReadAll(io.LimitReader(f, 512))
	if err != nil {
		Error(w, err.Error(), StatusInternalServerError)
		return
	}
	if _, ok := h["Content-Type"]; !ok {
		kind := mime.TypeByExtension(path.Ext(name))
		if kind == "" {
			kind = DetectContentType(first)
		}
		h.Set("Content-Type", kind)
	}
	h.Set("Accept-Ranges", "bytes")
	h.Set("Content-Length", itoa(int(size)))
	w.WriteHeader(StatusOK)
	if r.Method != "HEAD" {
		w.Write(first)
		io.CopyN(w, f, size-int64(len(first)))
	}
}
func ServeContent(w ResponseWriter, req *Request, name string, modtime time.Time, content io.ReadSeeker) {
	size, _ := content.Seek(0, io.SeekEnd)
	content.Seek(0, io.SeekStart)
	serveContent(w, req, name, modtime, content, size)
}

func itoa(n int) string {
	text := ""
	for ; n > 0 || text == ""; n /= 10 {
		text = string(rune('0'+n%10)) + text
	}
	return text
}

func serveFile(w ResponseWriter, r *Request, root FileSystem, name string, redirects bool) {
	if redirects && strings.HasSuffix(r.URL.Path, "/index.html") {
		w.Header().Set("Location", "./")
		w.WriteHeader(StatusMovedPermanently)
		return
	}
	f, err := root.Open(name)
	if err != nil {
		if os.IsPermission(err) {
			Error(w, "403 Forbidden", StatusForbidden)
		} else {
			Error(w, "404 page not found", StatusNotFound)
		}
		return
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		Error(w, "500 Internal Server Error", StatusInternalServerError)
		return
	}
	if !info.IsDir() {
		serveContent(w, r, info.Name(), info.ModTime(), f, info.Size())
		return
	}
	if redirects && !strings.HasSuffix(r.URL.Path, "/") {
		w.Header().Set("Location", path.Base(r.URL.Path)+"/")
		w.WriteHeader(StatusMovedPermanently)
		return
	}
	if index, err := root.Open(strings.TrimSuffix(name, "/") + "/index.html"); err == nil {
		defer index.Close()
		info, _ := index.Stat()
		serveContent(w, r, "index.html", info.ModTime(), index, info.Size())
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	text := "<!doctype html>\n<meta name=\"viewport\" content=\"width=device-width\">\n<pre>\n"
	var entries []os.DirEntry
	if d, ok := f.(*os.File); ok {
		entries, _ = os.ReadDir(d.Name())
	} else if d, ok := f.(ioFile); ok {
		if own, ok := d.File.(fs.ReadDirFile); ok {
			entries, _ = own.ReadDir(-1)
		}
	}
	{
		for _, e := range entries {
			name := e.Name()
			if e.IsDir() {
				name += "/"
			}
			u := url.URL{Path: name}
			text += "<a href=\"" + u.String() + "\">" + strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;").Replace(name) + "</a>\n"
		}
	}
	io.WriteString(w, text+"</pre>\n")
}

type fileHandler struct{ root FileSystem }

func FileServer(root FileSystem) Handler { return &fileHandler{root} }
func (f *fileHandler) ServeHTTP(w ResponseWriter, r *Request) {
	name := r.URL.Path
	if !strings.HasPrefix(name, "/") {
		name = "/" + name
		r.URL.Path = name
	}
	serveFile(w, r, f.root, path.Clean(name), true)
}
func ServeFile(w ResponseWriter, r *Request, name string) {
	if strings.Contains(r.URL.Path, "..") {
		Error(w, "invalid URL path", StatusBadRequest)
		return
	}
	dir, file := path.Split(name)
	serveFile(w, r, Dir(dir), file, false)
}
