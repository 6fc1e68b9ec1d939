import { OPERATOR_VERBS } from '../../../../model/input/operator-inputs.ts'
import { LAB_INPUT_VERBS } from '../../../../model/input/input-line.ts'

/**
 * Returns the first lab-script verb in the input that an on-call operator could not perform in a drill, or null if all
 * are allowed.
 */
export function findForbiddenDrillVerb(typed: string): string | null {
  const verbs = typed.split('\n').map((line) => line.trim().split(/\s+/, 1)[0] ?? '')
  return (
    verbs.find(
      (verb) => verb === 'set' || (LAB_INPUT_VERBS.includes(verb) && !OPERATOR_VERBS.includes(verb)),
    ) ?? null
  )
}
