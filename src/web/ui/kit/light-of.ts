import type { Lit } from '../../../model/story/lit.ts'
import type { Part } from '../../i18n/part.ts'
import type { Light } from '../../scene/light.ts'

/** What a sentence names, and what is lit beside it. */
export function lightOf(lit: readonly Lit[], say: readonly Part[]): Light {
  const named = new Set(say.flatMap((part) => (part.kind === 'member' ? [part.member] : [])))
  for (const one of lit) for (const name of membersOf(one)) named.add(name)
  return {
    named: [...named],
    ends: lit.flatMap((one) => (one.kind === 'log-end' ? [one.member] : [])),
    entries: lit.flatMap((one) => (one.kind === 'entry' ? [one] : [])),
    writes: say.flatMap((part) => (part.kind === 'write' ? [part] : [])),
    targets: lit.flatMap((one) =>
      one.kind === 'link' || one.kind === 'wall' || one.kind === 'client' || one.kind === 'message'
        ? [one]
        : [],
    ),
  }
}

function membersOf(lit: Lit): readonly string[] {
  if (lit.kind === 'link') return [lit.a, lit.b]
  return 'member' in lit ? [lit.member] : []
}
