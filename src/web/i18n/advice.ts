import type { AdviceStep } from '../../model/advice/advice.ts'
import { REMEDIES } from '../../model/advice/remedies.ts'
import { adviceTexts, type AdviceTexts } from './en/advice.ts'

/** Describes a step of advice, followed by the known bugs that concern it. `texts` defaults to English. */
export function describeAdviceStep({ id, bugs }: AdviceStep, texts: AdviceTexts = adviceTexts): string {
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
