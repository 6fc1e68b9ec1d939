import type { Rng } from '../../base/rng.ts'
import { isLoop } from './input-parse.ts'
import { inputSpec, type Input, type InputKind, type Name } from './input.ts'

/** A random Input of that kind, whether it makes sense now or not. Null where there is none, as for a link of a single member. */
export function drawInput(kind: InputKind, rng: Rng, names: readonly Name[]): Input | null {
  const drawn = Object.entries(inputSpec(kind).fields).map(([name, field]) => [
    name,
    field.draw?.(rng, names),
  ])
  const input = { kind, ...Object.fromEntries(drawn) } as Input
  if (drawn.some(([, value]) => value === undefined)) return null
  if (!isLoop(input)) return input
  return names.length < 2 ? null : drawInput(kind, rng, names)
}

/** What ends all that an Input of that kind made last, of the network or of every member. */
export function calmInputs(kind: InputKind, names: readonly Name[]): readonly Input[] {
  const { calm, fields } = inputSpec(kind)
  if (calm === undefined) return []
  const inputs = 'member' in fields ? names.map((member) => ({ kind, member, ...calm })) : [{ kind, ...calm }]
  return inputs as readonly Input[]
}
