import type { Json } from '../model/big-json.ts'
import { inspectTexts } from '../i18n/inspect.ts'
import { createCatalogTranslator } from '../../../web/i18n/translator.ts'
import { formatRecoveryCommands, describeRecoveryPlan } from '../i18n/inspect-report.ts'
import { usesMarkCompacted } from '../model/recovery-plan.ts'
import type { SimulatedRecoveryPlan } from '../model/protocol.ts'

/** Formats a recovery plan as shell commands, together with the result of simulating it. */
export function formatRecoveryPlan(recovery: SimulatedRecoveryPlan): string {
  const { plan } = recovery
  const t = createCatalogTranslator(inspectTexts, 'en')
  const way = [
    ...(plan.strategy === 'restore' ? [] : [t(`way-${plan.strategy}`)]),
    ...describeRecoveryPlan(recovery, t),
    ...(usesMarkCompacted(plan) ? [t('lossWarning')] : []),
  ].join('\n')
  return `${way}\n\n${formatRecoveryCommands(plan, t)}\n`
}

export function recoveryPlanToJson({ plan, trial }: SimulatedRecoveryPlan): Json {
  const steps = plan.steps.map(({ action, member, on, command }) => ({ does: action, member, on, command }))
  if ('problem' in trial) return { way: plan.strategy, steps, played: { problem: trial.problem } }
  const { members, revision, keys } = trial
  return { way: plan.strategy, steps, played: { members, revision, keys } }
}
