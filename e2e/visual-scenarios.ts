import { defaultAppClusterConfig } from '../src/model/recording/config.ts'
import { RECORDING_VERSION } from '../src/model/recording/recording.ts'
import { encodeRecording } from '../src/model/recording/recording-link.ts'
import { getLongLogRecording } from './long-log.ts'

/**
 * A fixed moment in a fixed run for the visual tests, described by the user actions or `window.etcdscope` calls that
 * reach it.
 */
export interface VisualScenario {
  readonly name: string
  /** URL parameters that select the run. Defaults to seed 7 with five members. */
  readonly run?: string
  /** Returns a saved recording to load into the page, for a run that is too large for a URL. */
  readonly recording?: () => unknown
  readonly lines: readonly string[]
  /** Times or landmarks to seek to, in order, after running `lines`. */
  readonly seeks: readonly string[]
  /** Number of events to step after seeking. Negative values step backward. */
  readonly steps?: number
  readonly select?: string
  /** The stage's view, if it is not the cluster. */
  readonly view?: 'logs'
  readonly notation?: boolean
  readonly panel?: string
  /** Whether Details stay closed. By default they show `panel`, or the console. */
  readonly hidesDetails?: boolean
  /** If set, the test opens a why-card by pressing the why button, when one is visible. */
  readonly press?: string
  /** Minimum number of messages in flight. Guards against the scenario drifting from its purpose. */
  readonly inFlight?: number
  /** Minimum value of the highest term. Guards against the scenario drifting from its purpose. */
  readonly term?: number
  /** Whether to crash the page's worker after the scenario is drawn. */
  readonly crashesWorker?: boolean
}

/**
 * Lines that make logs diverge: n4, the leader with seed 7, is partitioned with n5 and accepts a write that cannot
 * commit, while the others elect a new leader.
 */
const DIVERGED_LOGS_LINES = [
  'wait until leader',
  'wait 3s',
  'partition n4 n5 | n1 n2 n3',
  'etcdctl --endpoints=http://127.0.0.1:42379 put colour gold &',
  'wait 3s',
] as const

/** Lines that make n5 miss two writes during a partition and then campaign with its stale log. */
const STALE_LOG_LINES = [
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
const TERM_40_RECORDING = encodeRecording({
  version: RECORDING_VERSION,
  seed: 7,
  config: { ...defaultAppClusterConfig(5), preVote: false },
  inputs: Array.from({ length: 38 }, (_, i) => ({
    pos: { at: 4_000_000 + i * 10_000, seq: 0 },
    input: { kind: 'campaign', member: 'n1' },
  })),
})

const LONG_KEY = `/registry/services/endpoints/kube-system/${'a-rather-long-name/'.repeat(8)}end`

/** The scenarios covered by the visual tests, roughly in the order in which they occur in a run. */
export const VISUAL_SCENARIOS: readonly VisualScenario[] = [
  { name: 'boot', lines: [], seeks: ['0.000s'] },
  {
    name: 'election',
    lines: ['wait until leader'],
    seeks: ['0.000s', 'next election'],
    steps: -3,
  },
  { name: 'playground', lines: ['wait until leader', 'wait 4s', 'crash n1'], seeks: [], hidesDetails: true },
  { name: 'idle', lines: ['wait until leader', 'wait 4s'], seeks: [] },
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
  { name: 'partition', lines: DIVERGED_LOGS_LINES, seeks: ['previous election'], steps: 4 },
  { name: 'two-logs', lines: DIVERGED_LOGS_LINES, seeks: [] },
  {
    name: 'truncation',
    lines: [...DIVERGED_LOGS_LINES, 'heal', 'wait 2s'],
    seeks: ['previous fault'],
    steps: 30,
  },
  { name: 'why', lines: DIVERGED_LOGS_LINES, seeks: ['previous election'], press: 'Why?' },
  { name: 'refusal', lines: STALE_LOG_LINES, seeks: [] },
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
  },
  { name: 'term-40', run: `r=${TERM_40_RECORDING}`, lines: [], seeks: ['6.5s'], term: 40 },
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
    seeks: ['3.2s'],
    view: 'logs',
  },
  {
    name: 'imported-long-log',
    recording: getLongLogRecording,
    lines: [],
    seeks: ['4.1s'],
    view: 'logs',
  },
  {
    name: 'violation',
    run: 'seed=2&members=3&set.rulesOff=majority-quorum',
    lines: ['wait until leader', 'wait 1s', 'partition n1 | n2 n3', 'campaign n1', 'wait 5s'],
    seeks: ['0.000s', 'next violation'],
  },
  {
    name: 'disk',
    run: 'seed=7&set.walSegmentBytes=2048&set.snapshotCount=20&set.maxWals=2',
    lines: ['wait until leader', 'wait 14s', 'etcdctl put 颜色/背景/默认值/很长的键名 red'],
    seeks: [],
    select: 'entry:n4:20',
    panel: 'disk',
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
    panel: 'console',
  },
  { name: 'logs-diverged', lines: DIVERGED_LOGS_LINES, seeks: [], view: 'logs', hidesDetails: true },
  { name: 'logs-notation', lines: STALE_LOG_LINES, seeks: [], view: 'logs', notation: true },
  {
    name: 'logs-entry',
    lines: ['wait until leader', 'wait 2s'],
    seeks: [],
    view: 'logs',
    select: 'entry:n2:12',
    hidesDetails: true,
  },
  { name: 'worker-dead', lines: ['wait until leader', 'wait 2s'], seeks: [], crashesWorker: true },
]
