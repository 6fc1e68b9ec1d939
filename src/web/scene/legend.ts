import type { Flight, MemberView } from '../../model/protocol/view/world.ts'
import { droppedMessageIcon } from './flights.ts'
import { delayBadgeMarks, messageGlyphMarks } from './message-glyphs.ts'
import type { Mark } from './mark.ts'
import { memberGlyphMarks } from './member-marks.ts'
import { electionTimerMarks } from './role-ring.ts'
import type { StageTexts } from './scene-texts.ts'
import { EMPTY_ENTRY_LOOKUP } from './entry-lookup.ts'
import { STAGE_LAYERS } from '../../model/protocol/view/layers.ts'

/**
 * Legend entry for one member state. It is drawn by the same code and from the same kind of data as the stage, so the
 * two always match.
 */
export interface MemberLegendEntry {
  readonly role: (typeof ROLES)[number]
  readonly marks: readonly Mark[]
}

export interface MessageLegendEntry {
  readonly message: (typeof MESSAGES)[number]
  /** Icons for the request, response and rejection, where the message type has them. */
  readonly marks: readonly (readonly Mark[])[]
}

const ROLES = [
  'leader',
  'alone',
  'follower',
  'candidate',
  'preCandidate',
  'learner',
  'paused',
  'down',
  'removed',
] as const
const MESSAGES = [
  'heartbeat',
  'append',
  'vote',
  'preVote',
  'snapshot',
  'readIndex',
  'timeoutNow',
  'client',
] as const

const TERM = 4
const ELECTION = 1_000_000
/** Half the size in pixels of a member glyph at scale 1, including its leader icon and quorum notch. */
export const MEMBER_GLYPH_EXTENT = 92

export function memberLegendEntries(texts: StageTexts): readonly MemberLegendEntry[] {
  return ROLES.map((role) => {
    const member = sampleMember(role)
    const glyph = {
      member,
      hi: HI,
      layout: { k: 0.6, sizeClass: 'plain' as const, minFontSize: 11.5 },
      texts,
      isHighRate: false,
      layers: STAGE_LAYERS,
      userKeys: [],
      entryAt: EMPTY_ENTRY_LOOKUP,
      badge: null,
    }
    const moving = role === 'removed' ? [] : electionTimerMarks(member, 0, ELECTION)
    return { role, marks: [...memberGlyphMarks(glyph), ...moving] }
  })
}

export function messageLegendEntries(): readonly MessageLegendEntry[] {
  return MESSAGES.map((message, i) => ({
    message,
    marks: KINDS[message].map((change, k) => messageGlyphMarks({ ...FLIGHT, id: i * 10 + k, ...change })),
  }))
}

/** Returns the legend icons for a delayed and a dropped message. */
export function faultLegendIcons(): { readonly delayed: readonly Mark[]; readonly dropped: readonly Mark[] } {
  const append: Flight = { ...FLIGHT, id: 900, type: 'MsgApp', entries: 1, entriesTerm: TERM }
  return {
    delayed: [...messageGlyphMarks(append), ...delayBadgeMarks('legend:delayed')],
    dropped: droppedMessageIcon({ ...append, id: 901 }, { x: 0, y: -14 }, 1, 1, 1),
  }
}

const HI = 9

/**
 * Builds a sample member with nine entries in three terms. The last two are uncommitted, and the last is not yet on
 * disk.
 */
function sampleMember(role: MemberLegendEntry['role']): MemberView {
  const leads = role === 'leader' || role === 'alone'
  const isCampaigning = role === 'candidate' || role === 'preCandidate'
  return {
    name: 'n1',
    id: '1',
    clusterId: '',
    status: role === 'down' ? 'down' : role === 'paused' ? 'paused' : 'running',
    isLearner: role === 'learner',
    isVoter: role !== 'learner' && role !== 'removed',
    unstarted: false,
    role: leads
      ? 'leader'
      : role === 'candidate'
        ? 'candidate'
        : role === 'preCandidate'
          ? 'pre-candidate'
          : 'follower',
    term: TERM,
    vote: null,
    lead: null,
    runs: [
      { index: 1, term: 2 },
      { index: 4, term: 3 },
      { index: 7, term: 4 },
    ],
    firstIndex: 1,
    transferee: null,
    believesItLeads: false,
    voterSets: [],
    last: { index: HI, term: TERM },
    durable: HI - 1,
    commit: HI - 2,
    applied: HI - 2,
    revision: 1,
    list: { items: [], more: 0 },
    timer: leads || role === 'down' ? null : { startedAt: -700_000, firesAt: 700_000 },
    quorumCheck: leads
      ? {
          startedAt: -400_000,
          checksAt: 600_000,
          active: role === 'alone' ? ['n1'] : ['n1', 'n2', 'n3'],
          quorum: 2,
        }
      : null,
    ballots: isCampaigning
      ? {
          pre: role === 'preCandidate',
          term: TERM,
          quorum: 3,
          voters: ['n1', 'n2', 'n3', 'n4', 'n5'],
          outgoing: [],
          votes: [
            { voter: 'n1', granted: true },
            { voter: 'n2', granted: true },
            { voter: 'n3', granted: false },
          ],
        }
      : null,
    progress: null,
    disk: { fsyncMicros: 4000, sync: null, walBytes: 0, durableBytes: 0 },
    tickMicros: 100_000,
  }
}

const FLIGHT: Flight = {
  id: 0,
  type: 'MsgHeartbeat',
  from: 'n1',
  to: 'n2',
  term: TERM,
  index: 0,
  logTerm: 0,
  commit: 0,
  entries: 0,
  entriesTerm: 0,
  reject: false,
  reads: false,
  request: 0,
  sent: { at: 0, seq: 0 },
  arrivesAt: 1,
  dropped: null,
  delayed: false,
}

const KINDS: Readonly<Record<MessageLegendEntry['message'], readonly Partial<Flight>[]>> = {
  heartbeat: [{ type: 'MsgHeartbeat' }, { type: 'MsgHeartbeatResp' }],
  append: [
    { type: 'MsgApp', entries: 3, entriesTerm: TERM },
    { type: 'MsgAppResp' },
    { type: 'MsgAppResp', reject: true },
  ],
  vote: [{ type: 'MsgVote' }, { type: 'MsgVoteResp' }, { type: 'MsgVoteResp', reject: true }],
  preVote: [{ type: 'MsgPreVote' }, { type: 'MsgPreVoteResp' }, { type: 'MsgPreVoteResp', reject: true }],
  snapshot: [{ type: 'MsgSnap' }],
  readIndex: [{ type: 'MsgReadIndex' }, { type: 'MsgReadIndexResp' }],
  timeoutNow: [{ type: 'MsgTimeoutNow' }],
  client: [{ type: 'ClientRequest' }, { type: 'ClientReply' }],
}
