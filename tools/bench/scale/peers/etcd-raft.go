// Driver for etcd's Raft that does the same work as RaftGroup in ../../raft-loop.ts.
// Usage: etcd-raft MEMBERS BATCH ENTRIES. Prints entries committed per CPU second.
package main

import (
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"syscall"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

type member struct {
	node              *raft.RawNode
	storage           *raft.MemoryStorage
	applied, snapshot uint64
}

var (
	members []*member
	voters  pb.ConfState
	queue   []pb.Message
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func (m *member) handleReady() {
	ready := m.node.Ready()
	check(m.storage.Append(ready.Entries))
	queue = append(queue, ready.Messages...)
	if count := len(ready.CommittedEntries); count > 0 {
		m.applied = ready.CommittedEntries[count-1].Index
	}
	m.node.Advance(ready)
	if m.applied-m.snapshot >= 10_000 {
		m.snapshot = m.applied
		must(m.storage.CreateSnapshot(m.applied, &voters, nil))
		check(m.storage.Compact(m.applied - 500))
	}
}

// run delivers messages until no member has work left.
func run() {
	for {
		for _, m := range members {
			for m.node.HasReady() {
				m.handleReady()
			}
		}
		if len(queue) == 0 {
			return
		}
		for i := range queue {
			check(members[queue[i].To-1].node.Step(queue[i]))
		}
		queue = queue[:0]
	}
}

func cpuSeconds() float64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}

func main() {
	argument := func(i int) int { return must(strconv.Atoi(os.Args[i])) }
	size, batch, total := argument(1), argument(2), argument(3)
	for id := 1; id <= size; id++ {
		voters.Voters = append(voters.Voters, uint64(id))
	}
	for _, id := range voters.Voters {
		storage := raft.NewMemoryStorage()
		check(storage.ApplySnapshot(pb.Snapshot{Metadata: pb.SnapshotMetadata{ConfState: voters, Index: 1, Term: 1}}))
		node := must(raft.NewRawNode(&raft.Config{
			ID: id, ElectionTick: 10, HeartbeatTick: 1, CheckQuorum: true,
			MaxSizePerMsg: 65_535, MaxInflightMsgs: 256, Storage: storage,
			Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
		}))
		members = append(members, &member{node: node, storage: storage})
	}
	leader := members[0].node
	check(leader.Campaign())
	run()

	payload := make([]byte, 64)
	before := cpuSeconds()
	for done := 0; done < total; done += batch {
		entries := make([]pb.Entry, batch)
		for i := range entries {
			entries[i].Data = payload
		}
		check(leader.Step(pb.Message{Type: pb.MsgProp, From: 1, Entries: entries}))
		run()
	}
	seconds := cpuSeconds() - before
	for _, m := range members {
		if m.applied < uint64(total) {
			log.Fatal("a member did not commit every entry")
		}
	}
	fmt.Println(float64(total) / seconds)
}
