import { quorumSize } from '../../../base/quorum.ts'
import {
  codeCaptionValue,
  countCaptionValue,
  memberCaptionValue,
  termCaptionValue,
  type CaptionValues,
} from '../../../model/story/caption-value.ts'
import type { StageLayer } from '../../../model/protocol/view/layers.ts'
import type {
  EntryLookup,
  Flight,
  MemberView,
  ClientRequestView,
  World,
} from '../../../model/protocol/view/world.ts'
import { SCRIPT_CLIENT_NAME, USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Input, Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { TourCaptionKey } from './tour-texts.ts'
import { termAtIndex } from '../../../model/explain/term-at-index.ts'

/** State from which the tour picks its step: the run at one moment, without the user's history. */
export interface TourClusterState {
  readonly world: World
  /** Returns the known flights, which may include past and future ones. */
  readonly flights: () => Iterable<Flight>
  readonly at: SimMicros
  /** Simulated time from the last crash to the election that followed it, or null until both have happened. */
  readonly failoverMicros: SimMicros | null
  readonly entryAt: EntryLookup
}

/** Action performed by a tour step's button. */
type TourStepAction =
  | { readonly kind: 'write'; readonly to: Name }
  | { readonly kind: 'act'; readonly input: Input }
  /** Advances to the next step. */
  | { readonly kind: 'continue' }

export interface TourStep {
  /** Topic of the step. Each topic is shown once, as long as there is another to show. */
  readonly id: TourStepId
  readonly captionKey: TourCaptionKey
  readonly facts: CaptionValues
  /** Layers that the step introduces, newest first. */
  readonly introduces: readonly StageLayer[]
  /** Time in seconds needed to read the caption and look at the stage. */
  readonly seconds: number
  /** Maximum playback speed during the step, so that messages in flight can be seen. */
  readonly speed: number
  /** Whether the step only leads up to an imminent event. Such steps are skipped with reduced motion. */
  readonly isPrelude: boolean
  readonly action: TourStepAction
  /** The member that the step shows from the inside, or null for the cluster view. */
  readonly inside: Name | null
}

export type TourStepId =
  | 'silent'
  | 'sent'
  | 'back'
  | 'write'
  | 'stored'
  | 'one'
  | 'down'
  | 'waits'
  | 'votes'
  | 'leads'
  | 'several'
  | 'wrote'
  | 'beats'
  | 'log'
  | 'commit'
  | 'term'
  | 'index'
  | 'inside'
  | 'revision'
  | 'whole'

/** The steps that the progress indicator counts, in order. The others are transitions and detours. */
export const COUNTED_STEPS: readonly TourStepId[] = [
  'write',
  'stored',
  'down',
  'waits',
  'votes',
  'leads',
  'beats',
  'log',
  'commit',
  'term',
  'index',
  'inside',
  'revision',
]

/** The client that writes when the tour advances by itself. */
export const DEMO_CLIENT_NAME = SCRIPT_CLIENT_NAME

/** A write pending for longer than this is blocked, not just in flight. */
const IN_FLIGHT_MICROS: SimMicros = 500_000
/** A write that took longer than this was waiting for a quorum. */
const STALLED_MICROS: SimMicros = 900_000

/** Returns the first applicable step not yet shown, or else the most recently shown one. */
export function pickTourStep(context: TourClusterState, seenSteps: readonly TourStepId[]): TourStep {
  const all = applicableSteps(deriveFacts(context), seenSteps)
  const again = seenSteps.findLast((id) => all.some((one) => one.id === id))
  const fresh = all.find(({ id }) => id === 'silent' || id === 'sent' || !seenSteps.includes(id))
  return fresh ?? all.find(({ id }) => id === again) ?? FINAL_STEP
}

/** Playback speed while only timers are running, in simulated seconds per real second. */
export const TOUR_IDLE_SPEED = 0.1

const CONTINUE = { kind: 'continue' } as const

const FINAL_STEP: TourStep = {
  id: 'whole',
  captionKey: 'whole',
  facts: {},
  introduces: ['menu'],
  seconds: 0,
  speed: TOUR_IDLE_SPEED,
  isPrelude: false,
  action: CONTINUE,
  inside: null,
}

/** Derives the facts about the run that the step rules use. */
function deriveFacts({ world, flights, at, failoverMicros, entryAt }: TourClusterState) {
  const { members, cluster } = world
  const up = members.filter(({ status }) => status === 'running')
  const down = members.filter(({ status }) => status === 'down')
  const leader = up.find(({ name, role }) => name === cluster.leader && role === 'leader')
  const putsBy = (client: Name): readonly Put[] =>
    (world.clients.find(({ name }) => name === client)?.requests ?? []).filter(isPut)
  const userPuts = putsBy(USER_CLIENT_NAME)
  const puts = [...putsBy(DEMO_CLIENT_NAME), ...userPuts].sort((a, b) => a.sentAt - b.sentAt)
  const answered = puts.findLast(({ state }) => state === 'ok')
  const word = answered?.what.key ?? mostUpToDate(members)?.list.items.at(-1)?.key ?? ''
  const terms = cluster.committed.runs.filter((run) => run.leader !== null)
  return {
    at,
    members,
    up,
    down,
    leader,
    quorum: quorumSize(members.length),
    last: puts.at(-1),
    answered,
    /** Whether the last successful write was the user's and not the demo client's. */
    isAnswerMine: userPuts.some((put) => put === answered),
    word,
    /** Counts the matching messages in flight. Few steps need this, so it is computed on demand. */
    countFlying: (matches: (flight: Flight) => boolean): number => {
      let count = 0
      for (const flight of flights()) {
        const { sent, arrivesAt, dropped } = flight
        if (sent.at <= at && at < Math.min(arrivesAt, dropped?.at ?? Infinity) && matches(flight)) count++
      }
      return count
    },
    entryAt,
    /** Whether a new leader has been elected since the start. */
    elected: leader !== undefined && leader.term > (terms[0]?.term ?? leader.term),
    ledIn: (term: number): Name | null => terms.find((run) => run.term === term)?.leader ?? null,
    /** Seconds without a leader after the last crash, or null. */
    gap: failoverMicros === null ? null : Math.max(1, Math.round(failoverMicros / 1_000_000)),
  }
}

type RunFacts = ReturnType<typeof deriveFacts>
type Put = ClientRequestView & { readonly what: { readonly verb: 'put' } }

function isPut(request: ClientRequestView): request is Put {
  return request.what.verb === 'put'
}

function mostUpToDate(members: readonly MemberView[]): MemberView | undefined {
  return [...members].sort((a, b) => b.revision - a.revision)[0]
}

/** Returns whether a key is confirmed in a member's key list. */
function hasConfirmedKey({ list }: MemberView, word: string): boolean {
  return list.items.some(({ key, unconfirmed }) => key === word && !unconfirmed)
}

/** Returns all steps that apply to the run, most important first. */
function applicableSteps(f: RunFacts, seenSteps: readonly TourStepId[]): readonly TourStep[] {
  if (f.up.length < f.quorum) return [noQuorumStep(f)]
  if (f.leader === undefined) return leaderlessSteps(f)
  const isTargetUp = f.up.some(({ name }) => name === f.last?.to)
  if (f.last?.state === 'waiting' && isTargetUp && f.at - f.last.sentAt < IN_FLIGHT_MICROS)
    return [sentStep(f.last, f.leader, seenSteps)]
  return [
    ...recoveredWriteSteps(f),
    ...(f.elected
      ? newLeaderSteps(f, f.leader)
      : [...maxFailuresSteps(f, f.leader), ...firstLeaderSteps(f, f.leader)]),
  ]
}

/** Returns the step for a write in flight. It shows as much of the write's way as the tour has introduced. */
function sentStep({ to, what }: Put, { name }: MemberView, seenSteps: readonly TourStepId[]): TourStep {
  const facts = { word: codeCaptionValue(what.key) }
  const prelude = { speed: 0.02, isPrelude: true }
  if (!seenSteps.includes('log'))
    return createStep('sent', 'sent', facts, { ...prelude, introduces: ['client'], seconds: 2.3 })
  if (to === name && seenSteps.includes('inside'))
    return createStep('sent', 'toWal', facts, { ...prelude, seconds: 6, inside: name })
  return createStep('sent', to === name ? 'replicating' : 'sent', facts, {
    ...prelude,
    introduces: ['quorum', 'disk'],
    seconds: 3.5,
  })
}

function createStep(
  id: TourStepId,
  captionKey: TourCaptionKey,
  facts: CaptionValues,
  rest: Partial<Pick<TourStep, 'introduces' | 'seconds' | 'speed' | 'isPrelude' | 'action' | 'inside'>> = {},
): TourStep {
  return {
    id,
    captionKey,
    facts,
    introduces: [],
    seconds: 5,
    speed: TOUR_IDLE_SPEED,
    isPrelude: false,
    action: CONTINUE,
    inside: null,
    ...rest,
  }
}

function noQuorumStep({ quorum, members, down }: RunFacts): TourStep {
  const first = down[0]
  const facts = { quorum: countCaptionValue(quorum), voters: countCaptionValue(members.length) }
  const action: TourStepAction =
    first === undefined ? CONTINUE : { kind: 'act', input: { kind: 'restart', member: first.name } }
  return createStep('silent', 'silent', facts, { introduces: ['client'], speed: 0.3, action })
}

/** Returns the step for a write that succeeded after waiting for a quorum. */
function recoveredWriteSteps({ answered, quorum }: RunFacts): readonly TourStep[] {
  if (answered === undefined || (answered.doneAt ?? 0) - answered.sentAt < STALLED_MICROS) return []
  return [
    createStep('back', 'back', {
      quorum: countCaptionValue(quorum),
      word: codeCaptionValue(answered.what.key),
    }),
  ]
}

/** Returns the steps for while the first leader is still in office. */
function firstLeaderSteps(
  { members, up, down, answered, word }: RunFacts,
  leader: MemberView,
): readonly TourStep[] {
  const crash: TourStepAction = { kind: 'act', input: { kind: 'crash', member: leader.name } }
  if (down.length > 1) return []
  if (down.length === 1) {
    const everywhere = up.every((one) => hasConfirmedKey(one, word))
    return [
      createStep('one', everywhere ? 'one' : 'oneSoon', { word: codeCaptionValue(word) }, { action: crash }),
    ]
  }
  if (answered === undefined) {
    const action: TourStepAction = { kind: 'write', to: leader.name }
    return [
      createStep('write', 'write', { voters: countCaptionValue(members.length) }, { seconds: 6, action }),
    ]
  }
  const soon = members.some((one) => !hasConfirmedKey(one, word))
  const facts = { word: codeCaptionValue(word), voters: countCaptionValue(members.length) }
  const [captionKey, seconds] = soon ? (['storedSoon', 3] as const) : (['stored', 2.2] as const)
  return [createStep('stored', captionKey, facts, { introduces: ['client'], seconds, action: crash })]
}

/** Returns the steps for when as many members are down as the quorum allows. */
function maxFailuresSteps(
  { up, down, quorum, answered, word }: RunFacts,
  leader: MemberView,
): readonly TourStep[] {
  if (down.length < 2 || up.length > quorum) return []
  const facts = { down: countCaptionValue(down.length), word: codeCaptionValue(word) }
  const isNew =
    answered !== undefined &&
    down.every((one) => !hasConfirmedKey(one, word)) &&
    hasConfirmedKey(leader, word)
  return isNew
    ? [
        createStep('wrote', 'wrote', facts, {
          introduces: ['client'],
          action: { kind: 'act', input: { kind: 'crash', member: leader.name } },
        }),
      ]
    : [createStep('several', 'several', facts, { action: { kind: 'write', to: leader.name } })]
}

/** Returns the steps for when there is no leader but enough members to elect one. */
function leaderlessSteps(f: RunFacts): readonly TourStep[] {
  const { up, down, word, answered, members, quorum, countFlying } = f
  const old = down.find(({ name }) => up.some(({ lead }) => lead === name))
  const facts: CaptionValues = {
    old: memberCaptionValue(old?.name),
    up: countCaptionValue(up.length),
    word: codeCaptionValue(word),
    quorum: countCaptionValue(quorum),
    voters: countCaptionValue(members.length),
  }
  const everywhere = up.every((one) => hasConfirmedKey(one, word))
  const isMine = f.isAnswerMine && answered?.to === old?.name
  const downs =
    old === undefined
      ? []
      : [
          createStep(
            'down',
            everywhere ? (isMine ? 'downMine' : 'down') : isMine ? 'downMineSoon' : 'downSoon',
            facts,
            {
              introduces: ['name'],
              seconds: 4,
            },
          ),
        ]
  const candidate = up.find(({ role, ballots }) => role === 'candidate' && ballots !== null)
  if (candidate === undefined) {
    const waits = createStep('waits', old === undefined ? 'waitsAll' : 'waits', facts, {
      introduces: ['timer', 'name'],
      seconds: 5,
    })
    return [...downs, waits]
  }
  const granted = (candidate.ballots?.votes ?? []).filter((vote) => vote.granted)
  const coming = countFlying(
    ({ type, to, reject, term }) =>
      type === 'MsgVoteResp' && !reject && to === candidate.name && term === candidate.term,
  )
  const others = granted.filter(({ voter }) => voter !== candidate.name).length + coming
  const more = {
    ...facts,
    candidate: memberCaptionValue(candidate.name),
    yes: countCaptionValue(others),
    votes: countCaptionValue(others + 1),
  }
  const voteOptions = { introduces: ['votes', 'timer', 'name'], speed: 0.012 } as const
  return [
    others < 2
      ? createStep('votes', others === 0 ? 'votesAsked' : 'votesOne', more, {
          ...voteOptions,
          seconds: others === 0 ? 2 : 1,
          isPrelude: true,
        })
      : createStep('votes', 'votes', more, { ...voteOptions, seconds: 4 }),
  ]
}

/** Returns the steps after an election: the new leader, its heartbeats, the log, commits, terms, indexes and its inside. */
function newLeaderSteps(f: RunFacts, leader: MemberView): readonly TourStep[] {
  const { members, word, quorum, gap, countFlying, entryAt, answered } = f
  const everywhere = members.every((one) => hasConfirmedKey(one, word))
  const facts: CaptionValues = {
    leader: memberCaptionValue(leader.name),
    word: codeCaptionValue(word),
    quorum: countCaptionValue(quorum),
    voters: countCaptionValue(members.length),
    seconds: countCaptionValue(gap ?? undefined),
  }
  const known = ['role', 'crown', 'votes', 'timer', 'name'] as const
  const beats = countFlying(({ type, from }) => type === 'MsgHeartbeat' && from === leader.name) > 0
  const writes = Array.from(
    { length: leader.last.index - leader.firstIndex + 1 },
    (_, i) => leader.firstIndex + i,
  )
    .flatMap((index) => entryAt(index, termAtIndex(leader, index), leader.name) ?? [])
    .filter(({ kind }) => kind === 'put')
  const applied = writes.filter(({ term, index }) => term === leader.term && index <= leader.applied)
  const young = applied.at(-1)
  const older = writes.findLast(({ term }) => term < leader.term)
  const oldLeader = older === undefined ? null : f.ledIn(older.term)
  return [
    createStep(
      'leads',
      !everywhere || gap === null ? 'leadsSoon' : gap === 1 ? 'leads' : 'leadsLate',
      facts,
      {
        introduces: known,
        seconds: 4,
      },
    ),
    ...maxFailuresSteps(f, leader),
    createStep('beats', 'beats', facts, {
      introduces: ['heartbeat', 'link', ...known],
      seconds: beats ? 5 : 0.6,
      speed: beats ? 0.004 : TOUR_IDLE_SPEED,
      isPrelude: !beats,
    }),
    createStep('log', everywhere ? 'log' : 'logSoon', facts, {
      introduces: ['log', 'commit', 'heartbeat', ...known],
      seconds: 4,
      action: { kind: 'write', to: leader.name },
    }),
    ...(young === undefined || older === undefined || oldLeader === null
      ? []
      : [
          createStep(
            'commit',
            'commit',
            { word: codeCaptionValue(young.key) },
            { introduces: ['commit', 'wal', 'quorum', 'disk'], seconds: 4 },
          ),
          createStep(
            'term',
            'term',
            {
              ...facts,
              word: codeCaptionValue(older.key),
              term: termCaptionValue(leader.term),
              before: termCaptionValue(older.term),
              old: memberCaptionValue(oldLeader),
            },
            { introduces: ['term', 'value'], seconds: 4.5 },
          ),
          createStep('index', 'index', {}, { introduces: ['index', 'message'], seconds: 3.5 }),
          createStep('inside', 'inside', facts, {
            inside: leader.name,
            action: { kind: 'write', to: leader.name },
          }),
          // The first write of the term introduced commits, and the second is made inside.
          ...(applied.length < 2 || answered === undefined
            ? []
            : [
                createStep(
                  'revision',
                  'revision',
                  {
                    word: codeCaptionValue(answered.what.key),
                    revision: codeCaptionValue(String(answered.revision)),
                  },
                  { inside: leader.name, seconds: 6 },
                ),
                { ...FINAL_STEP, facts: { word: codeCaptionValue(older.key) } },
              ]),
        ]),
  ]
}
