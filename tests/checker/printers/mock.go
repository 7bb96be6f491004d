// Uses examples/state_printer.go as a Raft of the lab does. tests/checker/slow/state-printers.test.js names a scene.
package main

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"math"
	"os"
	"strings"
	"sync"
)

type Role uint8

const (
	Leader Role = iota
	Follower
	Candidate
)

type Entry struct {
	Term    int
	Command any
}

// Raft has no method killed, as in the lab of 2026.
type Raft struct {
	mu                                                    stateLock
	currentTerm                                           uint64
	role                                                  Role
	votedFor, commitIndex, lastApplied, lastIncludedIndex int
	log                                                   []Entry
}

func (rf *Raft) start(me int, peers []int) *Raft {
	rf.mu.printStates(rf, func() stateLine {
		log := rf.log[1:] // the entries behind the snapshot, without a placeholder
		return stateLine{
			Node: me, Nodes: len(peers), Term: rf.currentTerm, Vote: rf.votedFor,
			IsLeader: rf.role == Leader, IsCandidate: rf.role == Candidate,
			Commit: rf.commitIndex, Applied: rf.lastApplied, Snapshot: rf.lastIncludedIndex,
			Entries: len(log), Entry: func(i int) (int, any) { return log[i].Term, log[i].Command },
		}
	})
	return rf
}

func (rf *Raft) do(change func()) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	change()
}

// states reads whole states, and changes a node's log in place.
func states() {
	var rafts [3]*Raft
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var state struct {
			Node, Vote, Commit, Snapshot int
			Term                         uint64
			Role                         string
			Log                          [][2]any
			Starts                       bool
		}
		must(input.Decode(&state))
		if state.Starts {
			rafts[state.Node] = &Raft{log: make([]Entry, 1)}
		}
		rf := rafts[state.Node]
		rf.do(func() {
			rf.currentTerm, rf.votedFor, rf.commitIndex = state.Term, state.Vote, state.Commit
			rf.role = map[string]Role{"leader": Leader, "follower": Follower, "candidate": Candidate}[state.Role]
			rf.lastIncludedIndex, rf.log = state.Snapshot, rf.log[:1]
			for _, entry := range state.Log {
				rf.log = append(rf.log, Entry{int(entry[0].(float64)), entry[1]})
			}
		})
		if state.Starts {
			rf.start(state.Node, make([]int, 3))
		}
	}
}

type Op struct {
	Keys   []string
	Bytes  []byte
	Shards map[int][]string
	Count  *int
	Key    string
	hidden int
}

type WaitingOp struct{ Done chan int }

// commands prints a leader's log, and the copy that an RPC gives to its follower.
func commands() {
	gob.Register(Op{})
	gob.Register(struct{ Rate float64 }{})
	log := []Entry{{}}
	for _, command := range []any{
		int64(math.MaxInt64), "a\n\"b\"", nil, struct{ Rate float64 }{math.NaN()},
		Op{Keys: []string{}, Bytes: []byte{}, Shards: map[int][]string{1: {}}, Count: new(int), Key: "k", hidden: 1},
		&Op{Key: "\xff"}, strings.Repeat("é", 1<<20) + "a", strings.Repeat("é", 1<<20) + "b",
	} {
		log = append(log, Entry{1, command})
	}
	var message bytes.Buffer
	var copied []Entry
	must(gob.NewEncoder(&message).Encode(log))
	must(gob.NewDecoder(&message).Decode(&copied))
	circle := map[string]any{}
	circle["next"] = circle
	for node, log := range [][]Entry{log, copied} {
		log = append(log, Entry{1, WaitingOp{make(chan int)}}, Entry{1, circle})
		(&Raft{currentTerm: 1, role: Role(node), log: log}).start(node, make([]int, 2)).do(func() {})
	}
}

// OldRaft is killed within its process, as in the labs up to 2025.
type OldRaft struct {
	mu   stateLock
	term int
	vote *int
	dead bool
}

func (rf *OldRaft) killed() bool { return rf.dead }

// stop has term 2 only while it waits on a condition, and term 3 only after its end.
func stop() {
	rf := &OldRaft{term: 1}
	rf.mu.printStates(rf, func() stateLine { return stateLine{Node: 0, Term: rf.term, Vote: rf.vote, Commit: 0} })
	rf.mu.RLock()
	rf.mu.RUnlock()
	killed := sync.NewCond(&rf.mu)
	rf.mu.Lock()
	rf.term = 2
	go func() {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		rf.term, rf.dead = 3, true
		killed.Signal()
	}()
	killed.Wait()
	rf.mu.Unlock()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	map[string]func(){"states": states, "commands": commands, "stop": stop}[os.Args[1]]()
}
