import { getCaptionPriority } from '../../model/events/event-display.ts'
import type { CaptionPriority } from '../../model/events/event-spec.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import { RepeatLimit } from './episode-list.ts'
import { adaptHoldToCloseUp, StorageKeyEventTracker } from './storage-key-events.ts'
import type { KeyEvent } from '../../model/frames/episode.ts'

/** Returns the key events for one view: the inside of a member, or with null the cluster. */
export function selectKeyEvents(all: readonly KeyEvent[], opened: OpenedMember | null): readonly KeyEvent[] {
  const own = all.filter(
    ({ inside }) =>
      inside === undefined ||
      (opened !== null &&
        (inside.member ?? opened.member) === opened.member &&
        (inside.onlyIn?.some((focus) => focus === opened.focus) ?? true)),
  )
  if (opened === null) return own
  const { member, focus } = opened
  const shown = new Set(own.map(({ inside }) => inside?.request))
  const distinct = own.filter(
    ({ event, inside }) => inside !== undefined || !isShownInside(event, member, shown),
  )
  if (focus === null) return distinct
  return distinct.flatMap((keyEvent) => {
    // A close-up has no callouts, so it does not hold for the cluster's decisions.
    if (keyEvent.inside === undefined) return { ...keyEvent, holdMs: 0 }
    const holdMs = adaptHoldToCloseUp(keyEvent.event, keyEvent.holdMs, focus)
    return holdMs === null ? [] : { ...keyEvent, holdMs }
  })
}

/** Returns whether a member's storage events make a key event of the cluster redundant. They serve the requests `shown`. */
function isShownInside(event: TraceEvent, member: Name, shown: ReadonlySet<number | undefined>): boolean {
  switch (event.kind) {
    case 'appended':
    case 'committed':
    case 'compacted':
      return true
    case 'defragmented':
      return event.member === member
    case 'client-done':
      return (
        event.status === 'ok' &&
        (shown.has(event.request) || ['compaction', 'defragment'].includes(event.what.verb))
      )
    default:
      return false
  }
}

/** How an event is timed the first time that its `group` occurs after a user action. */
interface Timing extends Omit<KeyEvent, 'event'> {
  readonly group: string
}

/** Enough to read a typical headline. Pacing is the same in every language, so the text itself has no say. */
const READ_MS = 2100
/** The user already knows what they just did, and its headline is short. */
const READ_ACTION_MS = 1800
/** An election has several of these in a row. */
const READ_CAMPAIGN_MS = 1850
/** Inside a member, the stages of a write have long headlines and follow each other closely. */
const READ_WRITE_STAGE_MS: { readonly [K in TraceEventKind]?: number } = {
  synced: 2550,
  applied: 3600,
}
const BRIEF_HOLD_MS = 700
/** After this many events of a group, further ones are not key events, so that a stuck cluster does not stutter. */
const MAX_OCCURRENCES = 3
const KEY_PRIORITIES: ReadonlySet<CaptionPriority | null> = new Set<CaptionPriority>([
  'violation',
  'action',
  'rejection',
  'election',
  'change',
])

/** Consumes a run's trace events in order to find its key events. Clones are independent. */
export class KeyEventTracker {
  private found: KeyEvent[] = []
  /** The number of events in each group since the last user action. */
  private counts = new Map<string, number>()
  private userRequests = new Set<number>()
  /** The indexes of uncommitted entries that hold a user's write or a membership change. */
  private watchedEntries = new Set<number>()
  private campaigns = new Map<Name, { readonly term: number; readonly pre: boolean }>()
  /** The members that have rejected an append because their log is empty, until they catch up. */
  private newcomers = new Set<Name>()
  private storage = new StorageKeyEventTracker()
  private storageRepeats = new RepeatLimit()

  observe(event: TraceEvent): void {
    const stored = this.storage.observe(event, this.userRequests)
    if (event.kind === 'input') this.storageRepeats.reset()
    if (stored !== null && (stored.request !== undefined || this.storageRepeats.admit(event.kind))) {
      const { holdMs, ...inside } = stored
      this.found.push({ event, holdMs, readMs: READ_WRITE_STAGE_MS[event.kind] ?? 0, inside })
    }
    if (event.kind === 'input') this.counts.clear()
    const timing = this.timingOf(event)
    this.track(event)
    if (timing === null) return
    const { group, holdMs, readMs } = timing
    const count = (this.counts.get(group) ?? 0) + 1
    this.counts.set(group, count)
    if (count > MAX_OCCURRENCES) return
    this.found.push({ event, holdMs: count === 1 ? holdMs : Math.min(holdMs, BRIEF_HOLD_MS), readMs })
  }

  /** Observes a remote client's request, and gives it the key events of one that the user has just sent. */
  follow(event: TraceEventOf<'client-sent'>): void {
    this.counts.clear()
    this.storage.resetRepeats()
    this.userRequests.add(event.request)
    this.found.push({ event, holdMs: 0, readMs: READ_ACTION_MS })
  }

  /** Gives the user's open requests no further key events. */
  forgetUserRequests(): void {
    this.userRequests.clear()
  }

  /** Returns the key events in trace order. */
  keyEvents(): readonly KeyEvent[] {
    return this.found
  }

  clone(): KeyEventTracker {
    const copy = new KeyEventTracker()
    copy.found = [...this.found]
    copy.counts = new Map(this.counts)
    copy.userRequests = new Set(this.userRequests)
    copy.watchedEntries = new Set(this.watchedEntries)
    copy.campaigns = new Map(this.campaigns)
    copy.newcomers = new Set(this.newcomers)
    copy.storage = this.storage.clone()
    copy.storageRepeats = this.storageRepeats.clone()
    return copy
  }

  private timingOf(event: TraceEvent): Timing | null {
    switch (event.kind) {
      case 'vote':
        if (event.reason === 'stale-log') return decision('stale-log', 3500)
        // Other rejections are routine in an election, so only the first one is shown.
        return !event.granted && !this.counts.has('vote') && this.isCampaigning(event)
          ? decision('vote', 1200)
          : null
      case 'append-rejected':
        // A new member has an empty log, so its catch-up always starts with a rejection.
        return event.hint.index === 0 ? decision('catch-up', BRIEF_HOLD_MS) : decision(event.kind, 3500)
      case 'progress':
        return event.state === 'StateReplicate' && this.newcomers.has(event.peer)
          ? caption('caught up', 2500)
          : null
      case 'truncated':
        return decision(event.kind, 3500)
      case 'member-change-rejected':
        return decision(event.kind, 6000)
      case 'committed':
        return event.leads &&
          [...this.watchedEntries].some((index) => index >= event.from && index <= event.to)
          ? decision(event.kind, 2000)
          : null
      case 'input':
        return caption(event.kind, READ_ACTION_MS)
      case 'client-sent':
        return event.byUser ? caption(event.kind, READ_ACTION_MS) : null
      case 'appended':
        return event.own && event.entries.some(({ asked }) => this.userRequests.has(asked?.request ?? 0))
          ? caption(event.kind)
          : null
      case 'client-done':
      case 'proposal-dropped':
        return this.userRequests.has(event.request) ? caption(event.kind) : null
      case 'campaign':
        return caption(`campaign ${event.type}`, READ_CAMPAIGN_MS)
      case 'election':
        if (event.result === 'lost') return caption('election lost')
        // A won pre-vote is captioned by the campaign that it starts. A new leader is never a repeat.
        return event.pre ? null : caption(`leader ${event.term}`)
      case 'started':
        return event.at > 0 ? caption(event.kind, READ_ACTION_MS) : null
      default: {
        const priority = getCaptionPriority(event)
        if (!KEY_PRIORITIES.has(priority)) return null
        return caption(
          event.kind,
          priority === 'action' && event.kind !== 'configured' ? READ_ACTION_MS : READ_MS,
        )
      }
    }
  }

  private isCampaigning({ candidate, term, pre }: TraceEventOf<'vote'>): boolean {
    const campaign = this.campaigns.get(candidate)
    return campaign?.term === term && campaign.pre === pre
  }

  private track(event: TraceEvent): void {
    switch (event.kind) {
      case 'client-sent':
        if (event.byUser) this.userRequests.add(event.request)
        return
      case 'client-done':
        this.userRequests.delete(event.request)
        return
      case 'appended':
        for (const { index, kind, asked } of event.own ? event.entries : []) {
          if (kind === 'conf-change' || this.userRequests.has(asked?.request ?? 0))
            this.watchedEntries.add(index)
          else this.watchedEntries.delete(index)
        }
        return
      case 'committed':
        for (const index of this.watchedEntries) if (index <= event.to) this.watchedEntries.delete(index)
        return
      case 'append-rejected':
        if (event.hint.index === 0) this.newcomers.add(event.member)
        return
      case 'progress':
        if (event.state === 'StateReplicate') this.newcomers.delete(event.peer)
        return
      case 'campaign':
        this.campaigns.set(event.member, { term: event.term, pre: event.type === 'pre' })
        return
      case 'role':
        if (event.to === 'leader' || event.to === 'follower') this.campaigns.delete(event.member)
        return
      case 'crashed':
      case 'stopped':
        this.campaigns.delete(event.member)
        return
      default:
    }
  }
}

/** Groups key events by instant, in order. A user action supersedes the earlier events of its instant. */
export function groupByInstant(
  keyEvents: readonly KeyEvent[],
): readonly (readonly [KeyEvent, ...KeyEvent[]])[] {
  const groups: [KeyEvent, ...KeyEvent[]][] = []
  for (const key of keyEvents) {
    const last = groups.at(-1)
    if (last?.[0].event.at !== key.event.at) groups.push([key])
    else if (key.event.kind === 'input') groups[groups.length - 1] = [key]
    else last.push(key)
  }
  return groups
}

function decision(group: string, holdMs: number): Timing {
  return { group, holdMs, readMs: 0 }
}

function caption(group: string, readMs = READ_MS): Timing {
  return { group, holdMs: 0, readMs }
}
