import {
  client,
  clientWord,
  copy,
  diskFile,
  flag,
  groups,
  member,
  messageType,
  micros,
  oneOf,
  optional,
  path,
  percent,
  permille,
  release,
  request,
  serverFlags,
  targets,
  text,
  truth,
  voters,
  whole,
  type InputField,
  type OptionalField,
} from './input-fields.ts'

export type { Name } from '../name.ts'

/** One kind of Input. */
export interface InputSpec {
  /** What it carries in a recording. */
  readonly fields: Readonly<Record<string, InputField<unknown>>>
  /** How lab script says it, its fields in braces; none when only the page or an etcdctl line makes one. */
  readonly lines: readonly string[]
  /**
   * How often the swarm does it, relative to the others. 0 is never: for damage to a disk, since no promise of etcd holds when
   * somebody tampers with what it wrote, and for what the swarm does in another way or could not undo by itself.
   */
  readonly swarm: number
  /** For what lasts: the fields with which it is over. */
  readonly calm?: Readonly<Record<string, unknown>>
}

const MOST = Number.MAX_SAFE_INTEGER

/**
 * What changes the world, and is recorded with its position. Typed and resolved: `crash leader` is recorded as the member it
 * meant. Members are named, never indexed.
 *
 * A kind is described here; the types, the parser of recordings, lab script, its completion and the swarm follow. The compiler
 * then asks for its effect (`engine/sim/faults`) and for its words and sign (`i18n/inputs`), and a test for its line in
 * `docs/lab-script.md`.
 */
export const INPUTS = {
  // processes
  /** The process dies at once. What no fsync had covered is lost. */
  crash: {
    fields: { member: member() },
    lines: ['crash {member}'],
    swarm: 5,
  },
  /** A new process on the same disk. With `--force-new-cluster` it makes itself the only member of its cluster. */
  restart: {
    fields: {
      member: member(),
      /** Its --quota-backend-bytes from now on. */
      quotaBytes: optional(whole(1_000_000_000_000, '2147483648')),
      forceNewCluster: flag('--force-new-cluster'),
      /** What it is from now on. */
      release: optional(release),
      /** What only its server is told from now on, in the place of all that it was told so far. */
      flags: optional(serverFlags),
    },
    lines: [
      'restart {member}',
      'start {member} {forceNewCluster}',
      'start {member} --release {release}',
      'start {member} --quota-backend-bytes {quotaBytes}',
      'restart {member} {forceNewCluster}',
      'restart {member} --release {release}',
      'restart {member} --quota-backend-bytes {quotaBytes}',
      'start {member} {flags}',
      'restart {member} {flags}',
    ],
    swarm: 9,
  },
  /** A process of a member that is down: of one that was added while the cluster ran it may be the first. */
  start: {
    fields: { member: member('n6') },
    lines: ['start {member}'],
    swarm: 0,
  },
  /**
   * A process is started by hand, `etcd --name n4 …`. On a disk without a log its flags decide which cluster it begins, or joins; on any
   * other the log does.
   */
  launch: {
    fields: {
      member: member('n4'),
      /** Its --name, when that is not the machine's. */
      name: optional(text(256)),
      /** --initial-advertise-peer-urls, when --initial-cluster says something else. */
      peerURLs: optional(text(1024)),
      /** --initial-cluster, and its token. */
      cluster: text(4096),
      token: text(256),
      /** --initial-cluster-state existing */
      joins: flag('existing'),
      /** --advertise-client-urls, when they are not what they were. */
      clientURLs: optional(text(1024)),
      /** Another --data-dir than the last; files that `client` has there are its. */
      dir: optional(path),
      client: optional(client),
      quotaBytes: optional(whole(1_000_000_000_000)),
      flags: optional(serverFlags),
      forceNewCluster: flag('--force-new-cluster'),
    },
    lines: [],
    swarm: 0,
  },
  /** A clean end (SIGTERM): a leader hands over first. */
  stop: {
    fields: { member: member() },
    lines: ['stop {member}'],
    swarm: 1,
  },
  /** Its etcd is replaced: the process ends cleanly, and the next one, of that release, starts on its disk. */
  upgrade: {
    fields: { member: member(), release },
    lines: ['upgrade {member} {release}'],
    swarm: 0,
  },
  /** The process stands still (SIGSTOP): its timers stop, and messages wait. */
  pause: {
    fields: { member: member() },
    lines: ['pause {member}'],
    swarm: 3,
  },
  /** A paused process goes on (SIGCONT). */
  resume: {
    fields: { member: member() },
    lines: ['resume {member}'],
    swarm: 6,
  },
  // raft
  /** The member asks for votes now, as if its election timer had fired. */
  campaign: {
    fields: { member: member() },
    lines: ['campaign {member}'],
    swarm: 2,
  },
  /**
   * Every election timer that runs has been drawn from the longer half of its range, as chance does now and then. So a story can
   * wait until the old leader is no longer trusted and then say who stands first. The next draw is by chance again.
   */
  'long-timers': {
    fields: {},
    lines: ['long-timers'],
    swarm: 0,
  },
  /** The leader hands over to this member. */
  transfer: {
    fields: { member: member() },
    lines: ['transfer {member}'],
    swarm: 2,
  },
  /** Ends a joint configuration that was to stand until then. */
  'leave-joint': {
    fields: {},
    lines: ['reconfigure leave'],
    swarm: 0,
  },
  /**
   * The cluster goes to these voters at once, by joint consensus; etcd 3.4 has no command for it. `explicit`: the joint
   * configuration stands until `leave-joint`.
   */
  reconfigure: {
    fields: { voters, explicit: truth('--explicit') },
    lines: ['reconfigure {voters} {explicit}'],
    swarm: 0,
  },
  // network
  /** Only members of one group reach each other. Replaces an earlier partition. */
  partition: {
    fields: { groups },
    lines: ['partition {groups}'],
    swarm: 3,
  },
  /** Ends the partition and every single cut. */
  heal: {
    fields: {},
    lines: ['heal'],
    swarm: 4,
  },
  /** Messages from the one to the other are lost; those the other way are not. */
  cut: {
    fields: { from: member('n1'), to: member('n2') },
    lines: ['cut {from} -> {to}'],
    swarm: 4,
  },
  /** Ends a single cut. */
  mend: {
    fields: { from: member('n1'), to: member('n2') },
    lines: ['mend {from} -> {to}'],
    swarm: 5,
  },
  /** One message that is under way is lost. */
  drop: {
    /** Its number in the run: the `msg` of the event that sent it. */
    fields: { message: whole(MOST) },
    lines: [],
    swarm: 4,
  },
  /** The next message of that type on that link is lost. */
  'drop-next': {
    fields: { type: messageType, from: member('n1'), to: member('n3') },
    lines: ['drop next {type} from {from} to {to}'],
    swarm: 4,
  },
  /** One message that is under way arrives a second time. */
  duplicate: {
    fields: { message: whole(MOST) },
    lines: [],
    swarm: 3,
  },
  /** The next message of that type on that link arrives twice. */
  'duplicate-next': {
    fields: { type: messageType, from: member('n1'), to: member('n3') },
    lines: ['duplicate next {type} from {from} to {to}'],
    swarm: 3,
  },
  /** One message that is under way arrives later. */
  delay: {
    fields: { message: whole(MOST), micros: micros('50ms') },
    lines: [],
    swarm: 3,
  },
  /** The network loses that share of the messages between members. */
  loss: {
    fields: { permille: permille('5%') },
    lines: ['loss {permille}'],
    swarm: 2,
    calm: { permille: 0 },
  },
  /** Messages from the one to the other take that long. */
  latency: {
    fields: { from: member('n1'), to: member('n2'), micros: micros('80ms', 60, 60, 60, 400, 4000) },
    lines: ['latency {from} -> {to} {micros}'],
    swarm: 2,
  },
  /** Every message takes up to that much longer. */
  jitter: {
    fields: { micros: micros('20ms', 40) },
    lines: ['jitter {micros}'],
    swarm: 1,
  },
  /** The member's clock goes that fast: its heartbeats, and its patience. */
  clock: {
    fields: { member: member(), percent: percent('150%') },
    lines: ['clock {member} {percent}'],
    swarm: 2,
    calm: { percent: 100 },
  },
  // disks
  /** Every fsync of the member ends at once, and writes nothing: whatever is not on the disk yet is lost with the power. */
  'fsync-lies': {
    fields: { member: member(), lies: truth('off', false) },
    lines: ['fsync-lies {member} {lies}'],
    swarm: 0,
  },
  /** Every fsync of the member takes that long. */
  'slow-disk': {
    fields: { member: member(), micros: micros('200ms', 8, 8, 400, 400, 6000) },
    lines: ['slow-disk {member} {micros}'],
    swarm: 3,
  },
  /** The power goes in the middle of the next write of the member. */
  'torn-write': {
    fields: { member: member() },
    lines: ['torn-write {member}'],
    swarm: 2,
  },
  /** No file of the member can grow, until `off`. */
  'disk-full': {
    fields: { member: member(), full: truth('off', false) },
    lines: ['disk-full {member} {full}'],
    swarm: 1,
    calm: { full: false },
  },
  /** The byte at that offset turns over. Nobody notices before it is read. */
  'flip-byte': {
    fields: { member: member(), file: diskFile('wal'), offset: whole(MOST, '4100') },
    lines: ['flip-byte {member} {file} {offset}'],
    swarm: 0,
  },
  /** One bit somewhere in a file turns over. */
  'bit-rot': {
    fields: { member: member(), file: diskFile('db') },
    lines: ['bit-rot {member} {file}'],
    swarm: 0,
  },
  /** The data dir of a member that is down is deleted. */
  wipe: {
    fields: { member: member() },
    lines: ['wipe {member}'],
    swarm: 0,
  },
  /** Copies the data dir of a member under a name. */
  'copy-dir': {
    fields: { member: member(), as: copy },
    lines: ['copy-dir {member} as {as}'],
    swarm: 0,
  },
  /** Replaces the data dir of a member that is down by such a copy. */
  'put-back': {
    fields: { member: member(), copy },
    lines: ['put-back {member} {copy}'],
    swarm: 0,
  },
  // clients
  /** A client sends a request. */
  client: {
    fields: {
      client,
      request,
      to: targets,
      /** etcdctl's --command-timeout; not given: 5 s. */
      timeoutMicros: optional(micros('5s')),
      /** Who asks: what `authenticate` answered. */
      token: optional(text(64)),
    },
    lines: [],
    swarm: 0,
  },
  /** A client's process stands still: it renews nothing and hears nothing, until `off`. */
  stall: {
    fields: { client: clientWord, stalled: truth('off', false) },
    lines: ['stall {client} {stalled}'],
    swarm: 3,
  },
  /** A client ends one of its open requests: by Ctrl-C, or because its program has ended. */
  interrupt: {
    fields: { client, request: whole(MOST) },
    lines: [],
    swarm: 0,
  },
  /** A client makes the data directory `dir` of its file `path` (snapshot restore). */
  'restore-files': {
    fields: {
      client,
      path,
      dir: path,
      /** Whose it is to be, of `cluster`, written as on the command line; without these only the db is there. */
      name: optional(text(64)),
      cluster: optional(text(4096)),
      token: optional(text(256)),
      /** --bump-revision, with --mark-compacted. */
      bump: optional(whole(MOST)),
    },
    lines: [],
    swarm: 0,
  },
  /** A client opens a db of its own to write to it (etcdutl hashkv, defrag and migrate). */
  'write-db': {
    fields: {
      client,
      path,
      does: oneOf(['open', 'defragment', 'mark']),
      /** Of the layout that it is marked with; not given: none. */
      version: optional(text(32)),
    },
    lines: [],
    swarm: 0,
  },
} as const satisfies Readonly<Record<string, InputSpec>>

type Fields<K extends InputKind> = (typeof INPUTS)[K]['fields']
type Flat<T> = { readonly [F in keyof T]: T[F] }
type ValueOf<F> = F extends InputField<infer T> ? T : never
type RequiredFields<F> = {
  readonly [N in keyof F as F[N] extends OptionalField<unknown> ? never : N]: ValueOf<F[N]>
}
type OptionalFields<F> = {
  readonly [N in keyof F as F[N] extends OptionalField<unknown> ? N : never]?: ValueOf<F[N]>
}

export type InputKind = keyof typeof INPUTS
export type InputOf<K extends InputKind> = Flat<
  { readonly kind: K } & RequiredFields<Fields<K>> & OptionalFields<Fields<K>>
>
export type Input = { readonly [K in InputKind]: InputOf<K> }[InputKind]

export const INPUT_KINDS = Object.keys(INPUTS) as [InputKind, ...InputKind[]]

export function inputSpec(kind: InputKind): InputSpec {
  return INPUTS[kind]
}
