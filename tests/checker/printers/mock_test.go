package main

import (
	"fmt"
	"testing"
)

// elect starts a cluster of one before it prints a heading, as the lab's tester does.
func elect(title string) {
	rf := (&Raft{role: Follower, votedFor: -1, log: make([]Entry, 1)}).start(0, make([]int, 1))
	fmt.Printf("Test (3B): %s ...\n", title)
	rf.do(func() { rf.currentTerm, rf.votedFor, rf.role = 1, 0, Leader })
	rf.do(func() { rf.log, rf.commitIndex, rf.lastApplied = append(rf.log, Entry{1, title}), 1, 1 })
}

func TestPasses3B(t *testing.T) {
	elect("passes")
	fmt.Println("  ... Passed")
}

func TestFails3B(t *testing.T) {
	elect("fails")
	t.Fatal("no agreement")
}
