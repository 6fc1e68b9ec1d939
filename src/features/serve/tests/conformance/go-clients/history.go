package main

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/anishathalye/porcupine"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	clientsPerMember = 2
	keyCount         = 6
	requestTimeout   = time.Second
	thinkTime        = 20 * time.Millisecond
	// writesPerPhase is how many writes must succeed during a fault that leaves a quorum, and after every fault.
	writesPerPhase = 40
	// attemptsPerFault is how many more requests every client must then finish, so that one is a read begun meanwhile.
	attemptsPerFault = 3
)

// request is an operation on one key. The empty string stands for a missing key, and every value is written only once.
type request struct{ verb, key, expected, value string }

// response has the value that a get found, or whether a compare-and-swap matched. A write that failed may take effect
// at any later time, or never.
type response struct {
	value                    string
	matched, isIndeterminate bool
}

var registers = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		byKey := map[string][]porcupine.Operation{}
		for _, operation := range history {
			key := operation.Input.(request).key
			byKey[key] = append(byKey[key], operation)
		}
		return slices.Collect(maps.Values(byKey))
	},
	Init: func() any { return "" },
	Step: func(state, input, output any) (bool, any) {
		in, out := input.(request), output.(response)
		switch {
		case in.verb == "get":
			return out.value == state, state
		case in.verb != "cas":
			return true, in.value
		case in.expected == state:
			return out.matched || out.isIndeterminate, in.value
		default:
			return !out.matched, state
		}
	},
}

type fault struct {
	begin, end string
	// members is the number of members that it affects.
	members int
}

var faults = []fault{
	{"crash", "restart", 1},
	{"crash", "restart", 3},
	{"pause", "resume", 1},
	{"pause", "resume", 2},
	{"partition", "heal", 1},
	{"partition", "heal", 1},
	{"partition", "heal", 1},
}

// historyClient sends one request at a time to one member.
type historyClient struct {
	etcd                *clientv3.Client
	history             []porcupine.Operation
	attempts, successes atomic.Int64
}

// runHistory runs concurrent clients through the faults in random order, and prints Porcupine's verdict as JSON.
func runHistory(endpoints []string, seed uint64, isSerializable bool) {
	members := connectEach(endpoints)
	var clients []*historyClient
	var writes atomic.Int64
	var group sync.WaitGroup
	running, stop := context.WithCancel(context.Background())
	began := time.Now()
	for id := range clientsPerMember * len(members) {
		client := &historyClient{etcd: members[id%len(members)]}
		clients = append(clients, client)
		random := rand.New(rand.NewPCG(seed, uint64(id+1)))
		group.Go(func() { client.run(running, id, random, began, &writes, isSerializable) })
	}
	random := rand.New(rand.NewPCG(seed, 0))
	for _, index := range random.Perm(len(faults)) {
		fault := faults[index]
		targets := random.Perm(len(members))[:fault.members]
		if fault.members == 1 && random.IntN(2) == 0 {
			targets[0] = findLeader(members, 0, 1, 2)
		}
		for _, member := range targets {
			if fault.begin == "partition" {
				fmt.Printf("> partition n%d | n%d n%d\n", member+1, (member+1)%3+1, (member+2)%3+1)
			} else {
				inject(fault.begin, member)
			}
		}
		if fault.members == 1 {
			waitForMore("writes during a fault", writesPerPhase, &writes)
		}
		waitForMore("attempts", attemptsPerFault, counters(clients, func(c *historyClient) *atomic.Int64 { return &c.attempts })...)
		for _, member := range targets {
			if fault.end == "heal" {
				fmt.Println("> heal")
			} else {
				inject(fault.end, member)
			}
		}
		waitForMore("every client recovers", 1, counters(clients, func(c *historyClient) *atomic.Int64 { return &c.successes })...)
		waitForMore("writes after a fault", writesPerPhase, &writes)
	}
	stop()
	group.Wait()
	printVerdict(clients)
}

func counters(clients []*historyClient, pick func(*historyClient) *atomic.Int64) (all []*atomic.Int64) {
	for _, client := range clients {
		all = append(all, pick(client))
	}
	return all
}

// waitForMore waits until every counter has grown by count.
func waitForMore(what string, count int64, counters ...*atomic.Int64) {
	var goals []int64
	for _, counter := range counters {
		goals = append(goals, counter.Load()+count)
	}
	for i, counter := range counters {
		waitUntil(what, func() bool { return counter.Load() >= goals[i] })
	}
}

func (c *historyClient) run(running context.Context, id int, random *rand.Rand, began time.Time, writes *atomic.Int64, isSerializable bool) {
	lastSeen := map[string]string{}
	isRecovering := false
	for ; running.Err() == nil; time.Sleep(thinkTime) {
		in := request{verb: []string{"get", "get", "get", "put", "put", "cas", "cas", "delete"}[random.IntN(8)]}
		// Each indeterminate write doubles Porcupine's search, so after a failure a client only reads, until a linearizable
		// read succeeds.
		if isRecovering {
			in.verb = "get"
		}
		in.key = fmt.Sprint("key", random.IntN(keyCount))
		in.expected = lastSeen[in.key]
		if in.verb == "put" || in.verb == "cas" {
			in.value = fmt.Sprintf("%d.%d", id, c.attempts.Load())
		}
		call := time.Since(began).Nanoseconds()
		out, err := c.send(in, isSerializable)
		end := time.Since(began).Nanoseconds()
		c.attempts.Add(1)
		hasFailed := err != nil
		if isRecovering && !hasFailed && isSerializable {
			_, err = c.send(in, false)
		}
		isRecovering = err != nil
		switch {
		case hasFailed && in.verb == "get":
			continue
		case hasFailed:
			out.isIndeterminate, end = true, math.MaxInt64
		case in.verb == "get":
			lastSeen[in.key] = out.value
		default:
			lastSeen[in.key] = in.value
			writes.Add(1)
		}
		if !isRecovering {
			c.successes.Add(1)
		}
		c.history = append(c.history, porcupine.Operation{ClientId: id, Input: in, Call: call, Output: out, Return: end})
	}
}

func (c *historyClient) send(in request, isSerializable bool) (out response, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	switch in.verb {
	case "put":
		_, err = c.etcd.Put(ctx, in.key, in.value)
	case "delete":
		_, err = c.etcd.Delete(ctx, in.key)
	case "cas":
		compare := clientv3.Compare(clientv3.Value(in.key), "=", in.expected)
		if in.expected == "" {
			compare = clientv3.Compare(clientv3.Version(in.key), "=", 0)
		}
		var txn *clientv3.TxnResponse
		txn, err = c.etcd.Txn(ctx).If(compare).Then(clientv3.OpPut(in.key, in.value)).Commit()
		out.matched = err == nil && txn.Succeeded
	default:
		var options []clientv3.OpOption
		if isSerializable {
			options = append(options, clientv3.WithSerializable())
		}
		var found *clientv3.GetResponse
		if found, err = c.etcd.Get(ctx, in.key, options...); err == nil && len(found.Kvs) > 0 {
			out.value = string(found.Kvs[0].Value)
		}
	}
	return out, err
}

// printVerdict prints Porcupine's result, and the number of operations by verb and outcome.
func printVerdict(clients []*historyClient) {
	var history []porcupine.Operation
	for _, client := range clients {
		history = append(history, client.history...)
	}
	counts := map[string]int{}
	for _, operation := range history {
		switch out := operation.Output.(response); {
		case out.isIndeterminate:
			counts["indeterminate"]++
		case out.matched:
			counts["swapped"]++
		default:
			counts[operation.Input.(request).verb]++
		}
	}
	verdict := porcupine.CheckOperationsTimeout(registers, history, 5*patience)
	fmt.Printf("%s\n", must(json.Marshal(map[string]any{"verdict": verdict, "counts": counts})))
}
