// Prints the states of a Raft for `synod check`. Copy this file beside your raft.go; it needs no changes.
//
// 1. Give rf.mu the type stateLock. It replaces a sync.Mutex or a sync.RWMutex, and prints at each Unlock.
//    Remove the import of "sync" if nothing else uses it.
//
// 2. Add this to Make, after readPersist and before any goroutine starts. Use your own names.
//
//	rf.mu.printStates(rf, func() stateLine {
//		return stateLine{
//			Node: me, Nodes: len(peers), Term: rf.currentTerm, Vote: rf.votedFor,
//			IsLeader: rf.role == Leader, IsCandidate: rf.role == Candidate,
//			Commit: rf.commitIndex, Applied: rf.lastApplied, Snapshot: int(rf.lastIncludedIndex),
//			Entries: len(rf.log) - 1, // rf.log[0] is a placeholder
//			Entry:   func(i int) (int, interface{}) { return int(rf.log[i+1].Term), rf.log[i+1].Command },
//		}
//	})
//
// 3. Run: go test -v 2>&1 | tee out.log | synod check
//    In the lab of 2026, put make RUN="-run 3B" raft1 in place of go test.
//
// Leave out Snapshot until you take snapshots, and Applied if you change it without the lock.
// If one goroutine owns the state and takes no lock, call rf.mu.printChange() after each event and before each send.
// To stop the printing, remove step 2.

package raft

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"os"
	"reflect"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

// stateLine is a node's state. Indexes count from 1, so 0 means none. The lock must guard all that you put here.
type stateLine struct {
	Node        interface{} `json:"node"`
	Nodes       interface{} `json:"nodes,omitempty"` // the size of the cluster, or "changing"
	Group       interface{} `json:"group,omitempty"` // only if the output has several clusters at once
	Term        interface{} `json:"term"`
	Vote        interface{} `json:"vote,omitempty"` // -1 or a nil pointer means none
	Commit      interface{} `json:"commit"`
	Applied     interface{} `json:"applied,omitempty"`
	Snapshot    int         `json:"snapshot,omitempty"` // the last index in the snapshot
	IsLeader    bool        `json:"-"`
	IsCandidate bool        `json:"-"`
	Entries     int         `json:"-"` // the number of entries behind the snapshot

	// Entry(0) is the first entry behind the snapshot.
	Entry func(i int) (term int, command interface{}) `json:"-"`
}

type stateLock struct {
	sync.RWMutex
	printer statePrinter
	takers  []uintptr // the calls that led to Lock
}

// printStates prints the first state. If raft has a method killed, the printing ends when that returns true.
func (lock *stateLock) printStates(raft interface{}, state func() stateLine) {
	boot := make([]byte, 6)
	rand.Read(boot)
	lock.printer = statePrinter{raft: raft, state: state, boot: boot}
	lock.printChange()
}

func (lock *stateLock) Lock() {
	takers := lock.callers()
	lock.RWMutex.Lock()
	lock.takers = takers
}

func (lock *stateLock) Unlock() {
	defer lock.RWMutex.Unlock()
	lock.printChange()
	lock.takers = nil
}

func (lock *stateLock) printChange() {
	if lock.printer.state != nil && !lock.printer.isKilled() {
		lock.printer.printChange(lock.place)
	}
}

func (*stateLock) callers() []uintptr {
	calls := make([]uintptr, 16)
	return calls[:runtime.Callers(2, calls)]
}

var (
	stateLibrary = regexp.MustCompile(`^(runtime|sync|reflect|testing|time)\.|\.\(\*stateLock\)\.`)
	stateWrapper = regexp.MustCompile(`^(with|un)?[lL]ock|(Lock|Unlock|Locked)$|^(?i:print|dump|trace|debug|logState|send$)`)
)

// place is the field "at", such as "AppendEntries raft.go:150", or "" if we cannot tell. It says where the state is printed.
// The change itself may be elsewhere.
//
// We want the innermost function that was running at Lock and still is. So a method that only unlocks never counts.
// One that both locks and unlocks, such as withLock, can only be told by its name.
func (lock *stateLock) place() string {
	wasRunning := map[string]bool{}
	for frames, more := runtime.CallersFrames(lock.takers), lock.takers != nil; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		wasRunning[frame.Function] = true
	}
	for frames, more := runtime.CallersFrames(lock.callers()), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		// Of "6.5840/raft.(*Raft).ticker.func1", we keep "ticker.func1".
		name := frame.Function[strings.LastIndex(frame.Function, "/")+1:]
		name = name[strings.Index(name, ".")+1:]
		name = strings.TrimPrefix(name[strings.LastIndex(name, ")")+1:], ".")
		isWrapper := stateWrapper.MatchString(name) || lock.takers != nil && !wasRunning[frame.Function]
		if !isWrapper && !stateLibrary.MatchString(frame.Function) {
			return fmt.Sprintf("%s %s:%d", name, frame.File[strings.LastIndex(frame.File, "/")+1:], frame.Line)
		}
	}
	return ""
}

const (
	// A pipe on Linux keeps a write of this size in one piece, even if other processes write at the same time.
	stateLineBytesMax    = 4096
	stateCommandBytesMax = 60
	stateAtBytesMax      = 100
)

var stateOutput sync.Mutex

type statePrinter struct {
	raft  interface{}
	state func() stateLine
	boot  []byte

	// What the lines have shown so far.
	fields   string
	snapshot int
	log      []statePrinterEntry
}

type statePrinterEntry struct {
	term    int
	command interface{}
}

func (p *statePrinter) isKilled() bool {
	raft, ok := p.raft.(interface{ killed() bool })
	return ok && raft.killed()
}

func (p *statePrinter) printChange(place func() string) {
	state, role := p.state(), "follower"
	if state.Entries < 0 {
		state.Entries = 0 // The log does not have its placeholder yet.
	}
	if state.IsLeader {
		role = "leader"
	} else if state.IsCandidate {
		role = "candidate"
	}
	object, err := json.Marshal(state)
	if err != nil {
		panic(fmt.Sprint("the stateLine cannot be printed: ", err))
	}
	fields := string(object[:len(object)-1]) + `,"role":"` + role + `"`
	kept := p.countKept(state)
	if fields == p.fields && kept == len(p.log) && kept == state.Entries {
		return
	}
	p.fields, p.log = fields, p.log[:kept]
	for i := kept; i < state.Entries; i++ {
		term, command := state.Entry(i)
		p.log = append(p.log, statePrinterEntry{term, command})
	}

	line := fmt.Sprintf(`%s,"boot":"%x","ms":%d`, fields, p.boot, time.Now().UnixNano()/1e6)
	if kept > 0 {
		line += fmt.Sprintf(`,"from":%d`, state.Snapshot+kept+1)
	}
	// Each entry gets its term. The room that is left goes to "at", and then to the newest commands.
	room := stateLineBytesMax - len(line) - len(`,"log":}`+"\n")
	if name := place(); name != "" {
		text, _ := json.Marshal(name)
		if at := `,"at":` + string(text); len(at) <= stateAtBytesMax && len(at)+len(p.logText(p.log[kept:], 0)) <= room {
			line, room = line+at, room-len(at)
		}
	}
	line += `,"log":` + p.logText(p.log[kept:], room) + "}\n"

	// The node may have been killed meanwhile. Its line must not follow those of its next start.
	stateOutput.Lock()
	defer stateOutput.Unlock()
	if !p.isKilled() {
		os.Stdout.WriteString(line)
	}
}

// countKept moves p.log to the state's snapshot, and counts the entries at its start that have not changed.
// It looks at all of them, because a bug can change an entry in the middle and leave the end as it is.
func (p *statePrinter) countKept(state stateLine) int {
	if compacted := state.Snapshot - p.snapshot; compacted < 0 || compacted > len(p.log) {
		p.log = nil
	} else {
		p.log = p.log[compacted:]
	}
	p.snapshot = state.Snapshot
	kept := 0
	for log := p.log; kept < len(log) && kept < state.Entries; kept++ {
		term, command := state.Entry(kept)
		old := &log[kept]
		if term != old.term {
			break
		}
		// Two reflect.Values are equal if they are the same object. That test is quick for a command of any size.
		if reflect.ValueOf(command) != reflect.ValueOf(old.command) {
			if !reflect.DeepEqual(command, old.command) {
				break
			}
			old.command = command
		}
	}
	return kept
}

// logText has [term, command] for each entry. If that takes more bytes than room, the oldest entries get only their term.
func (p *statePrinter) logText(entries []statePrinterEntry, room int) string {
	items := make([][]byte, len(entries))
	room -= len("[]")
	for i, entry := range entries {
		items[i] = []byte(strconv.Itoa(entry.term))
		room -= len(items[i]) + len(",")
	}
	for i := len(entries) - 1; i >= 0 && room > 0; i-- {
		if command := p.commandText(entries[i].command); command != nil {
			if room -= len(command) + len("[,]"); room >= 0 {
				items[i] = []byte(fmt.Sprintf("[%s,%s]", items[i], command))
			}
		}
	}
	return "[" + string(bytes.Join(items, []byte(","))) + "]"
}

// commandText is short JSON that is the same on each node, or nil if JSON cannot hold the command.
// A long command becomes its start and a checksum.
func (p *statePrinter) commandText(command interface{}) []byte {
	text, err := json.Marshal(command)
	if err != nil || command == nil {
		return nil
	}
	var value interface{}
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	if decoder.Decode(&value) != nil {
		return nil
	}
	p.clearZeros(value)
	if text, _ = json.Marshal(value); len(text) > stateCommandBytesMax {
		start := bytes.TrimPrefix(text, []byte(`"`))[:stateCommandBytesMax/2]
		text, _ = json.Marshal(fmt.Sprintf("%s...%08x", bytes.ToValidUTF8(start, nil), crc32.ChecksumIEEE(text)))
	}
	return text
}

// clearZeros removes the empty parts of a JSON value, and tells whether nothing is left. An RPC does not keep them:
// the leader's Op{Keys: []string{}} arrives as Op{Keys: nil}. If we printed [] and null, the logs would seem to differ.
func (p *statePrinter) clearZeros(value interface{}) bool {
	switch value := value.(type) {
	case map[string]interface{}:
		for key, field := range value {
			if p.clearZeros(field) {
				delete(value, key)
			}
		}
		return len(value) == 0
	case []interface{}:
		for i, item := range value {
			if p.clearZeros(item) {
				value[i] = nil
			}
		}
		return len(value) == 0
	}
	return value == nil || value == "" || value == false || value == json.Number("0")
}
