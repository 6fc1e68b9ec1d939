package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	// sessionTTL, in seconds, outlasts every outage.
	sessionTTL     = 600
	tellers        = 3
	transfersEach  = 4
	outageDeadline = 2 * time.Second
)

// runRecipes prints what the recipes of package concurrency do through a leader crash and a loss of quorum.
func runRecipes(endpoints []string) {
	client, members := connect(endpoints...), connectEach(endpoints)
	start := get(client, "bank/").Header.Revision
	changes := client.Watch(context.Background(), "bank/", clientv3.WithPrefix(), clientv3.WithRev(start+1))
	alice, bob, carol := newSession(client), newSession(client), newSession(client)

	mutex, election := concurrency.NewMutex(alice, "lock"), concurrency.NewElection(alice, "election")
	retry("lock", mutex.Lock)
	retry("campaign", func(ctx context.Context) error { return election.Campaign(ctx, "alice") })
	bobLocks := inBackground(concurrency.NewMutex(bob, "lock").Lock)
	bobWins := inBackground(func(ctx context.Context) error {
		return concurrency.NewElection(bob, "election").Campaign(ctx, "bob")
	})
	waitUntil("bob queues", func() bool { return get(client, "lock/").Count+get(client, "election/").Count == 4 })
	report := func(phase string) {
		transfer(client, phase)
		elected := fetch("leader", concurrency.NewElection(carol, "election").Leader).Kvs[0].Value
		fmt.Printf("%s: %s is elected, bob has the lock: %t, carol gets it: %t, balances: %s\n",
			phase, elected, isClosed(bobLocks), tryLock(carol), formatValues(get(client, "bank/")))
	}
	report("healthy")

	first := findLeader(members, 0, 1, 2)
	crash(endpoints, first)
	second := findLeader(members, (first+1)%3, (first+2)%3)
	report("leader crashed")

	survivor := members[3-first-second]
	// A linearizable read makes sure that the survivor has applied every transfer.
	get(survivor, "bank/")
	needsLeader := clientv3.WithRequireLeader(context.Background())
	var strict clientv3.WatchChan
	waitUntil("the watch is created", func() bool {
		strict = survivor.Watch(needsLeader, "unused", clientv3.WithCreatedNotify())
		return (<-strict).Created
	})
	crash(endpoints, second)
	waitUntil("the survivor has no leader", func() bool { return statusOf(survivor).Leader == 0 })
	fmt.Println("no quorum, put:", outcomeOf(survivor, clientv3.OpPut("unused", "")))
	fmt.Println("no quorum, get:", outcomeOf(survivor, clientv3.OpGet("unused")))
	fmt.Println("no quorum, serializable get:", formatValues(get(survivor, "bank/", clientv3.WithSerializable())))
	_, err := survivor.Put(needsLeader, "unused", "")
	fmt.Println("no quorum, put that requires a leader:", err)
	canceled := <-strict
	fmt.Println("no quorum, watch that requires a leader:", canceled.Err())

	inject("restart", first)
	inject("restart", second)
	report("restarted")
	retry("unlock", mutex.Unlock)
	waitUntil("bob has the lock", func() bool { return isClosed(bobLocks) })
	report("alice unlocked")
	closeSession(alice)
	waitUntil("bob is elected", func() bool { return isClosed(bobWins) })
	report("alice left")
	fmt.Println("watch:", summarizeWatch(changes, get(client, "bank/")))
}

func newSession(client *clientv3.Client) *concurrency.Session {
	lease := fetch("grant", func(ctx context.Context) (*clientv3.LeaseGrantResponse, error) {
		return client.Grant(ctx, sessionTTL)
	})
	return must(concurrency.NewSession(client, concurrency.WithLease(lease.ID), concurrency.WithTTL(sessionTTL)))
}

// closeSession revokes a session's lease, which deletes its keys.
func closeSession(session *concurrency.Session) {
	retry("close", func(context.Context) error {
		if err := session.Close(); !errors.Is(err, rpctypes.ErrLeaseNotFound) {
			return err
		}
		return nil
	})
}

// inBackground repeats a blocking call until it succeeds, and then closes the channel that it returned.
func inBackground(call func(context.Context) error) <-chan struct{} {
	done := make(chan struct{})
	go func() {
		for call(context.Background()) != nil {
			time.Sleep(pollInterval)
		}
		close(done)
	}()
	return done
}

func isClosed(done <-chan struct{}) bool {
	select {
	case <-done:
		return true
	default:
		return false
	}
}

func tryLock(session *concurrency.Session) bool {
	return fetch("try to lock", func(ctx context.Context) (bool, error) {
		err := concurrency.NewMutex(session, "lock").TryLock(ctx)
		if errors.Is(err, concurrency.ErrLocked) {
			return false, nil
		}
		return true, err
	})
}

// transfer moves money in concurrent STM transactions, which conflict. A receipt makes each safe to repeat.
func transfer(client *clientv3.Client, phase string) {
	var group sync.WaitGroup
	for teller := range tellers {
		group.Go(func() {
			for i := range transfersEach {
				receipt := fmt.Sprintf("receipt/%s/%d/%d", phase, teller, i)
				apply := func(stm concurrency.STM) error {
					if stm.Get(receipt) != "" {
						return nil
					}
					for key, amount := range map[string]int{"bank/from": -1 - teller, "bank/to": 1 + teller} {
						balance, _ := strconv.Atoi(stm.Get(key))
						stm.Put(key, strconv.Itoa(balance+amount))
					}
					stm.Put(receipt, "paid")
					return nil
				}
				retry("transfer", func(ctx context.Context) error {
					_, err := concurrency.NewSTM(client, apply, concurrency.WithAbortContext(ctx))
					return err
				})
			}
		})
	}
	group.Wait()
}

func get(client *clientv3.Client, prefix string, options ...clientv3.OpOption) *clientv3.GetResponse {
	return fetch("get "+prefix, func(ctx context.Context) (*clientv3.GetResponse, error) {
		return client.Get(ctx, prefix, append(options, clientv3.WithPrefix())...)
	})
}

func formatValues(response *clientv3.GetResponse) string {
	var values []string
	for _, kv := range response.Kvs {
		values = append(values, string(kv.Value))
	}
	return fmt.Sprint(values)
}

// crash kills a member, and waits until its port is closed.
func crash(endpoints []string, member int) {
	inject("crash", member)
	waitUntil("the port closes", func() bool {
		connection, err := net.Dial("tcp", endpoints[member])
		if err == nil {
			connection.Close()
		}
		return err != nil
	})
}

// outcomeOf describes a request with a deadline. Client and server race to report that, with different errors.
func outcomeOf(client *clientv3.Client, op clientv3.Op) string {
	ctx, cancel := context.WithTimeout(context.Background(), outageDeadline)
	defer cancel()
	began := time.Now()
	_, err := client.Do(ctx, op)
	if err != nil && time.Since(began) > outageDeadline/2 {
		return "timed out"
	}
	return fmt.Sprint(err)
}

// summarizeWatch reads a watch up to the final state, and counts the events that are not their key's next version.
func summarizeWatch(changes clientv3.WatchChan, final *clientv3.GetResponse) string {
	versions := map[string]int64{}
	events, gaps := 0, 0
	isBehind := func(kv *mvccpb.KeyValue) bool { return versions[string(kv.Key)] < kv.Version }
	for slices.ContainsFunc(final.Kvs, isBehind) {
		response, isOpen := <-changes
		if !isOpen || response.Err() != nil {
			return fmt.Sprint("ended early: ", response.Err())
		}
		for _, event := range response.Events {
			events++
			if event.Kv.Version != versions[string(event.Kv.Key)]+1 {
				gaps++
			}
			versions[string(event.Kv.Key)] = event.Kv.Version
		}
	}
	return fmt.Sprintf("%d events, %d out of sequence", events, gaps)
}
