import { getCaptionPriority } from '../../model/events/event-display.ts'
import type { CaptionPriority } from '../../model/events/event-spec.ts'
import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import { isClientWrite } from '../../model/events/entry-summary.ts'
import type { Name } from '../../model/name.ts'
import { RepeatLimit } from './episode-list.ts'
import { StorageKeyEventTracker } from './storage-key-events.ts'
import type { KeyEvent } from '../../model/frames/episode.ts'
import type { SimInputKind } from '../../model/input/input.ts'
import { isMemberChange } from '../../model/input/client-request.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import { BURST_MICROS } from '../../model/input/burst.ts'
import { posBefore } from './owner-tracker.ts'
import type { Pos, SimMicros } from '../../model/position.ts'

/** How an event is timed the first time that its `group` occurs after a user action. */
interface Timing extends Omit<KeyEvent, 'event'> {
  readonly group: string
}

/** Enough to read a typical headline. Pacing is the same in every language, so the text itself has no say. */
export const READ_MS = 2100
/** The user already knows what they just did, and its headline is short. */
const READ_ACTION_MS = 1800
/** An election has several of these in a row. */
const READ_CAMPAIGN_MS = 1850
/** Inside a member, the stages of a write have long headlines and follow each other closely. */
const READ_WRITE_STAGE_MS: { readonly [K in TraceEventKind]?: number } = {
  synced: 2550,
  applied: 3600,
}
/** Enough for the second line too, which says why a stale log is rejected. */
const READ_REJECTIONS_MS = 5000
/** Enough for both lines on what became of the user's reads and writes. */
const READ_FATE_MS = 5000
const BRIEF_HOLD_MS = 700
/** Members that campaign, vote, rotate their WAL or take a snapshot within this time of each other do so in one round. */
const SAME_ROUND_MICROS = 60_000
/** After this many events of a group, further ones are not key events, so that a stuck cluster does not stutter. */
const MAX_OCCURRENCES = 3
const KEY_PRIORITIES: ReadonlySet<CaptionPriority | null> = new Set<CaptionPriority>([
  'violation',
  'action',
  'rejection',
  'election',
  'change',
])

/** The inputs that start a new story, so that the success of an earlier request is no longer news. */
const SUPERSEDING_INPUTS: ReadonlySet<SimInputKind> = new Set<SimInputKind>([
  'client',
  'crash',
  'pause',
  'stop',
  'cut',
  'partition',
])

/** Consumes a run's trace events in order to find its key events. Clones are independent. */
export class KeyEventTracker {
  private found: KeyEvent[] = []
  /** The number of events in each group since the last user action. */
  private counts = new Map<string, number>()
  private userRequests = new Set<number>()
  /** The writes that were reported as lost since the last action. After the next, their timeouts are no news. */
  private lostRequests: readonly number[] = []
  /** The open requests of the latest action, and how many that action has sent and completed in all. */
  private latestRequests = new Set<number>()
  private requestCounts = { sent: 0, succeeded: 0 }
  /** Until this time, a planned burst may still send another write. */
  private plannedUntil: SimMicros = 0
  /** The uncommitted entries that hold a user's write or a membership change: the request for each index, or 0 for a change. */
  private watchedEntries = new Map<number, number>()
  /** The rejections of each candidate's stale log in its latest campaign. */
  private rejections = new Map<Name, readonly TraceEventOf<'vote'>[]>()
  /** The campaigns that were rejected for a stale log since the user's last request or campaign. Only the first is explained at length. */
  private staleCampaigns = 0
  /** When any member last had each kind of event that comes in rounds, by `roundOf`. */
  private roundAt = new Map<string, SimMicros>()
  private leader: Name | null = null
  /** Whether the leader's latest entries are a client's writes, and not housekeeping. */
  private isWriting = false
  private campaigns = new Map<Name, { readonly term: number; readonly pre: boolean }>()
  /** The members that have joined, or restarted under the present leader, until they catch up. */
  private newcomers = new Set<Name>()
  private storage = new StorageKeyEventTracker()
  private storageRepeats = new RepeatLimit()

  /** @param owner The position of the input that the event follows from, if any. */
  observe(event: TraceEvent, owner?: Pos): void {
    const add = (key: Omit<KeyEvent, 'event'>): void =>
      void this.found.push({ event, ...key, ...(owner !== undefined && { owner }) })
    const stored = this.storage.observe(event, this.userRequests)
    if (event.kind === 'input') this.storageRepeats.reset()
    if (stored !== null && (stored.request !== undefined || this.storageRepeats.admit(event.kind))) {
      const { holdMs, ...inside } = stored
      add({ holdMs, readMs: READ_WRITE_STAGE_MS[event.kind] ?? 0, inside })
    }
    if (event.kind === 'input') this.counts.clear()
    if (this.mergeRepeat(event, add)) return this.track(event)
    const timing = this.timingOf(event)
    this.track(event)
    if (timing === null) return
    const { group, holdMs, readMs } = timing
    const count = (this.counts.get(group) ?? 0) + 1
    this.counts.set(group, count)
    if (count > MAX_OCCURRENCES) return
    add({ holdMs: count === 1 ? holdMs : Math.min(holdMs, BRIEF_HOLD_MS), readMs })
  }

  /** Observes a remote client's request, and gives it the key events of one that the user has just sent. */
  follow(event: TraceEventOf<'client-sent'>): void {
    this.counts.clear()
    this.storage.resetRepeats()
    this.userRequests.add(event.request)
    this.latestRequests.add(event.request)
    this.found.push({ event, holdMs: 0, readMs: READ_ACTION_MS })
  }

  /**
   * Observes a write that is sent soon after another. The writes of such a burst share their captions. Playback follows
   * none of a planned burst's in detail, not even the first.
   */
  continueBurst(event: TraceEventOf<'client-sent'>, isPlanned: boolean): void {
    if (isPlanned) this.userRequests.clear()
    if (!event.isForeground) return
    // The planned writes of a script, or of the playground's opening, are not the reader's to count.
    if (isPlanned && event.client !== USER_CLIENT_NAME) return this.latestRequests.clear()
    this.plannedUntil = isPlanned ? event.at + BURST_MICROS : 0
    // The first write of a planned burst has the same instant, and gives up its own caption.
    if (this.requestCounts.sent === 1 && isPlanned)
      this.found = this.found.filter((key) => key.event.at < event.at)
    this.latestRequests.add(event.request)
    this.requestCounts = { ...this.requestCounts, sent: this.requestCounts.sent + 1 }
    this.found.push({ event, holdMs: 0, readMs: 0, count: this.requestCounts.sent, owner: posBefore(event) })
  }

  /** Returns whether a write was reported as lost since the last action. */
  isJustLost(request: number): boolean {
    return this.lostRequests.includes(request)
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
    copy.latestRequests = new Set(this.latestRequests)
    copy.lostRequests = this.lostRequests
    copy.plannedUntil = this.plannedUntil
    copy.requestCounts = this.requestCounts
    copy.watchedEntries = new Map(this.watchedEntries)
    copy.rejections = new Map(this.rejections)
    copy.staleCampaigns = this.staleCampaigns
    copy.roundAt = new Map(this.roundAt)
    copy.leader = this.leader
    copy.isWriting = this.isWriting
    copy.campaigns = new Map(this.campaigns)
    copy.newcomers = new Set(this.newcomers)
    copy.storage = this.storage.clone()
    copy.storageRepeats = this.storageRepeats.clone()
    return copy
  }

  /** Records an event that shares its caption with earlier ones, and returns whether it is one. */
  private mergeRepeat(event: TraceEvent, add: (key: Omit<KeyEvent, 'event'>) => void): boolean {
    if (event.kind === 'client-done' && this.requestCounts.sent > 1 && event.status === 'ok') {
      if (!this.latestRequests.has(event.request)) return false
      const count = this.requestCounts.succeeded + 1
      // Only the last response is captioned.
      const readMs = event.at < this.plannedUntil ? 0 : READ_MS
      if (this.latestRequests.size === 1) add({ holdMs: 0, readMs, count })
      return true
    }
    if (event.kind !== 'vote' || event.reason !== 'stale-log') return false
    const votes = [...(this.rejections.get(event.candidate) ?? []), event]
    if (votes.length === 1) return false
    const previous = this.found.findLast(
      ({ event: one, inside }) => one.kind === 'vote' && inside === undefined,
    )
    const repeats = this.counts.get('stale-log') ?? 0
    if (previous?.count !== undefined && event.at - previous.event.at < SAME_ROUND_MICROS)
      this.found.splice(this.found.lastIndexOf(previous), 1)
    if (repeats <= MAX_OCCURRENCES)
      add({
        holdMs: 0,
        readMs: this.staleCampaigns === 1 ? READ_REJECTIONS_MS : READ_MS,
        count: votes.length,
        laterTerms: votes.filter(({ own, theirs }) => own.term > theirs.term).length,
      })
    return true
  }

  private timingOf(event: TraceEvent): Timing | null {
    switch (event.kind) {
      case 'vote':
        if (event.reason === 'stale-log')
          return this.staleCampaigns === 0 ? decision('stale-log', 2500) : caption('stale-log', 0)
        // Only the first other rejection is shown. Without a leader, that of a pre-vote is just a race between timers.
        if (event.granted || this.counts.has('vote') || (event.pre && this.leader === null)) return null
        return this.isCampaigning(event) ? decision('vote', 1200) : null
      case 'append-rejected':
        // A new member has an empty log, so its catch-up always starts with a rejection.
        return event.hint.index === 0 ? decision('catch-up', BRIEF_HOLD_MS) : decision(event.kind, 2500)
      case 'progress':
        return event.state === 'StateReplicate' && this.newcomers.has(event.peer)
          ? caption('caught up', 2500)
          : null
      case 'snapshot-sent':
      case 'truncated':
        return decision(event.kind, 3500)
      case 'member-change-rejected':
        return decision(event.kind, 6000)
      case 'committed': {
        const isWatched = ([index, request]: readonly [number, number]): boolean =>
          index >= event.from && index <= event.to && (request === 0 || this.isOnlyRequest(request))
        return event.leads && [...this.watchedEntries].some(isWatched) ? decision(event.kind, 800) : null
      }
      case 'wal-cut':
      case 'snapshot-saved':
        return this.isWriting && this.isFirstOfRound(event) ? caption(event.kind, 0) : null
      case 'input':
        return caption(event.kind, READ_ACTION_MS)
      case 'client-sent':
        return event.isForeground
          ? caption(event.kind, event.what.verb === 'get' ? READ_MS : READ_ACTION_MS)
          : null
      case 'client-done': {
        const timing = caption(event.kind, event.what.verb === 'get' ? READ_FATE_MS : READ_MS)
        // A membership change is captioned when it takes effect.
        if (event.status === 'ok')
          return this.latestRequests.has(event.request) && !isMemberChange(event.what) ? timing : null
        return this.isOpen(event.request) ? timing : null
      }
      case 'write-lost':
        // The election that a fault has started must not wait for the second line.
        return caption(event.kind)
      case 'write-committed':
        return caption(event.kind, READ_FATE_MS)
      case 'outage-ended':
        // The hold shows the user's writes before the restarted members' own entries push them out of the discs.
        return { ...caption(event.kind, READ_FATE_MS), holdMs: event.survived === null ? 0 : 2500 }
      case 'proposal-dropped':
        return this.isOpen(event.request) ? caption(event.kind) : null
      case 'campaign':
        // Rivals that time out together are drawn, but only the first is captioned.
        return this.isFirstOfRound(event) ? caption(`campaign ${event.type}`, READ_CAMPAIGN_MS) : null
      case 'election':
        // A stale candidate's rejections have their own caption, and a rival's campaign or victory is better news.
        if (event.result === 'lost')
          return this.rejections.has(event.member) || this.campaigns.size > 1 || this.leader !== null
            ? null
            : caption('election lost')
        // A won pre-vote is captioned by the campaign that it starts. A new leader is never a repeat.
        return event.pre ? null : caption(`leader ${event.term}`)
      case 'stopped':
        return event.why === 'fatal'
          ? { ...decision('fatal', 3000), readMs: 4000 }
          : caption(event.kind, READ_ACTION_MS)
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

  private isFirstOfRound(event: TraceEvent): boolean {
    return event.at - (this.roundAt.get(roundOf(event)) ?? -Infinity) > SAME_ROUND_MICROS
  }

  private isOpen(request: number): boolean {
    return this.userRequests.has(request) || this.latestRequests.has(request)
  }

  /** Returns whether the latest action consists of this request alone. */
  private isOnlyRequest(request: number): boolean {
    return this.latestRequests.has(request) && this.requestCounts.sent <= 1
  }

  private isCampaigning({ candidate, term, pre }: TraceEventOf<'vote'>): boolean {
    const campaign = this.campaigns.get(candidate)
    return campaign?.term === term && campaign.pre === pre
  }

  private track(event: TraceEvent): void {
    switch (event.kind) {
      case 'input':
        this.roundAt.clear()
        for (const request of this.lostRequests) {
          this.userRequests.delete(request)
          this.latestRequests.delete(request)
        }
        this.lostRequests = []
        if (event.input.kind === 'campaign' || event.input.kind === 'client') this.staleCampaigns = 0
        if (!SUPERSEDING_INPUTS.has(event.input.kind)) return
        if (event.input.kind !== 'client' && event.at < this.plannedUntil) return
        // A membership change may have been queued long before the request that is open now.
        if (event.input.kind === 'client' && isMemberChange(event.input.request)) return
        this.latestRequests.clear()
        this.requestCounts = { sent: 0, succeeded: 0 }
        return
      case 'client-sent':
        if (!event.isForeground) return
        this.userRequests.add(event.request)
        this.latestRequests.add(event.request)
        this.requestCounts = { sent: 1, succeeded: 0 }
        return
      case 'client-done':
        this.userRequests.delete(event.request)
        if (this.latestRequests.delete(event.request) && event.status === 'ok')
          this.requestCounts = { ...this.requestCounts, succeeded: this.requestCounts.succeeded + 1 }
        return
      case 'write-lost':
        this.lostRequests = [...this.lostRequests, event.request]
        return
      case 'appended':
        if (event.own) this.isWriting = event.entries.some(isClientWrite)
        for (const { index, kind, asked } of event.own ? event.entries : []) {
          if (kind === 'conf-change') this.watchedEntries.set(index, 0)
          else if (asked !== undefined && this.latestRequests.has(asked.request))
            this.watchedEntries.set(index, asked.request)
          else this.watchedEntries.delete(index)
        }
        return
      case 'committed':
        for (const index of this.watchedEntries.keys())
          if (index <= event.to) this.watchedEntries.delete(index)
        return
      case 'wal-cut':
      case 'snapshot-saved':
        this.roundAt.set(roundOf(event), event.at)
        return
      case 'election':
        if (event.result === 'won' && !event.pre) this.leader = event.member
        return
      case 'vote':
        if (event.reason !== 'stale-log') return
        if (!this.rejections.has(event.candidate)) this.staleCampaigns++
        this.rejections.set(event.candidate, [...(this.rejections.get(event.candidate) ?? []), event])
        return
      case 'append-rejected':
        if (event.hint.index === 0) this.newcomers.add(event.member)
        return
      case 'started':
        if (event.restart && this.leader !== null) this.newcomers.add(event.member)
        return
      case 'progress':
        if (event.state === 'StateReplicate') this.newcomers.delete(event.peer)
        return
      case 'campaign':
        this.roundAt.set(roundOf(event), event.at)
        this.rejections.delete(event.member)
        this.campaigns.set(event.member, { term: event.term, pre: event.type === 'pre' })
        return
      case 'role':
        if (event.from === 'leader' && event.member === this.leader) this.leader = null
        if (event.to === 'leader' || event.to === 'follower') this.campaigns.delete(event.member)
        return
      case 'crashed':
      case 'stopped':
        if (event.kind === 'stopped' && event.why === 'fatal') {
          // The writes that have led to the exit must not replace its caption.
          this.latestRequests.clear()
          this.isWriting = false
        }
        if (event.member === this.leader) this.leader = null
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

function roundOf(event: TraceEvent): string {
  return event.kind === 'campaign' ? event.type : event.kind
}

function decision(group: string, holdMs: number): Timing {
  return { group, holdMs, readMs: 0 }
}

function caption(group: string, readMs = READ_MS): Timing {
  return { group, holdMs: 0, readMs }
}
