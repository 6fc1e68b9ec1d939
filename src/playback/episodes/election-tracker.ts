import type { SlowMotionEpisodeList } from './episode-list.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { FlightMessageType } from '../../model/events/network.ts'
import type { TraceEvent, TraceEventOf } from '../../model/events/trace.ts'

/** The state of one member's campaign, from its first vote request until it ends. */
interface Campaign {
  readonly root: number
  /** The index of its episode in the episode list, or null until the first request is sent. */
  readonly episodeIndex: number | null
  /** Voters that have not responded yet. */
  readonly awaited: ReadonlySet<Name>
  /** Whether the pre-vote was won and the real vote requests have not been sent yet. */
  readonly continues: boolean
  /** After a win, the index of the leader's first entry (0 until it is appended). Null before that. */
  readonly won: number | null
}

/**
 * Detects election episodes, which last from the first vote request to the winner's first commit, or until no vote is
 * outstanding.
 */
export class ElectionEpisodeTracker {
  private campaigns = new Map<Name, Campaign>()
  /** The candidate and voter of each in-flight vote request or response, by message number. */
  private ballots = new Map<number, { candidate: Name; voter: Name; isResponse: boolean }>()

  /** @param endsAtWin Set if a new leader appends no entry, so that no commit follows the election. */
  constructor(
    private readonly list: SlowMotionEpisodeList,
    private readonly endsAtWin: boolean,
  ) {}

  clone(list: SlowMotionEpisodeList): ElectionEpisodeTracker {
    const copy = new ElectionEpisodeTracker(list, this.endsAtWin)
    copy.campaigns = new Map(this.campaigns)
    copy.ballots = new Map(this.ballots)
    return copy
  }

  observe(event: TraceEvent, root: number): void {
    switch (event.kind) {
      case 'campaign':
        this.campaign(event.member, root, event.at)
        return
      case 'sent':
        this.sent(event, root)
        return
      case 'received':
      case 'dropped':
        this.ballotEnded(event.msg, event.kind === 'dropped', event.at)
        return
      case 'vote':
        // Raft sends no response in either case.
        if (event.reason === 'in-lease' || (event.reason === 'lower-term' && !event.pre))
          this.settle(event.candidate, event.member, event.at)
        return
      case 'election':
        this.decided(event)
        return
      case 'appended':
        if (event.own)
          this.change(event.member, (open) => (open.won === 0 ? { ...open, won: event.first } : open))
        return
      case 'committed': {
        const won = this.campaigns.get(event.member)?.won
        if (event.leads && won !== null && won !== undefined && event.to >= won)
          this.end(event.member, event.at)
        return
      }
      case 'role':
        if (event.from === 'leader') this.end(event.member, event.at)
        return
      case 'crashed':
      case 'stopped':
        this.end(event.member, event.at)
        for (const candidate of [...this.campaigns.keys()]) this.settle(candidate, event.member, event.at)
        return
      default:
    }
  }

  private campaign(member: Name, root: number, at: SimMicros): void {
    const open = this.campaigns.get(member)
    if (open?.continues === true) return
    if (open !== undefined) this.end(member, at)
    this.campaigns.set(member, { root, episodeIndex: null, awaited: new Set(), continues: false, won: null })
  }

  private sent(event: TraceEventOf<'sent'>, root: number): void {
    if (isVoteRequest(event.type)) {
      const open = this.campaigns.get(event.from) ?? {
        root,
        episodeIndex: null,
        awaited: new Set<Name>(),
        continues: false,
        won: null,
      }
      const episodeIndex = open.episodeIndex ?? this.list.open('election', event, open.root, event.from)
      const awaited = new Set(open.awaited).add(event.to)
      this.campaigns.set(event.from, { ...open, episodeIndex, awaited, continues: false })
      this.ballots.set(event.msg, { candidate: event.from, voter: event.to, isResponse: false })
    } else if (isVoteResponse(event.type)) {
      this.ballots.set(event.msg, { candidate: event.to, voter: event.from, isResponse: true })
    }
  }

  private ballotEnded(msg: number, dropped: boolean, at: SimMicros): void {
    const ballot = this.ballots.get(msg)
    if (ballot === undefined) return
    this.ballots.delete(msg)
    if (ballot.isResponse || dropped) this.settle(ballot.candidate, ballot.voter, at)
  }

  private decided(event: TraceEventOf<'election'>): void {
    if (event.result !== 'won') return
    if (event.pre) this.change(event.member, (open) => ({ ...open, continues: true }))
    else {
      // A single-member cluster sends no vote requests.
      const open = this.campaigns.get(event.member)
      const episodeIndex =
        open?.episodeIndex ?? this.list.open('election', event, open?.root ?? event.id, event.member)
      const awaited = open?.awaited ?? new Set<Name>()
      this.campaigns.set(event.member, {
        root: open?.root ?? event.id,
        episodeIndex,
        awaited,
        continues: false,
        won: 0,
      })
      if (this.endsAtWin) this.end(event.member, event.at)
    }
  }

  /** Stops waiting for `voter`, because its response arrived or never will. */
  private settle(candidate: Name, voter: Name, at: SimMicros): void {
    const open = this.campaigns.get(candidate)
    if (open === undefined || !open.awaited.has(voter)) return
    const awaited = new Set(open.awaited)
    awaited.delete(voter)
    this.campaigns.set(candidate, { ...open, awaited })
    if (awaited.size === 0 && open.won === null && !open.continues) this.end(candidate, at)
  }

  private end(member: Name, at: SimMicros): void {
    const open = this.campaigns.get(member)
    if (open === undefined) return
    if (open.episodeIndex !== null) this.list.close(open.episodeIndex, at, { failed: open.won === null })
    this.campaigns.delete(member)
  }

  private change(member: Name, how: (open: Campaign) => Campaign): void {
    const open = this.campaigns.get(member)
    if (open !== undefined) this.campaigns.set(member, how(open))
  }
}

function isVoteRequest(type: FlightMessageType): boolean {
  return type === 'MsgVote' || type === 'MsgPreVote'
}

function isVoteResponse(type: FlightMessageType): boolean {
  return type === 'MsgVoteResp' || type === 'MsgPreVoteResp'
}
