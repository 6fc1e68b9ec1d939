import { pageConfig } from '../src/model/recording/config.ts'
import { encodeRecording } from '../src/model/recording/encode-recording.ts'
import { longLog } from './long-log.ts'

/** One fixed moment of one fixed run: how to get there, by what a reader or `window.etcdscope` can do. */
export interface PictureMoment {
  readonly name: string
  /** The run, as the address says it; seed 7 with five members without. */
  readonly run?: string
  /** A run that no address can hold, as a saved recording: it is opened in the page. */
  readonly recording?: () => unknown
  readonly lines: readonly string[]
  /** Where the playhead then goes, in order: times or landmarks. */
  readonly seeks: readonly string[]
  /** Steps taken from there, in events. */
  readonly steps?: number
  readonly select?: string
  readonly lens?: string
  /** A button to press when it is there: the question of the why-card. */
  readonly press?: string
  /** At least so many messages are under way; with fewer the picture is not the one meant. */
  readonly inFlight?: number
  /** The highest term must be at least this; otherwise the picture is not the one meant. */
  readonly term?: number
  /** What the reader then does in the page, since no address holds it: goes back and acts there, which leaves an old branch. */
  readonly back?: readonly { readonly seek: string; readonly lines: readonly string[] }[]
  /** The page's worker dies once it is drawn. */
  readonly dies?: boolean
}

/** n4 leads seed 7: it is cut off with n5, takes a write that cannot commit, and the others elect another. */
const TO_TWO_LOGS = [
  'wait until leader',
  'wait 3s',
  'partition n4 n5 | n1 n2 n3',
  'etcdctl --endpoints=http://127.0.0.1:42379 put colour gold &',
  'wait 3s',
] as const

/** Three written, one cut off meanwhile: it asks for votes with an old log. */
const TO_STALE_LOG = [
  'wait until leader',
  'wait 2s',
  'partition n5 | n1 n2 n3 n4',
  'etcdctl put colour green',
  'etcdctl put shape round',
  'heal',
  'crash leader',
  'wait 1s',
  'campaign n5',
  'wait 30ms',
] as const

/** Without pre-vote, each of 38 campaigns raises the term by one. */
const TO_TERM_40 = encodeRecording({
  version: 1,
  seed: 7,
  config: { ...pageConfig(5), preVote: false },
  inputs: Array.from({ length: 38 }, (_, i) => ({
    pos: { at: 4_000_000 + i * 10_000, seq: 0 },
    input: { kind: 'campaign', member: 'n1' },
  })),
})

const LONG_KEY = `/registry/services/endpoints/kube-system/${'a-rather-long-name/'.repeat(8)}end`

/** The pictures that are looked at, in the order of a run's life. */
export const MOMENTS: readonly PictureMoment[] = [
  { name: 'boot', lines: [], seeks: ['0.000s'] },
  {
    name: 'election',
    lines: ['wait until leader'],
    seeks: ['0.000s', 'next election'],
    steps: -3,
  },
  { name: 'calm', lines: ['wait until leader', 'wait 4s'], seeks: [] },
  {
    name: 'write',
    lines: ['wait until leader', 'wait 2s', 'etcdctl put colour red'],
    seeks: ['previous commit'],
    select: 'client:you',
  },
  {
    name: 'crash',
    lines: ['wait until leader', 'wait 3s', 'crash leader'],
    seeks: [],
    select: 'member:n4',
  },
  { name: 'partition', lines: TO_TWO_LOGS, seeks: ['previous election'], steps: 4 },
  { name: 'two-logs', lines: TO_TWO_LOGS, seeks: [] },
  {
    name: 'truncation',
    lines: [...TO_TWO_LOGS, 'heal', 'wait 2s'],
    seeks: ['previous fault'],
    steps: 30,
  },
  {
    name: 'old-branches',
    lines: ['wait until leader', 'wait 2s', 'crash leader', 'wait 3s'],
    seeks: [],
    back: [
      { seek: '2.5s', lines: ['partition n4 n5 | n1 n2 n3', 'wait 3s'] },
      { seek: '4s', lines: ['pause n2', 'wait 2s'] },
    ],
  },
  { name: 'why', lines: TO_TWO_LOGS, seeks: ['previous election'], press: 'why?' },
  { name: 'refusal', lines: TO_STALE_LOG, seeks: [] },
  { name: 'three', run: 'seed=7&members=3', lines: ['wait until leader', 'wait 2s'], seeks: [] },
  {
    name: 'seven',
    run: 'seed=3&members=7',
    lines: ['wait until leader', 'wait 2s', 'partition n1 n2 n3 | n4 n5 n6 n7', 'wait 2s'],
    seeks: [],
  },
  {
    name: 'nine-walls',
    run: 'seed=3&members=9',
    lines: ['wait until leader', 'wait 2s', 'partition n1 n2 n3 n4 | n5 n6 n7 n8 n9', 'wait 2s'],
    seeks: [],
    select: 'member:n1',
  },
  {
    name: 'three-groups',
    lines: ['wait until leader', 'wait 2s', 'partition n1 n2 | n3 n4 | n5', 'wait 700ms'],
    seeks: [],
  },
  {
    name: 'crowd',
    run: 'seed=3&members=9&set.latencyMs=800&set.electionMs=5000&set.lossPermille=50&set.workload=150',
    lines: ['wait until leader', 'wait 3s'],
    seeks: [],
    inFlight: 400,
  },
  {
    name: 'paused-and-down',
    lines: ['wait until leader', 'wait 2s', 'crash n1', 'pause n2', 'pause n3', 'wait 600ms'],
    seeks: [],
    select: 'member:n2',
  },
  {
    name: 'learner',
    lines: [
      'wait until leader',
      'wait 2s',
      'wait 4s',
      'etcdctl member add n6 --learner --peer-urls=http://127.0.0.1:62380',
      'start n6',
      'wait 2s',
      'crash n1',
      'pause n2',
      'wait 600ms',
    ],
    seeks: [],
    select: 'member:n6',
  },
  {
    name: 'removed',
    lines: ['wait until leader', 'wait 6s', 'etcdctl member remove $n5', 'wait 1s', 'crash n1', 'wait 500ms'],
    seeks: [],
    lens: 'members',
  },
  {
    name: 'joint',
    lines: [
      'wait until leader',
      'wait 2s',
      'reconfigure n1 n4 n6 --explicit',
      'wait 1s',
      'start n6',
      'wait 1s',
      'crash n5',
      'campaign n1',
      'wait 30ms',
    ],
    seeks: [],
    select: 'member:n1',
    lens: 'members',
  },
  { name: 'term-40', run: `r=${TO_TERM_40}`, lines: [], seeks: ['6.5s'], term: 40 },
  {
    name: 'long-keys',
    lines: [
      'wait until leader',
      `etcdctl put ${LONG_KEY} ${'v'.repeat(200)}`,
      'etcdctl put 颜色/背景/默认值/很长的键名 深红色，带一点橙色的那种很长的值',
      'etcdctl get 颜色/背景/默认值/很长的键名',
    ],
    seeks: [],
    select: 'client:you',
  },
  {
    name: 'long-log',
    run: 'seed=7&set.workload=200',
    lines: [],
    seeks: ['6.2s'],
  },
  {
    name: 'long-log-100000',
    recording: longLog,
    lines: [],
    seeks: ['4.1s'],
    lens: 'log',
  },
  {
    name: 'violation',
    run: 'seed=2&members=3&set.rulesOff=majority-quorum',
    lines: ['wait until leader', 'wait 1s', 'partition n1 | n2 n3', 'campaign n1', 'wait 5s'],
    seeks: ['0.000s', 'next violation'],
  },
  {
    name: 'keys',
    lines: [
      'wait until leader',
      'etcdctl put a 1',
      'etcdctl put b 1',
      'etcdctl put a 2',
      'etcdctl del b',
      'etcdctl lease grant 60',
      'etcdctl compaction 3',
      'etcdctl put b 2',
      'etcdctl put 颜色/背景 深红色',
      'etcdctl watch --prefix a &',
      'wait 500ms',
    ],
    seeks: [],
    select: 'key:YQ',
    lens: 'keys',
  },
  {
    name: 'disk',
    run: 'seed=7&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2',
    lines: ['wait until leader', 'wait 14s', 'etcdctl put 颜色/背景/默认值/很长的键名 red'],
    seeks: [],
    select: 'entry:n4:20',
    lens: 'disk',
  },
  {
    name: 'console',
    lines: [
      'wait until leader',
      'etcdctl put colour red',
      'etcdctl get colour -w json',
      'etcdctl endpoint status --cluster -w table',
      'etcdctl lease grant 60',
      'etcdctl watch --prefix co &',
      `etcdctl put ${LONG_KEY} 颜色`,
      'etcdctl put colour green',
      'wait 500ms',
    ],
    seeks: [],
    lens: 'console',
  },
  {
    name: 'metrics',
    lines: [
      'wait until leader',
      'wait 6s',
      'crash leader',
      'wait until leader',
      'slow-disk leader 200ms',
      'wait 40s',
    ],
    seeks: [],
    lens: 'metrics',
  },
  { name: 'worker-dead', lines: ['wait until leader', 'wait 2s'], seeks: [], dies: true },
]
