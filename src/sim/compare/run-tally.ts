import { formatRequestForDisplay } from '../../model/input/command-text.ts'
import { LeaderIntervalTracker } from '../../model/pacing/leader-intervals.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { RunStats, RunMilestone } from '../../model/claims/run-comparison.ts'
import { RecordingPlayer } from '../cluster/player.ts'

const WRITES: readonly string[] = ['put', 'del', 'txn']

/** Plays a recording forward and collects its milestones and metrics, for comparing runs. */
export class RunStatsCollector {
  private readonly player: RecordingPlayer
  private readonly leaderPeriods: LeaderIntervalTracker
  private readonly list: RunMilestone[] = []
  private seen = 0
  /** Highest index that any leader has reported as committed. */
  private committed = 0
  private readonly writes: { readonly at: SimMicros; readonly ok: boolean; readonly known: boolean }[] = []
  private readonly written: { readonly at: SimMicros; readonly bytes: number }[] = []

  constructor(readonly recording: Recording) {
    this.player = RecordingPlayer.start(recording)
    this.leaderPeriods = new LeaderIntervalTracker(recording.config)
  }

  /** Campaigns, elections, commits and client responses so far, in order. */
  get milestones(): readonly RunMilestone[] {
    return this.list
  }

  playTo(until: SimMicros): void {
    this.player.runTo(posAtEndOfInstant(until))
    const { trace } = this.player.sim
    for (const event of trace.since(this.seen)) this.observe(event)
    this.seen = trace.length
  }

  /** Returns the run's metrics up to time `until`, which must already have been played. */
  metrics(until: SimMicros): RunStats {
    const writes = this.writes.filter(({ at }) => at <= until)
    const ledMicros = this.leaderPeriods
      .intervals()
      .reduce((sum, { from, to }) => sum + Math.max(0, Math.min(to ?? until, until) - from), 0)
    return {
      leaders: this.list.filter(({ kind, at }) => kind === 'leads' && at <= until).length,
      leaderlessMicros: until - ledMicros,
      answered: writes.filter(({ ok }) => ok).length,
      refused: writes.filter(({ ok, known }) => !ok && known).length,
      unknown: writes.filter(({ known }) => !known).length,
      writtenBytes: this.written.reduce((sum, { at, bytes }) => (at <= until ? sum + bytes : sum), 0),
    }
  }

  private observe(event: TraceEvent): void {
    this.leaderPeriods.observe(event)
    const { at } = event
    if (event.kind === 'campaign' && event.type !== 'pre')
      this.list.push({ kind: 'campaigns', at, member: event.member, term: event.term })
    if (event.kind === 'election' && event.result === 'won' && !event.pre)
      this.list.push({ kind: 'leads', at, member: event.member, term: event.term })
    if (event.kind === 'written') this.written.push({ at, bytes: event.bytes })
    if (event.kind === 'committed' && event.leads) {
      for (let index = Math.max(event.from, this.committed + 1); index <= event.to; index++) {
        const term = event.runs.findLast((run) => run.index <= index)?.term ?? event.term
        this.list.push({ kind: 'committed', at, index, term })
      }
      this.committed = Math.max(this.committed, event.to)
    }
    if (event.kind !== 'client-done') return
    const { client, status, what } = event
    this.list.push({ kind: 'answered', at, client, text: formatRequestForDisplay(what), status })
    if (WRITES.includes(what.verb))
      this.writes.push({ at, ok: status === 'ok', known: status === 'ok' || status === 'error' })
  }
}
