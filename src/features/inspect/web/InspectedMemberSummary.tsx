import type { ReactNode } from 'react'

import type { DbFileSummary, InspectedMember, InspectedWalSummary } from '../model/protocol.ts'
import { termLineCssColor } from '../../../web/ui/kit/term-colors.ts'
import styles from './InspectPanel.module.css'
import { type InspectTranslator, inspectTexts } from '../i18n/inspect.ts'
import { useT } from '../../../web/i18n/use-t.ts'

/** Summarizes an inspected member: its ids, its last log entry and hard state, and the state of its db. */
export function InspectedMemberSummary({ member }: { readonly member: InspectedMember }) {
  const t = useT(inspectTexts)
  const { wal, db, name, dir, memberId, clusterId } = member
  return (
    <dl className={styles.facts} aria-label={dir}>
      {wal !== null && (
        <>
          <SummaryItem term={t('member')}>
            {name ?? dir} <code>{memberId}</code>
          </SummaryItem>
          <SummaryItem term={t('cluster')}>
            <code>{clusterId}</code>
          </SummaryItem>
          <WalSummary wal={wal} t={t} />
        </>
      )}
      {db !== null && !('problem' in db) && <DbSummary db={db} t={t} />}
    </dl>
  )
}

function SummaryItem({ term, children }: { readonly term: string; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{term}</dt>
      <dd>{children}</dd>
    </div>
  )
}

function WalSummary({ wal, t }: { readonly wal: InspectedWalSummary; readonly t: InspectTranslator }) {
  const { lastIndex, lastTerm, entries, firstIndex, overwritten } = wal
  return (
    <>
      <SummaryItem term={t('lastEntry')}>
        {entries === 0 ? (
          t('none')
        ) : (
          <>
            <i className={styles.term} style={{ background: termLineCssColor(lastTerm) }} />
            <b>{t('entryAt', { index: lastIndex, term: lastTerm })}</b>,{' '}
            {t('entriesIn', { n: entries, first: firstIndex })}
            {overwritten > 0 && <>, {t('replacedRecords', { n: overwritten })}</>}
          </>
        )}
      </SummaryItem>
      <SummaryItem term={t('state')}>{t('stateOf', wal)}</SummaryItem>
    </>
  )
}

function DbSummary({ db, t }: { readonly db: DbFileSummary; readonly t: InspectTranslator }) {
  const { revision, compactRevision, consistentIndex, fileSize, inUse, freePages, hashKv } = db
  return (
    <>
      <SummaryItem term={t('revision')}>
        <b>{t('revisionOf', { revision, compact: compactRevision })}</b>,{' '}
        <code>{t('hash', { hash: hashKv })}</code>
      </SummaryItem>
      <SummaryItem term={t('applied')}>{consistentIndex ?? t('notThere')}</SummaryItem>
      <SummaryItem term={t('keysIn')}>{t('dbKeys', db)}</SummaryItem>
      <SummaryItem term={t('dbSize')}>
        {t('dbSizeOf', { size: fileSize, used: inUse, free: freePages })}
      </SummaryItem>
      {db.clusterVersion !== null && <SummaryItem term={t('version')}>{db.clusterVersion}</SummaryItem>}
      {db.alarms.length > 0 && <SummaryItem term={t('alarms')}>{db.alarms.join(', ')}</SummaryItem>}
      {db.authEnabled && <SummaryItem term={t('auth')}>{t('authOn')}</SummaryItem>}
    </>
  )
}
