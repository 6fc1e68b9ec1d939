import type { EntryAt } from '../../scene/entry-at.ts'
import type { AppState, ShownFrame } from '../../session/store/app-state.ts'
import { entryKey } from '../../session/store/entry-texts.ts'
import { frameIndexAt } from '../../session/store/reduce.ts'
import type { Pos } from '../../../model/position.ts'
import { tell, type Now, type Telling, type TellingId } from './telling.ts'

/** The moment as the opening reads it; at `frame` one that is still to come. */
export function nowOf({ run, moment }: AppState, frame?: ShownFrame): Now | null {
  const { world, pos } = frame ?? moment ?? {}
  if (world === undefined || pos === undefined) return null
  const elected = run.marks.findLast(({ kind, at }) => kind === 'elected' && at <= pos.at)?.at ?? 0
  const crash = run.recording?.inputs.findLast((one) => one.input.kind === 'crash' && one.pos.at < elected)
  const entryAt: EntryAt = (index, term) => run.entries.get(entryKey(index, term))
  const tookOver = crash === undefined ? null : elected - crash.pos.at
  return { world, flights: run.flights.values(), at: pos.at, tookOver, entryAt }
}

/** Two that read alike say the same. */
export function formOf({ id, sentence, seconds }: Telling): string {
  return `${id}:${sentence}:${seconds}`
}

export interface NextTelling {
  readonly pos: Pos
  readonly telling: Telling
}

/** The next moment, as far as the run is known, at which something else is told than at `pos`. */
export function nextChange(
  state: AppState,
  pos: Pos,
  told: readonly TellingId[],
  form: string,
): NextTelling | null {
  const { frames } = state.run
  for (let i = frameIndexAt(frames, pos) + 1; i < frames.length; i++) {
    const frame = frames[i]
    const now = frame === undefined ? null : nowOf(state, frame)
    const telling = now === null ? null : tell(now, told)
    if (frame !== undefined && telling !== null && formOf(telling) !== form)
      return { pos: frame.pos, telling }
  }
  return null
}
