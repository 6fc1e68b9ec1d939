import type { Rng } from '../../src/base/rng.ts'

const MEMBERS = ['n1', 'n2', 'n3']

const member = (rng: Rng): string => rng.pick([...MEMBERS, 'leader', 'follower'])
const link = (rng: Rng, between: string): string => rng.pick([`n1 ${between} n2`, `n3 ${between} n1`])
const toggle = (rng: Rng): string => rng.pick(['', ' off'])
const message = (rng: Rng): string => `next ${rng.pick(['MsgApp', 'MsgVote'])} from ${link(rng, 'to')}`

function command(rng: Rng): string {
  return rng.pick([
    `etcdctl put ${rng.pick(['a', 'b', '"c d"'])} ${rng.between(1, 9)}`,
    `etcdctl put a 1 --endpoints=${rng.pick(MEMBERS)} &`,
    'etcdctl get "" --prefix -w json',
    'etcdctl get a --rev=$rev-1',
    'etcdctl compact $rev',
    'etcdctl watch a &',
    'etcdctl watch b',
    'etcdctl lease grant 5\netcdctl put a 2 --lease=$lease\netcdctl lease keep-alive $lease &',
    'etcdctl lock door &',
    'etcdctl member remove $n3',
    'etcdctl member add n4 --peer-urls=http://127.0.0.1:42380\nstart n4',
    'etcdctl endpoint status',
    'etcdctl put e <<< text',
    'ETCDCTL_WRITE_OUT=json etcdctl member list',
  ])
}

/** For each verb of lab script, a generator of one or a few lines. They need not succeed. */
export const LAB_LINE_GENERATORS: Readonly<Record<string, (rng: Rng) => string>> = {
  etcdctl: command,
  etcdutl: () => 'etcdctl snapshot save one.db --endpoints=n1\netcdutl snapshot status one.db',
  printf: () => String.raw`printf 'ver("a") = "0"\n\nput a 3\n\nget a\n\n' | etcdctl txn`,
  echo: () => 'echo piped | etcdctl put b',
  as: (rng) => `as c2 etcdctl ${rng.pick(['put a 4', 'watch a &', 'lock door &'])}`,
  etcd: (rng) => `stop n2\netcd --name n2${rng.pick(['', ' --snapshot-count 5', ' --nonsense'])}`,
  wait: (rng) =>
    `wait ${rng.pick(['3ms', '2s', '70s', 'until leader', 'until committed', 'until healthy', 'until n2 has entry 9 of term 2'])}`,
  write: (rng) =>
    `write ${rng.pick(['1', '4', '7 of 300 bytes'])}${rng.pick(['', '\nwait until committed'])}`,
  interrupt: (rng) => rng.pick(['interrupt', 'interrupt c1', 'interrupt c2']),
  restore: () => 'etcdctl snapshot save two.db --endpoints=n1\ncrash n3\nrestore n3 from two.db',
  set: (rng) => `set ${rng.pick(['latencyMs=20', 'fsyncMs=9', 'members=5', 'seed=99'])}`,
  crash: (rng) => `crash ${member(rng)}`,
  restart: (rng) => `restart ${member(rng)}${rng.pick(['', ' --snapshot-count 5'])}`,
  start: (rng) => `start ${member(rng)}`,
  stop: (rng) => `stop ${member(rng)}`,
  pause: (rng) => `pause ${member(rng)}`,
  resume: (rng) => `resume ${member(rng)}`,
  campaign: (rng) => `campaign ${member(rng)}`,
  'long-timers': () => 'long-timers',
  timer: (rng) => `timer ${member(rng)} 1100ms`,
  transfer: (rng) => `transfer ${member(rng)}`,
  reconfigure: (rng) => rng.pick(['reconfigure n1 n2 n4\nstart n4', 'reconfigure leave']),
  partition: (rng) => rng.pick(['partition n1 | n2 n3', 'partition n1 n2 | n3']),
  heal: () => 'heal',
  cut: (rng) => `cut ${link(rng, '->')}`,
  'restore-link': (rng) => `restore-link ${link(rng, '->')}`,
  drop: (rng) => `drop ${message(rng)}`,
  duplicate: (rng) => `duplicate ${message(rng)}`,
  delay: (rng) => `delay ${message(rng)} by 200ms`,
  loss: () => 'loss 5%',
  latency: (rng) => `latency ${link(rng, '->')} 80ms`,
  jitter: () => 'jitter 5ms',
  clock: (rng) => `clock ${member(rng)} 150%`,
  'fsync-lies': (rng) => `fsync-lies ${member(rng)}${toggle(rng)}`,
  'slow-disk': (rng) => `slow-disk ${member(rng)} 200ms`,
  'torn-write': (rng) => `torn-write ${member(rng)}`,
  'disk-full': (rng) => `disk-full ${member(rng)}${toggle(rng)}`,
  'flip-byte': (rng) => `flip-byte ${member(rng)} wal 100`,
  'bit-rot': (rng) => `bit-rot ${member(rng)} db`,
  wipe: (rng) => `wipe ${member(rng)}`,
  'copy-dir': () => 'copy-dir n2 as A',
  'restore-dir': () => 'copy-dir n1 as B\ncrash n1\nrestore-dir n1 B\nrestart n1',
  limit: () => 'limit snapshotCount 20',
  traffic: () => 'traffic\nwait 1s\ntraffic off',
  stall: (rng) => `stall c1${toggle(rng)}`,
}

/** Returns a random script: some settings, and then about equal shares of commands, waits and all other verbs. */
export function randomLabScript(rng: Rng): string {
  const header = [
    'set seed=7',
    'set release=3.5',
    'set members=3',
    'set "snapshot-count=30"',
    '# a comment',
    '',
  ]
  const lines = Array.from({ length: 12 }, () => {
    const verb = rng.chance(1, 2) ? rng.pick(Object.keys(LAB_LINE_GENERATORS)) : rng.pick(['etcdctl', 'wait'])
    return LAB_LINE_GENERATORS[verb]?.(rng)
  })
  return [...header.filter(() => rng.chance(1, 3)), 'wait until leader # first', ...lines].join('\n')
}
