import { quorumSize } from '../../../base/quorum.ts'
import { type Translator, getLanguagePack } from '../../i18n/translator.ts'
import { formatDisabledRules } from '../../i18n/captions/disabled-rules.ts'
import { formatClientCommand } from '../../i18n/captions/caption-data.ts'
import { asCaptionData } from '../../i18n/text-part.ts'
import { clientDisplayName } from '../../i18n/format.ts'
import type {
  ClusterView,
  Flight,
  MemberView,
  ClientRequestView,
} from '../../../model/protocol/view/world.ts'
import type { SafetyRule } from '../../../model/recording/config.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { StageTexts } from '../../scene/scene-texts.ts'
import {
  FULL_DETAIL_LEVEL,
  isFullDetail,
  type CalloutTarget,
  type StageDetailLevel,
  type StageLayer,
} from '../../../model/protocol/view/layers.ts'
import { formatFlightLabel } from '../kit/flight-label.ts'
import { isSingleKeyRead, isFailedTxn, animationTexts } from './animation-texts.ts'

/**
 * Returns the stage's texts in one language. `rules` lists the safety rules that are disabled. Below full detail, a
 * partition is called a broken cable.
 */
export function getStageTexts(
  t: Translator,
  rules: readonly SafetyRule[] = [],
  shown: StageDetailLevel = FULL_DETAIL_LEVEL,
): StageTexts {
  return {
    rulesOff: formatDisabledRules(rules, t),
    termLong: (n) => t('stage.termLong', { n }),
    termShort: (n) => t('stage.termShort', { n }),
    role: (member, cutOff) => memberRoleLabel(t, member, cutOff),
    details: (member, heard, cluster) => memberStatusText(t, member, heard, cluster),
    commit: (index) => t('stage.commitAt', { index }),
    ...animationTexts(t),
    partition: t(isFullDetail(shown) ? 'stage.partitionLabel' : 'stage.cableBroken'),
    down: t('stage.down'),
    brace: (n, of, isEnough) => [
      t('stage.soMany', { n, of }),
      t(isEnough ? 'stage.mayGoOn' : 'stage.mustWait'),
    ],
    client: t('stage.client'),
    stalled: t('stage.stalled'),
    clientName: (name) => clientDisplayName(name, t.lang),
    noRequests: t('stage.noRequests'),
    waits: (n) => t('stage.waits', { n }),
    request: ({ what, about }) => shortCommandText(what, about),
    writeOutcome: (came) => getLanguagePack(t.lang).writeOutcomeLabel(asCaptionData(came)),
    simpleState: (request) => shortResponseText(t, request),
    layerCallout: (sign, member) => layerLabel(t, sign, member),
    annotation: (sign) => calloutText(t, sign),
  }
}

function shortResponseText(t: Translator, request: ClientRequestView): string {
  switch (request.state) {
    case 'ok':
      if (isSingleKeyRead(request.what)) return request.value?.slice(0, 8) ?? t('stage.noValue')
      return t(isFailedTxn(request) ? 'stage.notMet' : 'stage.ok')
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

/** Returns the two-line label shown next to a newly introduced layer. */
function layerLabel(t: Translator, sign: StageLayer, { ballots }: MemberView): readonly [string, string] {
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

const CALLOUT_KEYS = {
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
} as const satisfies Partial<Record<CalloutTarget, string>>

/** Returns the term and the explanation of a callout. The term is the first line of the catalog text. */
function calloutText(t: Translator, sign: CalloutTarget): readonly [string, string] {
  const [word = '', ...more] =
    sign in CALLOUT_KEYS ? t(CALLOUT_KEYS[sign as keyof typeof CALLOUT_KEYS]).split('\n') : []
  return [word, more.join('\n')]
}

export function memberRoleLabel(t: Translator, member: MemberView, cutOff: boolean): string {
  if (!member.isVoter && !member.isLearner) return t('stage.removed')
  if (member.unstarted) return t('stage.unstarted')
  if (member.status === 'down') return t('stage.down')
  const role = member.isLearner ? t('stage.learner') : plainRole(t, member.role)
  if (member.status === 'paused') return t('stage.paused', { role })
  return cutOff ? t('stage.cutOff', { role }) : role
}

/** Returns the accessible name of a member's button. */
export function memberAriaLabel(t: Translator, member: MemberView): string {
  return t(member.status === 'down' ? 'stage.memberDown' : 'stage.memberButton', {
    name: member.name,
    role: memberRoleLabel(t, member, false),
    term: member.term,
    last: member.last.index,
    commit: member.commit,
  })
}

export function messageAriaLabel(t: Translator, flight: Flight): string {
  const { from, to, term } = flight
  const what = formatFlightLabel(t, flight)
  return term < 1
    ? t('stage.messageNoTerm', { what, from, to })
    : t('stage.messageButton', { what, from, to, term })
}

/** Formats a request as a short command. `about` is the member name to show in place of the request's member ID. */
export function shortCommandText(what: ClientRequest, about?: string): string {
  switch (what.verb) {
    case 'put':
      return `put ${what.key}=${what.value}`
    default: {
      const words = formatClientCommand(what).replace(/ --(?:peer-urls|consistency)=\S*/, '')
      return about !== undefined && 'id' in what ? words.replace(what.id, about) : words
    }
  }
}

function plainRole(t: Translator, role: MemberView['role']): string {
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

function memberStatusText(
  t: Translator,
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
    const old = quorumSize(outgoing.length)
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
