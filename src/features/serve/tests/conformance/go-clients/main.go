// Command goclients exercises a three-member cluster through clientv3, for serve-go.realtime.test.ts:
//
//	goclients recipes ENDPOINTS
//	goclients history ENDPOINTS SEED linearizable|serializable
//
// ENDPOINTS lists n1, n2 and n3. An output line that starts with "> " is a lab-script line for the caller to run on the
// cluster. The program waits for effects that it can observe, so its results do not depend on the machine's speed.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const (
	// patience bounds every wait for something that must happen.
	patience       = 2 * time.Minute
	attemptTimeout = 3 * time.Second
	pollInterval   = 50 * time.Millisecond
)

func main() {
	endpoints := strings.Split(os.Args[2], ",")
	if os.Args[1] == "recipes" {
		runRecipes(endpoints)
	} else {
		runHistory(endpoints, must(strconv.ParseUint(os.Args[3], 10, 64)), os.Args[4] == "serializable")
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

func connect(endpoints ...string) *clientv3.Client {
	return must(clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: patience, Logger: zap.NewNop()}))
}

// connectEach returns one client per member.
func connectEach(endpoints []string) (members []*clientv3.Client) {
	for _, endpoint := range endpoints {
		members = append(members, connect(endpoint))
	}
	return members
}

// inject asks the caller to run a lab-script command on the member with this index.
func inject(command string, member int) {
	fmt.Printf("> %s n%d\n", command, member+1)
}

// retry calls attempt until it succeeds. It must be safe to repeat after an unknown outcome.
func retry(what string, attempt func(context.Context) error) {
	for deadline := time.Now().Add(patience); ; time.Sleep(pollInterval) {
		ctx, cancel := context.WithTimeout(context.Background(), attemptTimeout)
		err := attempt(ctx)
		cancel()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			log.Panicf("%s: %v", what, err)
		}
	}
}

// fetch is retry for a call that returns a value.
func fetch[T any](what string, attempt func(context.Context) (T, error)) (value T) {
	retry(what, func(ctx context.Context) (err error) {
		value, err = attempt(ctx)
		return err
	})
	return value
}

func waitUntil(what string, isTrue func() bool) {
	retry(what, func(context.Context) error {
		if isTrue() {
			return nil
		}
		return fmt.Errorf("not within %v", patience)
	})
}

// findLeader waits until one of the candidates, which must be running, says that it leads.
func findLeader(members []*clientv3.Client, candidates ...int) (leader int) {
	waitUntil("a leader is elected", func() bool {
		for _, leader = range candidates {
			if status := statusOf(members[leader]); status.Leader == status.Header.MemberId {
				return true
			}
		}
		return false
	})
	return leader
}

func statusOf(member *clientv3.Client) *clientv3.StatusResponse {
	return fetch("status", func(ctx context.Context) (*clientv3.StatusResponse, error) {
		return member.Status(ctx, member.Endpoints()[0])
	})
}
