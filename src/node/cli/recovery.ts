import type { Json } from '../../base/big-json.ts'
import { inspect as en } from '../../web/i18n/en/inspect.ts'
import { areaTexts } from '../../web/i18n/texts.ts'
import { inspect as zh } from '../../web/i18n/zh/inspect.ts'
import { planLines, planWords } from '../../web/i18n/inspect-words.ts'
import { tellsOfLoss } from '../../model/data-dirs/recovery-plan.ts'
import type { RecoveryView } from '../../model/protocol/view/inspect.ts'

/** The plan as lines that a shell takes, and what came of it here. */
export function planInWords(look: RecoveryView): string {
  const { plan } = look
  const t = areaTexts({ en, zh }, 'en')
  const way = [
    ...(plan.way === 'restore' ? [] : [t(`way-${plan.way}`)]),
    ...planWords(look, t),
    ...(tellsOfLoss(plan) ? [t('tellsOfLoss')] : []),
  ].join('\n')
  return `${way}\n\n${planLines(plan, t)}\n`
}

export function planJson({ plan, tried }: RecoveryView): Json {
  const steps = plan.steps.map(({ does, member, on, command }) => ({ does, member, on, command }))
  if ('problem' in tried) return { way: plan.way, steps, played: { problem: tried.problem } }
  const { members, revision, keys } = tried
  return { way: plan.way, steps, played: { members, revision, keys } }
}
