import { commandText } from '../../model/input/command-text.ts'
import { LedStretches } from '../../model/pacing/led-stretches.ts'
import { endOf, type SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { RunFigures, Turn } from '../../model/claims/two-runs.ts'
import { Player } from '../cluster/player.ts'

const WRITES: readonly string[] = ['put', 'del', 'txn']

/** Plays a run and writes down what matters of it. Goes only forward. */
export class RunTally {
  private readonly player: Player
  private readonly led: LedStretches
  private readonly list: Turn[] = []
  private seen = 0
  /** Highest index that anybody called committed. */
  private committed = 0
  private readonly writes: { readonly at: SimMicros; readonly ok: boolean; readonly known: boolean }[] = []
  private readonly written: { readonly at: SimMicros; readonly bytes: number }[] = []

  constructor(readonly recording: Recording) {
    this.player = Player.start(recording)
    this.led = new LedStretches(recording.config)
  }

  /** In the order in which they came. */
  get turns(): readonly Turn[] {
    return this.list
  }

  playTo(until: SimMicros): void {
    this.player.runTo(endOf(until))
    const { trace } = this.player.sim
    for (const event of trace.since(this.seen)) this.observe(event)
    this.seen = trace.length
  }

  /** Up to `until`, which has been played. */
  figures(until: SimMicros): RunFigures {
    const writes = this.writes.filter(({ at }) => at <= until)
    const ledMicros = this.led
      .stretches()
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
    this.led.observe(event)
    const { at } = event
    if (event.kind === 'campaign' && event.type !== 'pre')
      this.list.push({ kind: 'stands', at, member: event.member, term: event.term })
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
    this.list.push({ kind: 'answered', at, client, text: commandText(what), status })
    if (WRITES.includes(what.verb))
      this.writes.push({ at, ok: status === 'ok', known: status === 'ok' || status === 'error' })
  }
}
