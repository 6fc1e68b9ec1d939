import { quorumOf } from '../../../base/quorum.ts'
import type { T } from '../../i18n/texts.ts'
import { rulesOffWords } from '../../i18n/captions/rules-off.ts'
import { command, fate } from '../../i18n/captions/client.ts'
import { carry, clientName } from '../../i18n/part.ts'
import type { ClusterView, Flight, MemberView, RequestView } from '../../../model/protocol/view/world.ts'
import type { RuleName } from '../../../model/recording/config.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { MovingTexts, SceneTexts } from '../../scene/scene-texts.ts'
import {
  EVERYTHING,
  isWhole,
  type Explained,
  type Shown,
  type Sign,
} from '../../../model/protocol/view/signs.ts'
import { flightWords } from '../kit/flight-words.ts'

/** The picture's words in one language; `rules`: those that are off in the run. Whoever sees few signs is told of cables, not of networks. */
export function sceneTexts(t: T, rules: readonly RuleName[] = [], shown: Shown = EVERYTHING): SceneTexts {
  return {
    rulesOff: rulesOffWords(rules, t),
    termLong: (n) => t('stage.termLong', { n }),
    termShort: (n) => t('stage.termShort', { n }),
    role: (member, cutOff) => roleWords(t, member, cutOff),
    facts: (member, heard, cluster) => factWords(t, member, heard, cluster),
    commit: (index) => t('stage.commitAt', { index }),
    ...movingTexts(t),
    wall: t(isWhole(shown) ? 'stage.partitionLabel' : 'stage.cableBroken'),
    down: t('stage.down'),
    brace: (n, of, isEnough) => [
      t('stage.soMany', { n, of }),
      t(isEnough ? 'stage.mayGoOn' : 'stage.mustWait'),
    ],
    client: t('stage.client'),
    stalled: t('stage.stalled'),
    clientName: (name) => clientName(name, t.lang),
    noRequests: t('stage.noRequests'),
    waits: (n) => t('stage.waits', { n }),
    request: ({ what, about }) => commandOf(what, about),
    fate: (came) => fate[t.lang](carry(came)),
    answer: (request) => answerWords(t, request),
    sign: (sign, member) => signWords(t, sign, member),
    meaning: (sign) => meaningWords(t, sign),
  }
}

/** Those of what moves; they need only the area `stage`. */
export function movingTexts(t: T): MovingTexts {
  return {
    flight: (flight) => (isHeartbeat(flight) || isClient(flight) ? '' : flightWords(t, flight)),
    dropped: t('stage.dropped'),
    heartbeat: t('stage.heartbeat'),
    vote: t('stage.yourVote'),
    yes: t('stage.yes'),
    no: t('stage.no'),
    state: (request, at) => stateWords(t, request, at),
  }
}

function answerWords(t: T, request: RequestView): string {
  switch (request.state) {
    case 'ok':
      if (isReadOfOne(request.what)) return request.value?.slice(0, 8) ?? t('stage.noValue')
      return t(hasFailed(request) ? 'stage.notMet' : 'stage.ok')
    case 'waiting':
      return t('stage.waitsNow')
    case 'timeout':
    case 'lost':
    case 'unavailable':
      return t('stage.noAnswer')
    case 'error':
      return t('stage.refused')
  }
}

/** What stands beside a sign that is new. */
function signWords(t: T, sign: Sign, { ballots }: MemberView): readonly [string, string] {
  switch (sign) {
    case 'timer':
      return [t('stage.signTimer'), '']
    case 'crown':
      return [t('stage.leader'), '']
    case 'log':
      return [t('stage.signLog'), '']
    case 'votes': {
      const n = ballots?.votes.filter(({ granted }) => granted).length ?? 0
      return [t('stage.signVotes'), t('stage.votesOf', { n, quorum: ballots?.quorum ?? 0 })]
    }
    default:
      return ['', '']
  }
}

const MEANINGS = {
  list: 'stage.meansList',
  crown: 'stage.meansCrown',
  log: 'stage.meansLog',
  memory: 'stage.meansMemory',
  disk: 'stage.meansDisk',
  commit: 'stage.meansCommit',
  timer: 'stage.meansTimer',
  votes: 'stage.meansVotes',
  term: 'stage.meansTerm',
  snapshot: 'stage.meansSnapshot',
  check: 'stage.meansCheck',
  founding: 'stage.meansFounding',
} as const satisfies Partial<Record<Explained, string>>

/** The first line of a meaning is its word. */
function meaningWords(t: T, sign: Explained): readonly [string, string] {
  const [word = '', ...more] = sign in MEANINGS ? t(MEANINGS[sign as keyof typeof MEANINGS]).split('\n') : []
  return [word, more.join('\n')]
}

export function roleWords(t: T, member: MemberView, cutOff: boolean): string {
  if (!member.isVoter && !member.isLearner) return t('stage.removed')
  if (member.unstarted) return t('stage.unstarted')
  if (member.status === 'down') return t('stage.down')
  const role = member.isLearner ? t('stage.learner') : plainRole(t, member.role)
  if (member.status === 'paused') return t('stage.paused', { role })
  return cutOff ? t('stage.cutOff', { role }) : role
}

/** How a member is called aloud. */
export function memberName(t: T, member: MemberView): string {
  return t(member.status === 'down' ? 'stage.memberDown' : 'stage.memberButton', {
    name: member.name,
    role: roleWords(t, member, false),
    term: member.term,
    last: member.last.index,
    commit: member.commit,
  })
}

export function messageName(t: T, flight: Flight): string {
  const { from, to, term } = flight
  const what = flightWords(t, flight)
  return term < 1
    ? t('stage.messageNoTerm', { what, from, to })
    : t('stage.messageButton', { what, from, to, term })
}

/** `about`: the member whose id it has. */
export function commandOf(what: ClientRequest, about?: string): string {
  switch (what.verb) {
    case 'put':
      return `put ${what.key}=${what.value}`
    default: {
      const words = command(what).replace(/ --(?:peer-urls|consistency)=\S*/, '')
      return about !== undefined && 'id' in what ? words.replace(what.id, about) : words
    }
  }
}

function isReadOfOne(what: ClientRequest): boolean {
  return what.verb === 'get' && what.span === undefined && what.keysOnly !== true
}

/** A transaction whose condition was not met is answered, too. */
function hasFailed({ what, text }: RequestView): boolean {
  return what.verb === 'txn' && text.startsWith('FAILURE')
}

const LONGEST_WAIT = 3600

function stateWords(t: T, request: RequestView, at: number): string {
  switch (request.state) {
    case 'waiting': {
      const seconds = (micros: number): string => (micros / 1_000_000).toFixed(1)
      const limit = Math.round((request.deadline - request.sentAt) / 1_000_000)
      const spent = seconds(Math.max(0, at - request.sentAt))
      if (request.heard > 0) return t('stage.listens', { spent })
      // A stream has no deadline.
      return t('stage.waiting', { spent, limit: limit > LONGEST_WAIT ? '' : String(limit) })
    }
    case 'ok':
      if (hasFailed(request)) return t('stage.conditionFailed')
      if (request.what.verb === 'watch') return t('stage.ended')
      if (isReadOfOne(request.what)) return t('stage.readValue', { from: request.to, value: request.value })
      return doneWords(t, request)
    case 'timeout':
    case 'lost':
      return t(request.what.verb === 'get' ? 'stage.timedOut' : 'stage.unknown')
    case 'unavailable':
      return t('stage.unavailable')
    case 'error':
      return t('stage.refused')
  }
}

/** What is so now. A revision says something only of what has to do with keys. */
function doneWords(t: T, { what, revision }: RequestView): string {
  switch (what.verb) {
    case 'put':
    case 'del':
    case 'get':
    case 'txn':
      return t('stage.okRevision', { revision })
    case 'member-add':
      return t(what.learner ? 'stage.okLearner' : 'stage.okVoter')
    case 'member-promote':
      return t('stage.okVoter')
    case 'member-remove':
      return t('stage.okRemoved')
    default:
      return t('stage.ok')
  }
}

function plainRole(t: T, role: MemberView['role']): string {
  switch (role) {
    case 'leader':
      return t('stage.leader')
    case 'candidate':
      return t('stage.candidate')
    case 'pre-candidate':
      return t('stage.preCandidate')
    case 'follower':
      return t('stage.follower')
  }
}

function factWords(
  t: T,
  member: MemberView,
  heard: number,
  { leader, voters, quorum: needed }: Pick<ClusterView, 'leader' | 'voters' | 'quorum'>,
): string {
  if (member.status === 'down') return t('stage.kept', member.last)
  if (member.believesItLeads && leader !== null && leader !== member.name) return t('stage.believesItLeads')
  const last = t('stage.last', member.last)
  if (member.ballots !== null && member.role !== 'follower' && member.role !== 'leader') {
    const { votes, voters, outgoing, quorum } = member.ballots
    const from = (names: readonly string[]): number =>
      votes.filter(({ granted, voter }) => granted && names.includes(voter)).length
    if (outgoing.length === 0) return t('stage.votes', { n: from(voters), quorum })
    const old = quorumOf(outgoing.length)
    return t('stage.jointVotes', { n: from(voters), quorum, m: from(outgoing), old })
  }
  if (member.role === 'leader' && member.transferee !== null) {
    return t('stage.handsOver', { name: member.transferee })
  }
  if (member.role === 'leader') {
    return heard < needed ? t('stage.hears', { n: heard, voters }) : last
  }
  const voted = member.vote !== null && member.lead === null && member.vote !== member.name
  return voted ? `${last} · ${t('stage.votedFor', { name: member.vote ?? '' })}` : last
}

function isHeartbeat({ type, reads }: Flight): boolean {
  if (reads) return false
  return type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp'
}

function isClient({ type }: Flight): boolean {
  return type === 'ClientRequest' || type === 'ClientReply'
}
