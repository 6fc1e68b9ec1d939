import { getLanguagePack } from '../../../i18n/translator.ts'
import type { InvariantViolationView } from '../../../model/frames/world.ts'
import { useT } from '../kit/use-t.ts'
import { ViolationIcon } from './ViolationIcon.tsx'

/** A run's violations in a few words: the damage of the first, and then its invariant. */
export function ViolationNote({ violations }: { readonly violations: readonly InvariantViolationView[] }) {
  const t = useT('shell')
  const [first] = violations
  if (first === undefined) return null
  const { harm, name } = getLanguagePack(t.lang).invariants[first.invariant]
  return (
    <>
      <ViolationIcon /> <b>{harm}</b> <span>{t('broken', { name, others: violations.length - 1 })}</span>
    </>
  )
}
