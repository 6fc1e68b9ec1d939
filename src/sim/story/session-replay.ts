import type { TraceEvent } from '../../model/events/trace.ts'
import { comparePos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { TimeStretch } from '../../model/panels/sequence.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { TypedCommandResult } from '../../story/conditions/moment.ts'
import {
  decodeSessionRecording,
  type RecordedCommand,
  type RecordedSession,
} from '../../story/recorded-session.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { isObjectEvent } from '../../model/application.ts'

/** The time before and after a notable event that plays at the normal speed. */
const MARGIN_MICROS: SimMicros = 30_000
const NOTABLE_EVENTS: ReadonlySet<string> = new Set(['crashed', 'started', 'campaign', 'rows-compacted'])

/** Plays a recorded session for a story, whose lines can only choose where to stop. */
export class SessionReplay {
  private readonly session: RecordedSession
  private readonly each: () => void
  readonly recording: Recording
  readonly sim: Simulation
  private readonly player: RecordingPlayer
  /** The number of commands that the story has replayed or skipped. */
  private passed = 0

  /** @param each Called after every step. */
  constructor(session: RecordedSession, each: () => void) {
    this.session = session
    this.each = each
    this.recording = decodeSessionRecording(session)
    this.player = RecordingPlayer.start(this.recording)
    this.sim = this.player.sim
  }

  /** Steps until `reached` returns true. Returns false if it has not by `deadline`, or by the end of the recording. */
  runUntil(reached: () => boolean, deadline: SimMicros): boolean {
    const end = posAtEndOfInstant(Math.min(deadline, this.recording.end?.at ?? Infinity))
    while (!reached()) {
      const next = this.player.nextPos()
      if (next === null || comparePos(next, end) > 0) {
        this.sim.advanceTo(Math.max(end.at, this.sim.pos.at))
        return false
      }
      this.player.step()
      this.each()
    }
    return true
  }

  /** Advances to the start or the end of the next command that starts with `prefix`. Returns null if there is none. */
  replayCommand(prefix: string, edge: 'from' | 'to'): RecordedCommand | null {
    const index = this.session.commands.findIndex(
      ({ text }, i) => i >= this.passed && text.startsWith(prefix),
    )
    const command = this.session.commands[index]
    if (command === undefined) return null
    // Naming a running command again waits for its end.
    this.passed = edge === 'to' ? index + 1 : index
    this.runUntil(() => false, command[edge])
    return command
  }

  /** Returns the state of the latest command that starts with `prefix`, or null if none has started. */
  findCommand(prefix: string): (TypedCommandResult & { readonly from: SimMicros }) | null {
    const { at } = this.sim.pos
    const command = this.session.commands.findLast(({ text, from }) => from <= at && text.startsWith(prefix))
    if (command === undefined) return null
    const { from, to, exit, output } = command
    return to > at
      ? { from, status: 'waiting', text: '' }
      : { from, status: exit === 0 ? 'ok' : 'error', text: output }
  }

  /** Returns the stretches without anything to watch since the trace event `since`, which is at time `start`. */
  listIdleStretches(since: number, start: SimMicros): readonly TimeStretch[] {
    const { trace, pos } = this.sim
    const notable = trace
      .range(since + 1, trace.length)
      .filter((event) => NOTABLE_EVENTS.has(event.kind) || isObjectEvent(event))
    // The API server retries a request that fails, and only the last failure is worth watching.
    const times = notable.flatMap((event, i) =>
      hasFailed(event) && hasFailed(notable[i + 1]) ? [] : event.at,
    )
    return [start - MARGIN_MICROS, ...times]
      .map((at, i) => ({ from: at + MARGIN_MICROS, to: (times[i] ?? pos.at) - MARGIN_MICROS }))
      .filter(({ from, to }) => to - from > MARGIN_MICROS)
  }
}

function hasFailed(event: TraceEvent | undefined): boolean {
  return event?.kind === 'client-done' && event.status !== 'ok'
}
