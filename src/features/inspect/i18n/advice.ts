import type { AdviceStep } from '../model/advice.ts'
import { REMEDIES } from '../model/remedies.ts'
import { DEFAULT_LANG, type Lang } from '../../../base/lang.ts'
import { defineTexts } from '../../../web/i18n/texts.ts'
import { texts as english } from './en/advice.ts'

const adviceTexts = defineTexts(english, (lang) => import(`./${lang}/advice.ts`))

/** Describes a step of advice, followed by the known bugs that concern it. */
export function describeAdviceStep({ id, bugs }: AdviceStep, lang: Lang = DEFAULT_LANG): string {
  const texts = adviceTexts(lang)
  const step = texts.steps[id]
  if (bugs === null) return step
  return texts[REMEDIES[id].hazards === undefined ? 'withBugs' : 'hazard']({ step, bugs: texts.bugs(bugs) })
}

/** Formats advice for a terminal: numbered steps, each followed by its commands. */
export function formatAdviceSteps(steps: readonly AdviceStep[]): readonly string[] {
  return steps.flatMap((step, i) => [
    `  ${i + 1}. ${describeAdviceStep(step)}`,
    ...step.commands.map((command) => `     $ ${command}`),
  ])
}
