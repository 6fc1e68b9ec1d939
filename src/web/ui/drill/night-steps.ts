import type { ConsoleLine } from '../../../model/protocol/view/console.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import { comparePos, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { Drill } from './drill.ts'

/** One thing that was done in a night, with who did it: `night` before the alert, then the reader or others. */
export interface NightStep {
  readonly by: 'night' | 'you' | 'others'
  readonly pos: Pos
  readonly text: string
}

/** Lines of a script that only let time pass, or make the cluster. */
const QUIET = /^(set|wait|at|#)( |$)/

/** What went wrong, and what was done about it, in order. */
export function nightSteps(
  { lines }: Pick<Drill, 'lines'>,
  typed: readonly ConsoleLine[],
): readonly NightStep[] {
  const before = lines
    .filter(({ text }) => text !== '' && !QUIET.test(text))
    .map(({ text, from }): NightStep => ({ by: 'night', pos: from, text }))
  const after = typed.map(({ text, apart, typedAt }): NightStep => ({
    by: apart ? 'others' : 'you',
    pos: typedAt,
    text,
  }))
  return [...before, ...after].sort((a, b) => comparePos(a.pos, b.pos))
}

const QUESTIONS: readonly ClientRequest['verb'][] = [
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

/** The first thing behind the alert that did more than ask; null: nobody did anything. */
export function firstAct({ inputs }: Recording, rings: Pos): Pos | null {
  const act = inputs.find(
    ({ pos, input }) =>
      comparePos(pos, rings) >= 0 && (input.kind !== 'client' || !QUESTIONS.includes(input.request.verb)),
  )
  return act?.pos ?? null
}
