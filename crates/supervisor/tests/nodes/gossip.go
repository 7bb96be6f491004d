package main

import (
	"bufio"
	secure "crypto/rand"
	"fmt"
	"math/rand"
	"os"
	"runtime"
	"sync"
	"time"
)

var known = map[string]bool{}
var lock sync.Mutex

func learn(value string) {
	time.Sleep(time.Duration(rand.Intn(20)) * time.Millisecond)
	lock.Lock()
	defer lock.Unlock()
	if !known[value] {
		known[value] = true
		fmt.Println("got", value)
		runtime.GC()
	}
}

func gossip() {
	for now := range time.Tick(100 * time.Millisecond) {
		fmt.Fprintln(os.Stderr, now)
		lock.Lock()
		values := []string{}
		for value := range known {
			values = append(values, value)
		}
		if len(values) > 0 {
			fmt.Println("tell", rand.Intn(1000), values[rand.Intn(len(values))])
		}
		lock.Unlock()
	}
}

func main() {
	// Before version 1.20, Go does not seed this generator.
	rand.Seed(time.Now().UnixNano())
	bytes := make([]byte, 8)
	secure.Read(bytes)
	fmt.Println("ready", os.Getpid(), rand.Int(), bytes)
	go gossip()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		go learn(lines.Text())
	}
}
