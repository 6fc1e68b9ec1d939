import type { Rng } from '../../../src/base/rng.ts'
import { isLinkFaultToSelf } from '../../../src/model/input/input-parse.ts'
import type { Name } from '../../../src/model/name.ts'
import { getSimInputSpec, type Input, type SimInputKind } from '../../../src/model/input/input.ts'

/**
 * Generates a random input of the given kind, whether or not it applies right now. Returns null if none exists, such as
 * a link fault in a one-member cluster.
 */
export function randomFuzzInput(kind: SimInputKind, rng: Rng, names: readonly Name[]): Input | null {
  const drawn = Object.entries(getSimInputSpec(kind).fields).map(([name, field]) => [
    name,
    field.random?.(rng, names),
  ])
  const input = { kind, ...Object.fromEntries(drawn) } as Input
  if (drawn.some(([, value]) => value === undefined)) return null
  if (!isLinkFaultToSelf(input)) return input
  return names.length < 2 ? null : randomFuzzInput(kind, rng, names)
}

/** Returns the inputs that clear a persistent fault of the given kind, on the network or on every member. */
export function faultResetInputs(kind: SimInputKind, names: readonly Name[]): readonly Input[] {
  const { reset, fields } = getSimInputSpec(kind)
  if (reset === undefined) return []
  const inputs =
    'member' in fields ? names.map((member) => ({ kind, member, ...reset })) : [{ kind, ...reset }]
  return inputs as readonly Input[]
}
