import { Zap } from 'lucide-react'

import { useT } from '../../../i18n/use-t.ts'
import type { PowerLossPrediction, StartupOutcome } from '../../../../model/protocol/view/disk.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import type { DiskPanelTranslator } from './disk-texts.ts'
import styles from './DiskPanel.module.css'

/** Shows what would happen if the member lost power now. The engine simulates this on a copy of the run. */
export function PowerLossPreview({ member }: { readonly member: string }) {
  const t = useT('disk')
  const response = usePanelQuery({ about: 'power', member })
  const power = response === null || typeof response === 'string' ? null : response.view.power
  if (power === null || power.start === null) return null
  const head = t(power.running ? 'powerHead' : 'startHead', { member })
  return (
    <section className={styles.power} aria-label={t('power')}>
      <Zap size={18} strokeWidth={1.8} aria-hidden />
      <p>
        <strong>{head}</strong>
        {describeStartupOutcome(power.start, t)}
        {power.start.kind === 'dies' && <code> {power.start.text}</code>}
        {power.start.kind === 'runs' && describeDataLoss(power, member, t)}
      </p>
    </section>
  )
}

export function describeStartupOutcome(start: StartupOutcome, t: DiskPanelTranslator): string {
  if (start.kind === 'dies') return t('dies')
  if (start.fresh) return t('fresh')
  const first = start.segments[0] ?? 0
  const segments = t('segmentsRead', { first, last: start.segments.at(-1) ?? first })
  return [
    t('reads', { segments, last: start.last }),
    start.snapshot === 0 ? '' : t('fromSnapshot', { index: start.snapshot }),
    start.repaired ? t('repairs') : '',
  ].join('')
}

/** Describes what a power loss would destroy, as a series of self-contained sentences. */
function describeDataLoss(power: PowerLossPrediction, member: string, t: DiskPanelTranslator): string {
  if (!power.running) return ''
  const { lost, lostRecords, ackedIndex, firstLostAckedIndex, committed } = power
  const out: string[] = []
  if (lost !== null) {
    out.push(t('losesEntry', lost))
    out.push(t(firstLostAckedIndex === null ? 'noPromise' : 'promiseBreaks', { member, vouched: ackedIndex }))
  } else {
    out.push(lostRecords === 0 ? t('keepsAll') : t('losesState', { records: lostRecords }))
    if (firstLostAckedIndex !== null) out.push(t('promiseBroken', { member, vouched: ackedIndex }))
  }
  if (committed !== null)
    out.push(t(committed.copies >= committed.quorum ? 'committedSafe' : 'committedLost', committed))
  return out.join('')
}
