/** Checks the effects that a caption announces or rules out, from its English text, against what the run does next. */
import { formatEventCaption } from '../../../src/i18n/captions.ts'
import { partsToPlainText } from '../../../src/i18n/text-part.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../../src/model/events/trace.ts'
import { isNetworkLinkUp } from '../../../src/model/frames/reachability.ts'
import type { World } from '../../../src/model/frames/world.ts'
import { comparePos, type Pos } from '../../../src/model/position.ts'
import type { ConsoleRun } from './console-play.ts'

interface Evidence {
  /** What the pattern has captured. */
  readonly words: readonly string[]
  readonly now: Pos
  readonly history: readonly TraceEvent[]
  /** Returns the events of a kind from now until the reader's next fault or repair. */
  readonly next: <K extends TraceEventKind>(kind: K) => readonly TraceEventOf<K>[]
  /** The simulated microseconds for which the reader leaves the cluster alone. */
  readonly calm: number
}

type Claim<E> = readonly [RegExp, (evidence: E) => boolean]

const SECOND = 1_000_000
/** An effect that is announced must follow, unless the reader interferes within this time. */
const PATIENCE = 2.5 * SECOND

/** Returns whether the server logged that Raft took the snapshot that has just arrived. */
const isRestored = ({ words: [member], next, now }: Evidence): boolean =>
  next('log-line').some(
    (line) =>
      line.member === member && comparePos(line, now) === 0 && line.text.includes('restored snapshot'),
  )

const isVoteAnswered = ({ words: [voter, candidate], next, calm }: Evidence): boolean =>
  calm < PATIENCE ||
  next('sent').some(({ type, from, to }) => type.endsWith('VoteResp') && from === voter && to === candidate)

const lastBefore = <K extends TraceEventKind>({ history, now }: Evidence, kind: K, member?: string) =>
  history.findLast(
    (one): one is TraceEventOf<K> =>
      one.kind === kind && 'member' in one && one.member === member && comparePos(one, now) <= 0,
  )

/** The claims of an event's caption. Every pattern that matches applies. */
const EVENT_CLAIMS: readonly Claim<Evidence>[] = [
  [/^(\S+) receives \S+ snapshot.* (?:is|will be) installed/, isRestored],
  [/^(\S+) discards \S+ snapshot/, (evidence) => !isRestored(evidence)],
  [
    /^(\S+) discards .* already (?:committed|has) entry (\d+)/,
    (evidence) =>
      (lastBefore(evidence, 'committed', evidence.words[0])?.to ?? Infinity) >= Number(evidence.words[1]) ||
      (lastBefore(evidence, 'snapshot-received', evidence.words[0])?.lastBefore ?? 0) >=
        Number(evidence.words[1]),
  ],
  [
    /^(\S+) discards .* is already in term (\d+)/,
    ({ words: [member, term], next }) =>
      next('log-line').some(
        (line) => line.member === member && line.text.includes(`[term: ${term}] ignored a MsgSnap`),
      ),
  ],
  [
    /sends (\S+) a snapshot.*\. \1 needs entries before (\d+)/,
    (evidence) =>
      (lastBefore(evidence, 'applied', evidence.words[0])?.index ?? 0) < Number(evidence.words[1]) - 1,
  ],
  [/^(\S+) rejects (\S+)’s (?:pre-)?vote request/, isVoteAnswered],
  [/^(\S+) grants (\S+) its/, isVoteAnswered],
  [
    /^(\S+) asked (\S+) for earlier entries.* the leader goes back/,
    ({ words: [member, leader], next, calm, history, now }) => {
      const rejected = history.find((one) => one.kind === 'append-rejected' && comparePos(one, now) === 0)
      return (
        calm < PATIENCE ||
        next('sent').some(
          ({ type, from, to, index }) =>
            from === leader &&
            to === member &&
            (type === 'MsgSnap' ||
              (type === 'MsgApp' && rejected?.kind === 'append-rejected' && index < rejected.prev.index)),
        )
      )
    },
  ],
  [
    /^(\S+) forwards the write to (\S+)\./,
    ({ words: [member, leader], next, calm }) =>
      calm < PATIENCE ||
      next('sent').some(({ type, from, to }) => type === 'MsgProp' && from === member && to === leader),
  ],
  [
    /^Leadership will transfer to (\S+),/,
    ({ words: [member], next, calm }) =>
      calm < PATIENCE ||
      next('election').some((one) => one.member === member && one.result === 'won' && !one.pre),
  ],
  [
    /^(\S+) is elected leader.* now prevent another election/,
    ({ words: [member], next, now }) =>
      !next('role').some(
        (one) => one.member === member && one.from === 'leader' && one.at < now.at + SECOND / 2,
      ),
  ],
  [
    /^Lease .* so (\S+) revokes it and deletes/,
    ({ next, calm }) => calm < PATIENCE || next('applied').some(({ change }) => change?.effect === 'deleted'),
  ],
  [
    /is lost\. It (?:got no response|is not in the new leader’s log)/,
    ({ history, now }) => {
      const lost = history.find((one) => one.kind === 'write-lost' && comparePos(one, now) === 0)
      return (
        lost?.kind !== 'write-lost' ||
        !commits(
          lost.request,
          history,
          history.filter((one) => one.kind === 'committed'),
        )
      )
    },
  ],
]

function commits(
  request: number,
  history: readonly TraceEvent[],
  committed: readonly TraceEventOf<'committed'>[],
): boolean {
  return history.some(
    (event) =>
      event.kind === 'appended' &&
      event.own &&
      event.entries.some(
        ({ asked, index, term }) =>
          asked?.request === request &&
          committed.some((one) => one.leads && one.term === term && one.from <= index && index <= one.to),
      ),
  )
}

type StateEvidence = Evidence & { readonly world: World }

/** Returns whether nothing commits that was appended from now on. An earlier entry's acknowledgment may be in flight. */
const commitsNothingNew = ({ next }: Evidence): boolean =>
  !next('appended').some(
    ({ own, member, term, first }) =>
      own && next('committed').some((one) => one.member === member && one.term === term && one.to >= first),
  )

/** Returns whether an election is won, or the reader does not wait for one. */
const electsLeader = ({ next, calm }: Evidence): boolean =>
  calm < 8 * SECOND || next('election').some(({ result, pre }) => result === 'won' && !pre)

const hearsNobody = ({ words: [member = ''], world: { members, links } }: StateEvidence): boolean =>
  members.every(
    ({ name, status }) => name === member || status !== 'running' || !isNetworkLinkUp(links, name, member),
  )

const listWaiting = ({ clients }: World) =>
  clients[0]!.requests.filter(
    ({ state, what }) => state === 'waiting' && what.verb !== 'watch' && what.verb !== 'lease-keep-alive',
  )

/** The claims of a caption that describes the present. */
const STATE_CLAIMS: readonly Claim<StateEvidence>[] = [
  [/[Nn]o write can commit|cannot elect a leader or commit/, commitsNothingNew],
  [/^The majority has no leader|The first follower whose|until a candidate wins/, electsLeader],
  [/(\S+) hears nobody/, hearsNobody],
  [
    /(\S+) cannot reach a majority/,
    // The messages of a deaf member do reach the others.
    (evidence) => {
      const {
        words: [member = ''],
        world: { members, links },
      } = evidence
      return (
        !hearsNobody(evidence) ||
        members.some(({ name, status }) => status !== 'running' || !isNetworkLinkUp(links, member, name))
      )
    },
  ],
  [
    /(\S+) (?:hears nobody|has no majority),.* prevent an election/,
    ({ words: [leader], world }) =>
      world.members.some(({ name, lead }) => name !== leader && lead === leader),
  ],
  [/^(\S+) .* CheckQuorum is off/, ({ next }) => next('quorum-lost').length === 0],
  [
    /^(\S+) .* until it steps down/,
    ({ words: [leader], next, calm }) =>
      calm < 5 * SECOND || next('role').some(({ member }) => member === leader),
  ],
  [/^No member can win/, ({ next }) => !next('election').some(({ result, pre }) => result === 'won' && !pre)],
  [
    /(\S+) needs a (?:leader first|new one)/,
    ({ words: [member = ''], world: { members, links } }) => {
      const { lead, term } = members.find(({ name }) => name === member)!
      return !members.some(
        (one) =>
          one.name === lead &&
          one.name !== member &&
          one.status === 'running' &&
          one.role === 'leader' &&
          one.term === term &&
          isNetworkLinkUp(links, lead, member),
      )
    },
  ],
  [
    /^Your (?:earlier )?write cannot commit/,
    ({ world, history, next }) =>
      listWaiting(world).some(
        ({ request, what }) =>
          ['put', 'del'].includes(what.verb) && !commits(request, history, next('committed')),
      ),
  ],
  [
    /^Your (?:earlier )?\w+ cannot finish/,
    ({ world, next }) =>
      listWaiting(world).some(
        ({ request }) => !next('client-done').some((one) => one.request === request && one.status === 'ok'),
      ),
  ],
]

/** Returns the contradictions, each as its kind and its details. */
export function listFalseEffects({ samples, history }: ConsoleRun): readonly (readonly [string, string])[] {
  const faults = history.filter(
    (one) => one.kind === 'input' && !['client', 'interrupt'].includes(one.input.kind),
  )
  const check = <E>(claims: readonly Claim<Evidence & E>[], text: string, now: Pos, more: E) =>
    claims.flatMap(([pattern, holds]) => {
      const words = pattern.exec(text)?.slice(1)
      if (words === undefined) return []
      const end = faults.find((one) => comparePos(one, now) > 0) ?? history.at(-1)!
      const next = <K extends TraceEventKind>(kind: K) =>
        history.filter(
          (one): one is TraceEventOf<K> => one.kind === kind && comparePos(one, now) >= 0 && one.id < end.id,
        )
      const isTrue = holds({ words, now, history, next, calm: end.at - now.at, ...more })
      return isTrue ? [] : [[`the run belies ${pattern.source}`, `“${text}” at ${now.at}`] as const]
    })
  return [
    // The event list shows the caption of any event.
    ...history.flatMap((event) =>
      check(EVENT_CLAIMS, partsToPlainText(formatEventCaption(event, 'en') ?? []), event, {}),
    ),
    ...samples.flatMap(({ caption, pos, world }) => check(STATE_CLAIMS, caption.text, pos, { world })),
  ]
}
