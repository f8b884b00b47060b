// Correct: Raft, with elections, for three replicas. Reads go through the log too, and followers forward to the leader.
package main

import (
	"bytes"
	"encoding/json"
	"io"
	"math/rand"
	"net/http"
	"os"
	"path"
	"sync"
	"time"
)

const (
	file      = "/data/raft.json"
	heartbeat = 300 * time.Millisecond
	election  = 700 * time.Millisecond
)

// An Entry without a key changes nothing.
type Entry struct {
	Term       int
	Key, Value string
}

// Message is a request for a vote, a request to append entries, or the answer to either.
type Message struct {
	Term    int
	From    string
	Index   int // With LogTerm: a candidate's last entry, or the entry before Entries.
	LogTerm int
	Entries []Entry
	Ok      bool
}

var (
	lock  sync.Mutex
	state = struct {
		Term     int
		VotedFor string
		Log      []Entry
	}{Log: []Entry{{}}}
	leader    string
	committed int // Only the leader answers clients, so only it needs this.
	deadline  time.Time
	waiting   = map[int]chan bool{}
	wake      = map[string]chan bool{}

	me     = os.Getenv("NODE")
	peers  []string
	client = &http.Client{Timeout: 500 * time.Millisecond}
	proxy  = &http.Client{Timeout: 3 * time.Second}
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func save() {
	data, _ := json.Marshal(state)
	out, err := os.Create(file + ".new")
	check(err)
	_, err = out.Write(data)
	check(err)
	check(out.Sync())
	check(out.Close())
	check(os.Rename(file+".new", file))
}

func last() int { return len(state.Log) - 1 }

func postponeElection() {
	deadline = time.Now().Add(election + time.Duration(rand.Int63n(int64(election))))
}

// enterTerm makes this replica a follower if the term is new. Its clients get no answer.
func enterTerm(term int) {
	if term <= state.Term {
		return
	}
	if leader == me {
		postponeElection()
	}
	state.Term, state.VotedFor, leader = term, "", ""
	save()
	for _, done := range waiting {
		done <- false
	}
	waiting = map[int]chan bool{}
}

// call releases the lock while it waits. It fails if the term has ended meanwhile.
func call(peer, kind string, request Message) (answer Message, ok bool) {
	data, _ := json.Marshal(request)
	lock.Unlock()
	response, err := client.Post("http://"+peer+":8000/"+kind, "application/json", bytes.NewReader(data))
	if err == nil {
		data, err = io.ReadAll(response.Body)
		response.Body.Close()
	}
	lock.Lock()
	if err != nil || json.Unmarshal(data, &answer) != nil {
		return answer, false
	}
	enterTerm(answer.Term)
	return answer, state.Term == request.Term
}

func campaign() {
	enterTerm(state.Term + 1)
	state.VotedFor = me
	save()
	postponeElection()
	request := Message{Term: state.Term, From: me, Index: last(), LogTerm: state.Log[last()].Term}
	for _, peer := range peers {
		go func(peer string) {
			lock.Lock()
			defer lock.Unlock()
			// One more vote is a majority.
			if answer, ok := call(peer, "vote", request); ok && answer.Ok && leader == "" {
				leader = me
				for _, peer := range peers {
					go replicate(peer, state.Term)
				}
				propose(Entry{})
			}
		}(peer)
	}
}

func replicate(peer string, term int) {
	lock.Lock()
	defer lock.Unlock()
	for next := last(); state.Term == term; {
		end := last()
		answer, ok := call(peer, "append", Message{term, me, next - 1, state.Log[next-1].Term, state.Log[next:], false})
		if ok && !answer.Ok {
			next = max(1, min(next-1, answer.Index+1))
			continue
		}
		if ok {
			// The log ends with an entry of this term, which a majority now has.
			for next = end + 1; committed < end; committed++ {
				if done := waiting[committed+1]; done != nil {
					done <- true
					delete(waiting, committed+1)
				}
			}
		}
		lock.Unlock()
		select {
		case <-wake[peer]:
		case <-time.After(heartbeat):
		}
		lock.Lock()
	}
}

func propose(entry Entry) chan bool {
	entry.Term = state.Term
	state.Log = append(state.Log, entry)
	save()
	waiting[last()] = make(chan bool, 1)
	for _, peer := range peers {
		select {
		case wake[peer] <- true:
		default:
		}
	}
	return waiting[last()]
}

func vote(m Message) bool {
	lastTerm := state.Log[last()].Term
	isBehind := m.LogTerm < lastTerm || m.LogTerm == lastTerm && m.Index < last()
	if isBehind || state.VotedFor != "" && state.VotedFor != m.From {
		return false
	}
	state.VotedFor = m.From
	save()
	postponeElection()
	return true
}

func appendEntries(m Message) bool {
	leader = m.From
	postponeElection()
	if m.Index > last() || state.Log[m.Index].Term != m.LogTerm {
		return false
	}
	for i, entry := range m.Entries {
		// A late request must not remove the entries that came after it.
		if at := m.Index + 1 + i; at > last() || state.Log[at].Term != entry.Term {
			state.Log = append(state.Log[:at], m.Entries[i:]...)
			save()
			break
		}
	}
	return true
}

func servePeer(accept func(Message) bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var m Message
		if json.NewDecoder(r.Body).Decode(&m) != nil {
			w.WriteHeader(400)
			return
		}
		lock.Lock()
		enterTerm(m.Term)
		ok := m.Term == state.Term && accept(m)
		answer := Message{Term: state.Term, Index: last(), Ok: ok}
		lock.Unlock()
		json.NewEncoder(w).Encode(answer)
	}
}

// forward passes a request on once, and never repeats it, since it may have taken effect.
func forward(node, method, key, body string) (int, string) {
	request, _ := http.NewRequest(method, "http://"+node+":8000/forwarded/"+key, bytes.NewReader([]byte(body)))
	response, err := proxy.Do(request)
	if err != nil {
		return 503, ""
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return 503, ""
	}
	return response.StatusCode, string(data)
}

func execute(method, key, body string, mayForward bool) (int, string) {
	lock.Lock()
	if node := leader; node != me {
		lock.Unlock()
		if node == "" || !mayForward {
			return 503, ""
		}
		return forward(node, method, key, body)
	}
	entry := Entry{}
	if method == "PUT" {
		entry = Entry{Key: key, Value: body}
	}
	done := propose(entry)
	status, value := 404, ""
	for _, each := range state.Log {
		if each.Key == key {
			status, value = 200, each.Value
		}
	}
	lock.Unlock()
	select {
	case ok := <-done:
		if ok {
			return status, value
		}
	case <-time.After(2 * time.Second):
	}
	return 503, ""
}

func serveClient(mayForward bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		status, text := 400, ""
		if body, err := io.ReadAll(r.Body); err == nil {
			status, text = execute(r.Method, path.Base(r.URL.Path), string(body), mayForward)
		}
		w.WriteHeader(status)
		io.WriteString(w, text)
	}
}

func main() {
	for _, node := range []string{"node1", "node2", "node3"} {
		if node != me {
			peers = append(peers, node)
			wake[node] = make(chan bool, 1)
		}
	}
	if data, err := os.ReadFile(file); err == nil {
		check(json.Unmarshal(data, &state))
	}
	postponeElection()
	http.HandleFunc("/vote", servePeer(vote))
	http.HandleFunc("/append", servePeer(appendEntries))
	http.HandleFunc("/kv/", serveClient(true))
	http.HandleFunc("/forwarded/", serveClient(false))
	go func() { check(http.ListenAndServe(":8000", nil)) }()
	for {
		lock.Lock()
		if leader == me {
			postponeElection()
		} else if !time.Now().Before(deadline) {
			campaign()
		}
		pause := time.Until(deadline)
		lock.Unlock()
		time.Sleep(pause)
	}
}
