import { HANDS } from '../../../../model/input/by-hand.ts'
import { INPUT_VERBS } from '../../../../model/input/input-line.ts'

/** The first word of lab script that nobody on call can carry out; null when all of it can be. */
export function outOfReach(typed: string): string | null {
  const verbs = typed.split('\n').map((line) => line.trim().split(/\s+/, 1)[0] ?? '')
  return verbs.find((verb) => verb === 'set' || (INPUT_VERBS.includes(verb) && !HANDS.includes(verb))) ?? null
}
