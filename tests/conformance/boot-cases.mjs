/** Limits small enough to trigger snapshots, WAL rotation and purging within a few dozen writes. */
const SMALL_LIMITS = [
  'snapshotCount=10',
  'snapshotCatchUpEntries=5',
  'walSegmentBytes=1500',
  'maxWals=2',
  'maxSnapshots=2',
]

/**
 * Test cases in which real servers boot from the exported data dirs of a simulated cluster. `script` is a lab script,
 * or a function that builds one from the members' peer URLs. `boot` names the members to start, with `flags`. With
 * `only`, no other members may remain in the member list. `asks` lists etcdctl commands whose output is compared.
 */
export const DATA_DIR_EXPORT_TEST_CASES = {
  'one member, put and overwritten and deleted': { members: 1, script: singleMemberScript(), boot: ['n1'] },
  'three members through crashes and elections': {
    members: 3,
    script: failoverScript(),
    boot: ['n1', 'n2', 'n3'],
  },
  'one member that took snapshots and purged old files': {
    members: 1,
    sets: SMALL_LIMITS,
    script: `wait until leader\n${puts(60)}etcdctl del k3\nwait 32s\n${puts(5)}wait 2s\n`,
    boot: ['n1'],
    snapshots: true,
  },
  'one member with snapshots that lost power right after a write': {
    members: 1,
    sets: SMALL_LIMITS,
    script: `wait until leader\n${puts(47)}crash n1\n`,
    boot: ['n1'],
    snapshots: true,
  },
  'three members, one brought back by a snapshot': {
    members: 3,
    sets: SMALL_LIMITS,
    script: `wait until leader\n${puts(10)}crash n2\n${puts(40)}restart n2\nwait until healthy\n${puts(3)}wait 3s\n`,
    boot: ['n1', 'n2', 'n3'],
    snapshots: true,
  },
  'a member that was brought up by a snapshot when it joined': {
    members: 3,
    sets: SMALL_LIMITS,
    joins: ['n4'],
    script: (urls) =>
      `wait until leader\n${puts(30)}wait 6s\netcdctl member add n4 --peer-urls=${urls.n4}\nstart n4\nwait until healthy\n${puts(14)}wait 3s\n`,
    boot: ['n1', 'n2', 'n3', 'n4'],
    snapshots: true,
  },
  'a cluster through elections, truncations, snapshots and changes of its members': {
    members: 3,
    sets: SMALL_LIMITS,
    joins: ['n4'],
    script: churnScript,
    boot: ['n1', 'n3', 'n4'],
    only: true,
    snapshots: true,
  },
  'a cluster with leases, transactions, compactions, an alarm and a defragmentation': {
    members: 3,
    sets: ['autoCompactionRetention=20s', 'quotaBytes=300000'],
    script: maintenanceScript(),
    boot: ['n1', 'n2', 'n3'],
  },
  'users and roles, with their passwords and permissions': {
    members: 1,
    script: authScript(),
    boot: ['n1'],
    asks: [
      ...['user list', 'user get alice --detail', 'role list', 'auth enable', 'get app/1'],
      ...['--user=alice:pw get app/1', '--user=alice:pw get other', '--user=alice:no get app/1'],
      ...['--user=cn:x get app/1', '--user=root:rt get other', '--user=root:rt user delete alice'],
    ],
  },
  'one of three, alone with --force-new-cluster': {
    members: 3,
    script: failoverScript(),
    boot: ['n2'],
    flags: ['--force-new-cluster'],
    only: true,
  },
}

/** Test cases that load data dirs written by a real etcd 3.4, from `tests/fixtures/datadir`. */
export const DATA_DIR_IMPORT_TEST_CASES = {
  'three members': { sample: 'b-three', boot: ['m1', 'm2', 'm3'] },
  'one of three, with --force-new-cluster': {
    sample: 'b-three',
    boot: ['m2'],
    flags: ['--force-new-cluster', 'm2'],
  },
  'one member with snapshots': { sample: 'c-snapshots', boot: ['snappy'] },
}

function puts(count) {
  return Array.from({ length: count }, (_, i) => `etcdctl put k${i % 8} v${count}-${i}\n`).join('')
}

function singleMemberScript() {
  return 'wait until leader\netcdctl put a 1\netcdctl put b 2\netcdctl put a 3\netcdctl del b\netcdctl put c "x y"\nwait 2s\n'
}

function failoverScript() {
  return `wait until leader
etcdctl put k1 v1
crash leader
wait until leader
etcdctl put k2 v2
etcdctl put k1 again
partition n1 | n2 n3
wait 5s
etcdctl put k3 v3 &
heal
wait 5s
etcdctl del k2
etcdctl put last one
restart n1
restart n2
restart n3
wait until healthy
wait 3s
`
}

/** Returns a script with partitions, leader crashes and overwritten uncommitted entries, in which n4 replaces n2. */
function churnScript(urls) {
  return `wait until healthy
${puts(12)}partition n1 | n2 n3
etcdctl --endpoints=http://127.0.0.1:1 put lost 1 &
wait 6s
heal
wait until healthy
${puts(8)}crash leader
wait until leader
${puts(9)}restart n1
restart n2
restart n3
wait until healthy
partition n3 | n1 n2
wait 4s
${puts(3)}heal
wait until healthy
etcdctl member add n4 --peer-urls=${urls.n4}
start n4
wait until healthy
${puts(14)}etcdctl member remove $n2
wait 3s
crash leader
wait until leader
${puts(13)}restart n1
restart n3
restart n4
wait until healthy
wait 3s
`
}

function authScript() {
  return `wait until leader
etcdctl user add root:rt
etcdctl user add alice:pw
etcdctl user add cn --no-password
etcdctl role add r
etcdctl role grant-permission r readwrite app/ --prefix
etcdctl role grant-permission r write other
etcdctl user grant-role alice r
etcdctl put app/1 1
etcdctl put other 1
wait 3s
`
}

function maintenanceScript() {
  return `wait until leader
etcdctl put plain 1
etcdctl lease grant 3600
etcdctl lease grant 7200
etcdctl lease grant 2
printf 'ver("plain") = "1"\\n\\nput t1 a\\nput t2 b\\ndel plain\\n\\nput never x\\n' | etcdctl txn
printf 'mod("t1") > "100"\\n\\nput never x\\n\\nput t3 c\\nget t1\\n' | etcdctl txn
etcdctl put held 1 --lease=LEASE1
etcdctl put held2 2 --lease=LEASE1
etcdctl put held3 3 --lease=LEASE2
etcdctl put held2 moved --lease=LEASE2
etcdctl put held3 freed
wait 4s
${puts(40)}etcdctl compaction 20
etcdctl compaction 30 --physical
${puts(10)}wait 45s
etcdctl defrag
crash leader
wait until leader
etcdctl put after 1
restart n1
restart n2
restart n3
wait until healthy
${Array.from({ length: 12 }, (_, i) => `etcdctl put big${i} ${'x'.repeat(30_000)}\n`).join('')}wait 3s
etcdctl del big3
wait 3s
`
}
