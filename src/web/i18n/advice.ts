import type { Lang } from '../../base/lang.ts'
import type { AdviceStep } from '../../model/advice/advice.ts'
import { REMEDIES } from '../../model/advice/remedies.ts'
import { adviceTexts as en } from './en/advice.ts'
import { adviceTexts as zh } from './zh/advice.ts'

const TEXTS: Readonly<Record<Lang, typeof en>> = { en, zh }

/** Describes a step of advice, followed by the known bugs that concern it. */
export function describeAdviceStep({ id, bugs }: AdviceStep, lang: Lang): string {
  const texts = TEXTS[lang]
  const step = texts.steps[id]
  if (bugs === null) return step
  return texts[REMEDIES[id].hazards === undefined ? 'withBugs' : 'hazard']({ step, bugs: texts.bugs(bugs) })
}

/** Formats advice for a terminal: numbered steps, each followed by its commands. */
export function formatAdviceSteps(steps: readonly AdviceStep[]): readonly string[] {
  return steps.flatMap((step, i) => [
    `  ${i + 1}. ${describeAdviceStep(step, 'en')}`,
    ...step.commands.map((command) => `     $ ${command}`),
  ])
}
