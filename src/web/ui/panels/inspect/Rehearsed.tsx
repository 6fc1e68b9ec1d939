import { useEffect, useRef } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import styles from './InspectLens.module.css'
import type { InspectSession } from './inspector.ts'
import { type InspectT, inspectTexts } from './inspect-texts.ts'
import { type LabRehearsal, rehearsalState, type RehearsalState } from './rehearsal.ts'

/** Under the button that began it: what has been done with the files in the lab, how it went, and what comes next. */
export function Rehearsed({
  inspector,
  hasCommands,
}: {
  readonly inspector: InspectSession
  /** What to do on the reader's own machines stands below. */
  readonly hasCommands: boolean
}) {
  const t = useT(inspectTexts)
  const rehearsal = inspector.rehearsal()
  const now = useApp(({ moment }) =>
    moment === null || rehearsal === null ? null : rehearsalState(moment, rehearsal),
  )
  const place = useRef<HTMLDivElement>(null)
  // Whoever began it further down sees how it goes.
  useEffect(() => {
    if (rehearsal !== null) place.current?.scrollIntoView({ block: 'nearest' })
  }, [rehearsal])
  return (
    <div role="status" ref={place}>
      {now !== null && rehearsal !== null && (
        <p className={styles.rehearsed} data-stage={now.stage}>
          {told(now, rehearsal, t)} {now.stage === 'died' && <code>{now.words}</code>}
          {now.stage === 'done' && (rehearsal.to !== null || rehearsal.recovers) && (
            <span>{t(hasCommands ? 'sameNext' : 'upgradeNext')}</span>
          )}
        </p>
      )}
    </div>
  )
}

function told(now: RehearsalState, { to, recovers }: LabRehearsal, t: InspectT): string {
  const { stage, name, members, running, done } = now
  const release = now.release ?? ''
  if (stage === 'died') return t('diedHere', { name, release })
  if (recovers) return stage === 'done' ? t('planDone', { n: running, leader: name }) : t('planGoes')
  if (to === null) return t('runsHere', { release })
  if (stage === 'done') return t('upgradeDone', { to, n: running, leader: name })
  return t(stage === 'goes' ? 'upgradeGoes' : 'upgradeWaits', { to, done, of: members })
}
