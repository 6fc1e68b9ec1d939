import { quorumOf } from '../../../base/quorum.ts'
import { code, count, memberFact, termFact, type Facts } from '../../../model/story/fact.ts'
import type { Sign } from '../../../model/protocol/view/signs.ts'
import type { Flight, MemberView, RequestView, World } from '../../../model/protocol/view/world.ts'
import { READER } from '../../../model/input/client-name.ts'
import type { Input, Name } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { EntryAt } from '../../scene/entry-at.ts'
import { writesOf } from '../../scene/writes.ts'
import type { OpeningSentence } from './texts.ts'

/** All that the opening is told from: the run at one moment, and nothing of what the reader did. */
export interface Now {
  readonly world: World
  readonly flights: Iterable<Flight>
  readonly at: SimMicros
  /** From the last crash to the election after it; null before there were both. */
  readonly tookOver: SimMicros | null
  readonly entryAt: EntryAt
}

/** What the one button beside a sentence does. */
export type Next =
  | { readonly does: 'write'; readonly to: Name }
  | { readonly does: 'act'; readonly input: Input }
  /** On to what is said next. */
  | { readonly does: 'go-on' }

export interface Telling {
  /** What it tells of. It is told once, as long as there is something else to tell. */
  readonly id: TellingId
  readonly sentence: OpeningSentence
  readonly facts: Facts
  /** Signs that it introduces, the newest first. */
  readonly brings: readonly Sign[]
  /** How long it takes to read, and to see. */
  readonly seconds: number
  /** How fast the run goes meanwhile, at most: what flies has to be seen. */
  readonly speed: number
  /** It only leads up to something that the run brings in a moment: no still is made of it. */
  readonly isPrelude: boolean
  readonly next: Next
}

export type TellingId =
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
  | 'term'
  | 'whole'

/** A word that takes longer waits for something. */
const ON_ITS_WAY: SimMicros = 500_000
/** A write that took longer had waited for a majority. */
const WAITED: SimMicros = 900_000

/** What there is to say now: of all that holds the first that was not told yet, else what was told last of it. */
export function tell(now: Now, told: readonly TellingId[]): Telling {
  const all = tellings(factsOf(now))
  const again = told.findLast((id) => all.some((one) => one.id === id))
  const fresh = all.find(({ id }) => id === 'silent' || id === 'sent' || !told.includes(id))
  return fresh ?? all.find(({ id }) => id === again) ?? WHOLE
}

/** Virtual seconds in one of the reader's, where only timers move. */
export const CALM = 0.1

const GO_ON = { does: 'go-on' } as const

const WHOLE: Telling = {
  id: 'whole',
  sentence: 'whole',
  facts: {},
  brings: ['instrument'],
  seconds: 0,
  speed: CALM,
  isPrelude: false,
  next: GO_ON,
}

/** The same facts under the names that the rules below use. */
function factsOf({ world, flights, at, tookOver, entryAt }: Now) {
  const { members, cluster } = world
  const up = members.filter(({ status }) => status === 'running')
  const down = members.filter(({ status }) => status === 'down')
  const leader = up.find(({ name, role }) => name === cluster.leader && role === 'leader')
  const mine = (world.clients.find(({ name }) => name === READER)?.requests ?? []).filter(isPut)
  const answered = mine.findLast(({ state }) => state === 'ok')
  const word = answered?.what.key ?? longest(members)?.list.words.at(-1)?.key ?? ''
  const flying = [...flights].filter(
    ({ sent, arrivesAt, died }) => sent.at <= at && at < Math.min(arrivesAt, died?.at ?? Infinity),
  )
  const terms = cluster.committed.runs.filter((run) => run.leader !== null)
  return {
    at,
    members,
    up,
    down,
    leader,
    quorum: quorumOf(members.length),
    last: mine.at(-1),
    answered,
    word,
    flying,
    entryAt,
    /** Another one leads than at the beginning. */
    elected: leader !== undefined && leader.term > (terms[0]?.term ?? leader.term),
    ledIn: (term: number): Name | null => terms.find((run) => run.term === term)?.leader ?? null,
    /** Seconds without a leader. */
    gap: tookOver === null ? null : Math.max(1, Math.round(tookOver / 1_000_000)),
  }
}

type RunFacts = ReturnType<typeof factsOf>
type Put = RequestView & { readonly what: { readonly verb: 'put' } }

function isPut(request: RequestView): request is Put {
  return request.what.verb === 'put'
}

function longest(members: readonly MemberView[]): MemberView | undefined {
  return [...members].sort((a, b) => b.revision - a.revision)[0]
}

/** Whether a word stands on a server's list. */
export function has({ list }: MemberView, word: string): boolean {
  return list.words.some(({ key, pale }) => key === word && !pale)
}

/** All that is true and worth a sentence, what matters most first. */
function tellings(f: RunFacts): readonly Telling[] {
  if (f.up.length < f.quorum) return [silent(f)]
  if (f.leader === undefined) return leaderless(f)
  const asked = f.up.some(({ name }) => name === f.last?.to)
  if (f.last?.state === 'waiting' && asked && f.at - f.last.sentAt < ON_ITS_WAY)
    return [
      said(
        'sent',
        'sent',
        { word: code(f.last.what.key) },
        { brings: ['client'], seconds: 2.3, speed: 0.02, isPrelude: true },
      ),
    ]
  return [...back(f), ...(f.elected ? led(f, f.leader) : [...several(f, f.leader), ...calm(f, f.leader)])]
}

function said(
  id: TellingId,
  sentence: OpeningSentence,
  facts: Facts,
  rest: Partial<Pick<Telling, 'brings' | 'seconds' | 'speed' | 'isPrelude' | 'next'>> = {},
): Telling {
  return { id, sentence, facts, brings: [], seconds: 5, speed: CALM, isPrelude: false, next: GO_ON, ...rest }
}

function silent({ quorum, members, down }: RunFacts): Telling {
  const first = down[0]
  const facts = { quorum: count(quorum), voters: count(members.length) }
  const next: Next =
    first === undefined ? GO_ON : { does: 'act', input: { kind: 'restart', member: first.name } }
  return said('silent', 'silent', facts, { brings: ['client'], speed: 0.3, next })
}

/** The word that waited while too few were there. */
function back({ answered, quorum }: RunFacts): readonly Telling[] {
  if (answered === undefined || (answered.doneAt ?? 0) - answered.sentAt < WAITED) return []
  return [said('back', 'back', { quorum: count(quorum), word: code(answered.what.key) })]
}

/** The first one leads still. */
function calm({ members, up, down, answered, word }: RunFacts, leader: MemberView): readonly Telling[] {
  const crash: Next = { does: 'act', input: { kind: 'crash', member: leader.name } }
  if (down.length > 1) return []
  if (down.length === 1) {
    const everywhere = up.every((one) => has(one, word))
    return [said('one', everywhere ? 'one' : 'oneSoon', { word: code(word) }, { next: crash })]
  }
  if (answered === undefined) {
    const next: Next = { does: 'write', to: leader.name }
    return [said('write', 'write', { voters: count(members.length) }, { seconds: 6, next })]
  }
  const soon = members.some((one) => !has(one, word))
  const facts = { word: code(word), voters: count(members.length) }
  const [sentence, seconds] = soon ? (['storedSoon', 3] as const) : (['stored', 2.2] as const)
  return [said('stored', sentence, facts, { brings: ['client'], seconds, next: crash })]
}

/** As many are down as may be. */
function several({ up, down, quorum, answered, word }: RunFacts, leader: MemberView): readonly Telling[] {
  if (down.length < 2 || up.length > quorum) return []
  const facts = { down: count(down.length), word: code(word) }
  const isNew = answered !== undefined && down.every((one) => !has(one, word)) && has(leader, word)
  return isNew
    ? [
        said('wrote', 'wrote', facts, {
          brings: ['client'],
          next: { does: 'act', input: { kind: 'crash', member: leader.name } },
        }),
      ]
    : [said('several', 'several', facts, { next: { does: 'write', to: leader.name } })]
}

/** Nobody leads, and there are enough to change that. */
function leaderless(f: RunFacts): readonly Telling[] {
  const { up, down, word, answered, members, quorum, flying } = f
  const old = down.find(({ name }) => up.some(({ lead }) => lead === name))
  const facts: Facts = {
    old: memberFact(old?.name),
    up: count(up.length),
    word: code(word),
    quorum: count(quorum),
    voters: count(members.length),
  }
  const everywhere = up.every((one) => has(one, word))
  const isMine = answered !== undefined && answered.to === old?.name
  const downs =
    old === undefined
      ? []
      : [
          said(
            'down',
            everywhere ? (isMine ? 'downMine' : 'down') : isMine ? 'downMineSoon' : 'downSoon',
            facts,
            {
              brings: ['name'],
              seconds: 4,
            },
          ),
        ]
  const candidate = up.find(({ role, ballots }) => role === 'candidate' && ballots !== null)
  if (candidate === undefined) {
    const waits = said('waits', old === undefined ? 'waitsAll' : 'waits', facts, {
      brings: ['timer', 'name'],
      seconds: 5,
    })
    return [...downs, waits]
  }
  const granted = (candidate.ballots?.votes ?? []).filter((vote) => vote.granted)
  const coming = flying.filter(
    ({ type, to, reject, term }) =>
      type === 'MsgVoteResp' && !reject && to === candidate.name && term === candidate.term,
  )
  const others = granted.filter(({ voter }) => voter !== candidate.name).length + coming.length
  const more = {
    ...facts,
    candidate: memberFact(candidate.name),
    yes: count(others),
    votes: count(others + 1),
  }
  const look = { brings: ['votes', 'timer', 'name'], speed: 0.012 } as const
  return [
    others < 2
      ? said('votes', others === 0 ? 'votesAsked' : 'votesOne', more, {
          ...look,
          seconds: others === 0 ? 2 : 1,
          isPrelude: true,
        })
      : said('votes', 'votes', more, { ...look, seconds: 4 }),
  ]
}

/** After an election: who leads, by what one notices it, and what the lists have become. */
function led(f: RunFacts, leader: MemberView): readonly Telling[] {
  const { members, word, quorum, gap, flying, entryAt } = f
  const everywhere = members.every((one) => has(one, word))
  const facts: Facts = {
    leader: memberFact(leader.name),
    word: code(word),
    quorum: count(quorum),
    voters: count(members.length),
    seconds: count(gap ?? undefined),
  }
  const known = ['crown', 'votes', 'timer', 'name'] as const
  const beats = flying.some(({ type, from }) => type === 'MsgHeartbeat' && from === leader.name)
  const writes = writesOf(leader, entryAt)
  const young = writes.findLast(({ term, index }) => term === leader.term && index <= leader.applied)
  const older = writes.findLast(({ term }) => term < leader.term)
  const led_ = older === undefined ? null : f.ledIn(older.term)
  return [
    said('leads', !everywhere || gap === null ? 'leadsSoon' : gap === 1 ? 'leads' : 'leadsLate', facts, {
      brings: known,
      seconds: 4,
    }),
    ...several(f, leader),
    said('beats', 'beats', facts, {
      brings: ['heartbeat', ...known],
      seconds: beats ? 5 : 0.6,
      speed: beats ? 0.004 : CALM,
      isPrelude: !beats,
    }),
    said('log', everywhere ? 'log' : 'logSoon', facts, {
      brings: ['log', 'heartbeat', ...known],
      seconds: 5,
      next: { does: 'write', to: leader.name },
    }),
    ...(young === undefined || older === undefined || led_ === null
      ? []
      : [
          said(
            'term',
            'term',
            {
              ...facts,
              word: code(older.key),
              term: termFact(leader.term),
              before: termFact(older.term),
              old: memberFact(led_),
            },
            { brings: ['term', 'log', 'heartbeat', ...known] },
          ),
          { ...WHOLE, facts: { word: code(older.key) } },
        ]),
  ]
}
