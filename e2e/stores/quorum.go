// Correct: the register of Attiya, Bar-Noy and Dolev. Both phases of a request ask all peers at once.
package main

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path"
	"sync"
	"time"
)

const file = "/data/store.json"

type Entry struct {
	Version int
	Value   string
}

var (
	store  = map[string]Entry{}
	lock   sync.Mutex
	peers  []string
	client = &http.Client{Timeout: 500 * time.Millisecond}
)

func replaces(entry, known Entry) bool {
	return entry.Version > known.Version || entry.Version == known.Version && entry.Value > known.Value
}

// majority offers an entry to every replica, and returns the newer of its own and the first peer's.
func majority(key string, entry Entry) (Entry, bool) {
	own := keep(key, entry)
	answers := make(chan *Entry, len(peers))
	for _, node := range peers {
		go func(node string) {
			if answer, ok := send(node, key, entry); ok {
				answers <- &answer
			} else {
				answers <- nil
			}
		}(node)
	}
	for range peers {
		if answer := <-answers; answer != nil {
			if replaces(*answer, own) {
				return *answer, true
			}
			return own, true
		}
	}
	return own, false
}

func write(key, value string) bool {
	newest, ok := majority(key, Entry{})
	if ok {
		_, ok = majority(key, Entry{newest.Version + 1, value})
	}
	return ok
}

func read(key string) (Entry, bool) {
	newest, ok := majority(key, Entry{})
	if ok {
		_, ok = majority(key, newest)
	}
	return newest, ok
}

func keep(key string, entry Entry) Entry {
	lock.Lock()
	defer lock.Unlock()
	if replaces(entry, store[key]) {
		store[key] = entry
		data, _ := json.Marshal(store)
		out, _ := os.Create(file + ".new")
		out.Write(data)
		out.Sync()
		out.Close()
		os.Rename(file+".new", file)
	}
	return store[key]
}

func send(node, key string, entry Entry) (Entry, bool) {
	data, _ := json.Marshal(entry)
	response, err := client.Post("http://"+node+":8000/copy/"+key, "application/json", bytes.NewReader(data))
	if err != nil {
		return entry, false
	}
	defer response.Body.Close()
	var answer Entry
	err = json.NewDecoder(response.Body).Decode(&answer)
	return answer, err == nil
}

func handle(w http.ResponseWriter, r *http.Request) {
	key := path.Base(r.URL.Path)
	body, err := io.ReadAll(r.Body)
	var entry Entry
	switch {
	case err != nil:
		w.WriteHeader(400)
	case r.Method == "POST":
		json.Unmarshal(body, &entry)
		json.NewEncoder(w).Encode(keep(key, entry))
	case r.Method == "PUT":
		if !write(key, string(body)) {
			w.WriteHeader(503)
		}
	default:
		entry, ok := read(key)
		if !ok {
			w.WriteHeader(503)
		} else if entry.Version == 0 {
			w.WriteHeader(404)
		} else {
			io.WriteString(w, entry.Value)
		}
	}
}

func main() {
	for _, node := range []string{"node1", "node2", "node3"} {
		if node != os.Getenv("NODE") {
			peers = append(peers, node)
		}
	}
	if data, err := os.ReadFile(file); err == nil {
		json.Unmarshal(data, &store)
	}
	http.ListenAndServe(":8000", http.HandlerFunc(handle))
}
