/** Looks up the caption of a frame in the cues (docs/pacing.md). */
import type { Lang } from '../../../base/lang.ts'
import { partitionPoint } from '../../../base/partition-point.ts'
import { p, partsToPlainText, type RichTextPart } from '../../../i18n/text-part.ts'
import { followsReply, isAtInput, type Milestone } from '../../../model/activities/activity.ts'
import { hasWhyCard } from '../../../model/events/event-display.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { getOpenedMemberOfView } from '../../../model/frames/storage.ts'
import { instantOf, type PlayheadTime } from '../../../model/playhead-time.ts'
import { comparePos, START_POS, type Pos, type SimMicros } from '../../../model/position.ts'
import { findTopMilestone } from '../../../playback/milestone-timing.ts'
import type { PlaybackSpeed, Playhead } from '../../../playback/playhead.ts'
import type { Cue } from '../../../playback/schedule.ts'
import type { DisplayedMoment, RunState } from '../../session/store/app-state.ts'
import { type Captioned, explainMilestone, isOpenedStorage, outlineMilestone } from './milestone-caption.ts'
import { describeQueuedAction } from './queued-action.ts'
import {
  type CaptionSubject,
  type CaptionView,
  findState,
  formatState,
  type StateFacts,
} from './state-caption.ts'
import { toHeadline } from './split-caption.ts'
import { isStillTrue } from './still-true.ts'

/** Everything that the caption depends on. */
export interface CaptionFrame extends CaptionView {
  readonly moment: Pick<DisplayedMoment, 'pos' | 'world' | 'events'>
  readonly run: Pick<RunState, 'activities' | 'userActions'>
  readonly at: PlayheadTime
  readonly isPaused: boolean
  readonly pacing: Pick<Playhead, 'viewMs' | 'cues'>
  readonly speed: PlaybackSpeed
}

/** All that a caption's words are made from. With `isTitle`, only the title of the milestone's activity is left. */
export type CaptionFacts =
  | StateFacts
  | { readonly kind: 'queued' }
  | { readonly kind: 'none' }
  | ({ readonly kind: 'milestone'; readonly isTitle: boolean } & Captioned)

export interface FrameCaption {
  readonly subject: CaptionSubject
  readonly facts: CaptionFacts
  /** The headline and the second line. */
  readonly parts: readonly RichTextPart[]
  /** The same as plain text. */
  readonly text: string
  /** The event that the caption describes, or null if it describes the cluster's present state. */
  readonly event: TraceEvent | null
  readonly hasWhyCard: boolean
  /** Set during playback while its activity is still on the way to an outcome. */
  readonly isStage?: boolean
}

export const NO_CAPTION: FrameCaption = {
  subject: 'hint',
  facts: { kind: 'none' },
  parts: [],
  text: '',
  event: null,
  hasWhyCard: false,
}

const QUEUED = { subject: 'request', facts: { kind: 'queued' } } as const

/** The playback ms after its cue at which a milestone gives way to the state. The outcome of the reader's own action stays while all is well. */
const NEWS_MS = 6000
/** The playback ms in which the headline of a state can be read. */
const MIN_STATE_MS = 2500

/** Returns the caption of a frame. It never describes what is after the playhead. */
export function describeFrame(frame: CaptionFrame, lang: Lang): FrameCaption {
  const { run, moment, isPaused, speed } = frame
  const action = run.userActions.findLast(({ pos }) => comparePos(pos, moment.pos) <= 0)
  const milestones = listRecentMilestones(run.activities.milestones, action?.pos, moment.pos)
  const latest = speed === 'auto' || isPaused ? findLatestCue(frame, action?.pos ?? START_POS) : undefined
  // The reader has asked for a replay, so nothing that waits meanwhile takes its caption.
  const queued = latest?.isReplayed === true ? null : describeQueuedAction(action, moment, lang)
  // An older action may still be sending requests.
  const isOwn = ({ at }: TraceEvent): boolean =>
    action === undefined || at === action.pos.at || action.tasks?.some(({ pos }) => pos.at === at) === true
  const ownRequests = milestones.flatMap(({ event, status }) =>
    event.kind === 'client-sent' && status !== undefined && isOwn(event) ? event.request : [],
  )
  const found = findState(moment.world, frame, ownRequests)
  const { subject, facts } = queued === null ? found : QUEUED
  const parts = queued ?? formatState(found.facts, frame, lang)
  const state = { ...NO_CAPTION, subject, facts, parts, text: partsToPlainText(parts) }

  const stop = isPaused && frame.at === moment.pos.at ? findStop(milestones, frame) : undefined
  const isOnMilestone = milestones.some(({ event }) => event === stop?.event)
  if (queued !== null && !isOnMilestone && moment.world.violations.length === 0) return state
  // The reason why a request waits says more than that it was sent.
  if (stop !== undefined && !(stop.event.kind === 'client-sent' && subject === 'request'))
    return toCaption(stop, explainMilestone(stop, frame, lang), frame) ?? state
  // The obstacle of a request that was blocked when it was sent says more than any stage, its own or an election's.
  const isBlocked = ({ event, isBlockedAtSend }: Milestone): boolean =>
    isBlockedAtSend === true &&
    event.kind === 'client-sent' &&
    facts.kind === 'request' &&
    event.request === facts.request
  if (
    subject === 'request' &&
    latest?.isReplayed === false &&
    isStageCue(latest) &&
    milestones.some(isBlocked)
  )
    return state
  return (latest && describeCue(latest, state, action !== undefined, frame, lang)) ?? state
}

/** Returns the milestones from the newest action, or without one from the latest input, up to a position. */
function listRecentMilestones(
  all: readonly Milestone[],
  action: Pos | undefined,
  now: Pos,
): readonly Milestone[] {
  const countUpTo = (pos: Pos): number => partitionPoint(all, ({ event }) => comparePos(event, pos) <= 0)
  const past = all.slice(countUpTo(action ?? START_POS), countUpTo(now))
  return action === undefined ? past.slice(Math.max(0, past.findLastIndex(isAtInput))) : past
}

/** Returns the milestone of the step that the playhead is on, or else a decision that a seek has stopped at. */
function findStop(milestones: readonly Milestone[], { moment, stage }: CaptionFrame): Captioned | undefined {
  const isHere = (event: TraceEvent): boolean => comparePos(event, moment.pos) === 0
  const here = milestones.filter(({ event }) => isHere(event))
  const event = moment.events.find((one) => isHere(one) && hasWhyCard(one))
  return findTopMilestone(here, getOpenedMemberOfView(stage)) ?? (event && { event })
}

/** Returns the latest cue with words that has begun after a position, or is part of a replay. */
function findLatestCue({ pacing, moment }: CaptionFrame, after: Pos): Cue | undefined {
  const cues = pacing.cues()
  for (
    let i = partitionPoint(cues, ({ milestone }) => comparePos(milestone.event, moment.pos) <= 0);
    i-- > 0;
  ) {
    const cue = cues[i] as Cue
    if (comparePos(cue.milestone.event, after) <= 0 && !cue.isReplayed) break
    // A reply keeps the caption while the followers learn of its commit.
    const isAfterReply = cue.milestone.name === 'learned' && followsReply(cue.milestone, cue.activity)
    if (cue.rank !== 'background' && !isAfterReply) return cue
  }
  return undefined
}

/** Returns a cue's caption, or null once the state has more to say. */
function describeCue(
  cue: Cue,
  state: FrameCaption,
  hasActed: boolean,
  frame: CaptionFrame,
  lang: Lang,
): FrameCaption | null {
  const { at, pacing, moment, isPaused } = frame
  const { milestone, activity, from, to, holdMs } = cue
  const isStage = isStageCue(cue)
  if (state.subject === 'request' && at >= to && hasRoomForState(to, frame)) return null
  const isOld = pacing.viewMs(at) - pacing.viewMs(to) > NEWS_MS
  if (isOld && !(hasActed && !isStage && state.subject === 'hint')) return null

  // A decision is drawn for as long as its instant is held.
  const isHeld = holdMs > 0 && instantOf(at) === from && milestone.summary?.kind !== 'consequence'
  const isTrue = isHeld || isStillTrue(milestone, moment.world)
  const outline = isStage ? outlineMilestone(milestone, activity.milestones[0], frame, lang) : null
  const title =
    outline?.title ??
    (milestone.event.kind === 'client-sent'
      ? toHeadline(explainMilestone(milestone, frame, lang) ?? [])
      : null)
  // A title stays although its activity has moved on.
  if (!isTrue) return at < to || !hasRoomForState(to, frame) ? toCaption(milestone, title, frame, true) : null
  const parts =
    outline === null || isPaused
      ? explainMilestone(milestone, frame, lang)
      : p`${outline.title} ${outline.line}`
  const caption = toCaption(milestone, parts, frame)
  return caption && { ...caption, isStage: isStage && !isPaused }
}

function isStageCue({ rank }: Cue): boolean {
  return rank === 'stage' || rank === 'opening'
}

/** Returns whether a state's headline can be read between a time and the next cue with words. */
function hasRoomForState(from: SimMicros, { pacing }: CaptionFrame): boolean {
  const next = pacing.cues().find((cue) => cue.from >= from && cue.rank !== 'background')
  return next === undefined || pacing.viewMs(next.from) - pacing.viewMs(from) >= MIN_STATE_MS
}

function toCaption(
  { event, summary }: Captioned,
  parts: readonly RichTextPart[] | null,
  view: CaptionView,
  isTitle = false,
): FrameCaption | null {
  const facts = { kind: 'milestone', isTitle, event, ...(summary && { summary }) } as const
  const isExplained = isOpenedStorage(event, view) || hasWhyCard(event)
  return (
    parts && {
      subject: 'milestone',
      facts,
      parts,
      text: partsToPlainText(parts),
      event,
      hasWhyCard: isExplained,
    }
  )
}
