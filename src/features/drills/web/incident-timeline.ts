import type { ConsoleLine } from '../../../model/protocol/view/console.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { comparePos, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { OnCallDrill } from './drill.ts'

/**
 * One action in a drill's timeline. `by` is `incident` for the scripted faults before the alert, and otherwise the user or
 * another operator.
 */
export interface IncidentEvent {
  readonly by: 'incident' | 'you' | 'others'
  readonly pos: Pos
  readonly text: string
}

/** Matches script lines that only wait, configure the cluster or are comments. */
const SETUP_LINE_PATTERN = /^(set|wait|at|#)( |$)/

/** Returns a drill's scripted faults and the commands typed in response, in time order. */
export function buildIncidentTimeline(
  { lines }: Pick<OnCallDrill, 'lines'>,
  typed: readonly ConsoleLine[],
): readonly IncidentEvent[] {
  const before = lines
    .filter(({ text }) => text !== '' && !SETUP_LINE_PATTERN.test(text))
    .map(({ text, from }): IncidentEvent => ({ by: 'incident', pos: from, text }))
  const after = typed.map(({ text, fromScript, typedAt }): IncidentEvent => ({
    by: fromScript ? 'others' : 'you',
    pos: typedAt,
    text,
  }))
  return [...before, ...after].sort((a, b) => comparePos(a.pos, b.pos))
}

const READ_ONLY_VERBS: readonly ClientRequest['verb'][] = [
  'get',
  'watch',
  'status',
  'hash-kv',
  'member-list',
  'alarm-list',
  'lease-list',
  'lease-timetolive',
  'auth-status',
  'snapshot',
]

/**
 * Returns the position of the first input after the alert that is not a read-only request, or null if there is none.
 */
export function findFirstMutatingInputPos({ inputs }: Recording, alertPos: Pos): Pos | null {
  const act = inputs.find(
    ({ pos, input }) =>
      comparePos(pos, alertPos) >= 0 &&
      (input.kind !== 'client' || !READ_ONLY_VERBS.includes(input.request.verb)),
  )
  return act?.pos ?? null
}
