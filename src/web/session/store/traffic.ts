import { comparePos } from '../../../model/position.ts'
import type { AppState } from './app-state.ts'

/** Returns whether background traffic is on at the displayed moment. */
export function selectIsTrafficOn({ run: { recording }, moment }: AppState): boolean {
  if (recording === null || moment === null) return false
  const last = recording.inputs.findLast(
    ({ pos, input }) => input.kind === 'traffic' && comparePos(pos, moment.pos) < 0,
  )?.input
  return last?.kind === 'traffic' ? last.on : recording.config.workload > 0
}
