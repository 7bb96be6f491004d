// Judges a history with porcupine and prints the best time in seconds, and the verdict. A line of the
// file: client, call, return or -, verb, key, old, new, result; words apart by tabs.
package main

import (
	"fmt"
	"math"
	"os"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

const rounds = 5
const timeout = 10 * time.Second

type input struct {
	verb, key, old, new string
	// The word `new` as numbers, for the models that calculate.
	numbers []int64
}

// An answer; nobody heard it where known is false.
type output struct {
	known   bool
	result  string
	numbers []int64
}

func numbersIn(words string) []int64 {
	var numbers []int64
	for _, word := range strings.Fields(words) {
		if number, err := strconv.ParseInt(word, 10, 64); err == nil {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

func partition(history []porcupine.Operation) [][]porcupine.Operation {
	byKey := map[string][]porcupine.Operation{}
	var keys []string
	for _, operation := range history {
		key := operation.Input.(input).key
		if _, known := byKey[key]; !known {
			keys = append(keys, key)
		}
		byKey[key] = append(byKey[key], operation)
	}
	sort.Strings(keys)
	var parts [][]porcupine.Operation
	for _, key := range keys {
		parts = append(parts, byKey[key])
	}
	return parts
}

func registers(initial string) porcupine.Model {
	return porcupine.Model{
		Partition: partition,
		Init:      func() interface{} { return initial },
		Step: func(state, in, out interface{}) (bool, interface{}) {
			held, asked, answer := state.(string), in.(input), out.(output)
			switch asked.verb {
			case "get", "text-get":
				return !answer.known || answer.result == held, held
			case "put", "text-put":
				return true, asked.new
			case "text-append":
				return true, held + asked.new
			default:
				swaps := asked.old == held
				if answer.known && (answer.result == "true") != swaps {
					return false, held
				}
				if swaps {
					return true, asked.new
				}
				return true, held
			}
		},
		Equal: func(one, other interface{}) bool { return one.(string) == other.(string) },
		Hash: func(state interface{}) uint64 {
			hash := uint64(14695981039346656037)
			for _, letter := range []byte(state.(string)) {
				hash = (hash ^ uint64(letter)) * 1099511628211
			}
			return hash
		},
	}
}

func same(one, other []int64) bool {
	if len(one) != len(other) {
		return false
	}
	for at := range one {
		if one[at] != other[at] {
			return false
		}
	}
	return true
}

// The members of a state and of a read are sorted.
var set = porcupine.Model{
	Init: func() interface{} { return []int64{} },
	Step: func(state, in, out interface{}) (bool, interface{}) {
		held, asked, answer := state.([]int64), in.(input), out.(output)
		if asked.verb == "set-read" {
			return !answer.known || same(held, answer.numbers), state
		}
		member := asked.numbers[0]
		at := sort.Search(len(held), func(at int) bool { return held[at] >= member })
		if at < len(held) && held[at] == member {
			return true, state
		}
		grown := append(make([]int64, 0, len(held)+1), held[:at]...)
		return true, append(append(grown, member), held[at:]...)
	},
	Equal: func(one, other interface{}) bool { return same(one.([]int64), other.([]int64)) },
}

// A read is given the right total, and returns its own total and the lowest balance.
var bank = porcupine.Model{
	Init: func() interface{} { return nil },
	Step: func(state, in, out interface{}) (bool, interface{}) {
		total, read := in.(input).numbers[0], out.(output)
		return !read.known || read.numbers[0] == total && read.numbers[1] >= 0, state
	},
}

// The model of a verb, by its first word.
func modelOf(verb string) porcupine.Model {
	switch strings.Split(verb, "-")[0] {
	case "text":
		return registers("")
	case "set":
		return set
	case "bank":
		return bank
	default:
		return registers("nil")
	}
}

func main() {
	text, err := os.ReadFile(os.Args[1])
	if err != nil {
		panic(err)
	}
	var history []porcupine.Operation
	for _, line := range strings.Split(strings.TrimRight(string(text), "\n"), "\n") {
		words := strings.Split(line, "\t")
		number := func(word string) int64 {
			value, err := strconv.ParseInt(word, 10, 64)
			if err != nil {
				panic(err)
			}
			return value
		}
		returned := int64(math.MaxInt64)
		if words[2] != "-" {
			returned = number(words[2])
		}
		history = append(history, porcupine.Operation{
			ClientId: int(number(words[0])),
			Call:     number(words[1]),
			Return:   returned,
			Input:    input{words[3], words[4], words[5], words[6], numbersIn(words[6])},
			Output:   output{words[2] != "-", words[7], numbersIn(words[7])},
		})
	}
	model := modelOf(history[0].Input.(input).verb)
	best := time.Duration(math.MaxInt64)
	var verdict porcupine.CheckResult
	begun := time.Now()
	for round := 0; round < rounds && time.Since(begun) < timeout; round++ {
		start := time.Now()
		verdict = porcupine.CheckOperationsTimeout(model, history, timeout)
		if taken := time.Since(start); taken < best {
			best = taken
		}
	}
	fmt.Printf("%.9f %s\n", best.Seconds(), verdict)
}
