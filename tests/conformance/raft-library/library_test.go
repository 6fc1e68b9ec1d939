// Package raftlibrary lets etcd's raft library answer data-driven scripts. With -rewrite its answers are written into them.
package raftlibrary

import (
	"os"
	"reflect"
	"testing"
	"unsafe"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/rafttest"
)

// The scripts of the folder RAFT_SCRIPTS.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, os.Getenv("RAFT_SCRIPTS"), func(t *testing.T, path string) {
		env := rafttest.NewInteractionEnv(&rafttest.InteractionOpts{SetRandomizedElectionTimeout: fixTimeout})
		datadriven.RunTest(t, path, func(t *testing.T, data *datadriven.TestData) string {
			return env.Handle(t, *data)
		})
	})
}

// What the library draws by chance is told by the script. It keeps the field to itself.
func fixTimeout(node *raft.RawNode, ticks int) {
	field := reflect.ValueOf(node).Elem().FieldByName("raft").Elem().FieldByName("randomizedElectionTimeout")
	*(*int)(unsafe.Pointer(field.UnsafeAddr())) = ticks
}
