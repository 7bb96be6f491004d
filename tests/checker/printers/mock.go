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
	Term    uint64
	Command interface{}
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
		return stateLine{
			Node: me, Nodes: len(peers), Term: rf.currentTerm, Vote: rf.votedFor,
			IsLeader: rf.role == Leader, IsCandidate: rf.role == Candidate,
			Commit: rf.commitIndex, Applied: rf.lastApplied, Snapshot: int(rf.lastIncludedIndex),
			Entries: len(rf.log) - 1, // rf.log[0] is a placeholder
			Entry:   func(i int) (int, interface{}) { return int(rf.log[i+1].Term), rf.log[i+1].Command },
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
			Log                          [][2]interface{}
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
				rf.log = append(rf.log, Entry{uint64(entry[0].(float64)), entry[1]})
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
	for _, command := range []interface{}{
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
	circle := map[string]interface{}{}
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

func (rf *Raft) acquire() { rf.mu.Lock() }
func (rf *Raft) release() { rf.mu.Unlock() }

func (rf *Raft) withLock(change func()) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	change()
}

func (rf *Raft) AppendEntries(isOld bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.currentTerm++
	if isOld {
		return // at AppendEntries
	}
	rf.currentTerm++
} // at AppendEntries

func (rf *Raft) RequestVote() {
	rf.acquire()
	defer rf.release()
	rf.currentTerm++
} // at RequestVote

func (rf *Raft) InstallSnapshot() {
	rf.mu.Lock()
	defer func() { rf.mu.Unlock() }()
	rf.currentTerm++
} // at InstallSnapshot

func (rf *Raft) ticker() {
	rf.withLock(func() { rf.currentTerm++ }) // at ticker
}

func (rf *Raft) printState() { rf.mu.printChange() }

func (rf *Raft) step() {
	defer rf.printState()
	rf.currentTerm++
} // at step

// applier waits, and then another goroutine unlocks for it. That line has no place.
func (rf *Raft) applier() {
	changed, done := sync.NewCond(&rf.mu), make(chan bool)
	rf.mu.Lock()
	rf.currentTerm++
	go rf.withLock(changed.Signal)
	changed.Wait() // at applier
	rf.currentTerm++
	go func() { rf.release(); close(done) }()
	<-done
}

// places has a log without a placeholder, as in lab 3A.
func places() {
	rf := (&Raft{}).start(0, nil)
	rf.AppendEntries(true)
	rf.AppendEntries(false)
	rf.RequestVote()
	rf.InstallSnapshot()
	rf.ticker()
	rf.step()
	rf.applier()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	map[string]func(){"states": states, "commands": commands, "stop": stop, "places": places}[os.Args[1]]()
}
