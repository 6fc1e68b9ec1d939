import type { ActivityRow } from '../../../model/activities/rows.ts'
import type { ElectionRace } from '../../../model/claims/claim.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { findRefusingRule, type WhatIfChange } from '../../../model/what-if.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { MemberName } from '../shared/MemberName.tsx'
import { useWhyCard } from '../shared/why-context.tsx'
import { type AskWhatIf, useAskWhatIf } from './use-what-if.ts'
import styles from './WhatIf.module.css'

function useAsk(): AskWhatIf | null {
  const ask = useAskWhatIf()
  const { close } = useWhyCard()
  if (ask === null) return null
  return (change, click) => {
    close()
    ask(change, click)
  }
}

/** Returns the what-if of a row's decision, or null: its refusal without the rule, or its election with another member first. */
export function findRowChange({ milestones }: ActivityRow): WhatIfChange | null {
  const won = milestones.findLast(({ name }) => name === 'won')
  if (won === undefined) return milestones.map(({ event }) => findRuleChange(event)).findLast(Boolean) ?? null
  // The first election of a run follows from no action.
  const isRace = won.cause !== null && won.event.kind === 'election' && won.event.isFirst === true
  return isRace ? { kind: 'first', member: null, at: won.event.at } : null
}

export function findRuleChange(event: TraceEvent): WhatIfChange | null {
  const rule = findRefusingRule(event)
  return rule === null ? null : { kind: 'rule-off', rule }
}

/** Plays the reader's run again with a change. It is empty where the run is not the reader's to change. */
export function WhatIfLink({ change }: { readonly change: WhatIfChange | null }) {
  const t = useT()
  const ask = useAsk()
  if (ask === null || change === null) return null
  return (
    <button
      type="button"
      className={`${controls.link} ${styles.link}`}
      title={
        change.kind === 'rule-off' ? t('whatIf.ruleHint', { rule: t(`rules.${change.rule}`) }) : undefined
      }
      onClick={(click) => ask(change, click)}
    >
      {t(change.kind === 'rule-off' ? 'whatIf.ruleLink' : 'whatIf.firstLink')}
    </button>
  )
}

/** Offers each member that lost the race of the timers as the first to time out. */
export function RivalLinks({ race, at }: { readonly race: ElectionRace; readonly at: number }) {
  const t = useT('whatIf')
  const ask = useAsk()
  const rivals = race.rows.slice(1).filter(({ timer, status }) => timer !== null && status === 'running')
  if (ask === null || race.start !== 'first' || rivals.length === 0) return null
  return (
    <p className={styles.rivals}>
      {t('rivals')}
      {rivals.map(({ member }) => (
        <button
          key={member}
          type="button"
          className={controls.link}
          aria-label={t('firstTitle', { name: member })}
          onClick={(click) => ask({ kind: 'first', member, at }, click)}
        >
          <MemberName name={member} />
        </button>
      ))}
    </p>
  )
}
