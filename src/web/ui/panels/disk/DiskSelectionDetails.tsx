import { Fragment, type ReactNode } from 'react'

import { FILE_NAME_PADDING } from '../../../../i18n/text-part.ts'
import { useT } from '../../kit/use-t.ts'
import type { DbFileDetails, DiskFilesView, SnapFileDetails } from '../../../../model/panels/disk.ts'
import { WalRecordHexDump } from '../../bytes/WalRecordHexDump.tsx'
import { GlossaryTerm } from '../../shared/GlossaryText.tsx'
import { formatThousands } from './format-files.ts'
import styles from './DiskSelectionDetails.module.css'
import type { CatalogTranslator } from '../../../../i18n/catalog.ts'

/** Shows the details of the selected WAL record, snapshot file or database file. */
export function DiskSelectionDetails({ disk }: { readonly disk: DiskFilesView }) {
  const { card } = disk
  if (card === null) return null
  switch (card.kind) {
    case 'record':
      return (
        <div className={styles.slot}>
          <WalRecordHexDump card={card.record} />
        </div>
      )
    case 'snap':
      return <SnapFileCard path={card.path} snap={card.snap} />
    case 'db':
      return <DbFileCard path={card.path} db={card.db} />
  }
}

function SnapFileCard({ path, snap }: { readonly path: string; readonly snap: SnapFileDetails }) {
  const t = useT('diskPanel')
  const { at, crc, error, voters, learners, dataBytes, bytes } = snap
  const title = error === null ? t('snapTitle', at) : t('snapRejectedTitle')
  return (
    <DetailsCard
      path={path}
      title={title}
      rows={[
        [t('size'), t('bytes', { bytes: formatThousands(bytes) })],
        ['crc', error === null ? t('snapCrc', { crc }) : t('snapRejected', { crc, error })],
        ...(error === null
          ? ([
              [t('snapVoters'), voters.join(' ')],
              ...(learners.length === 0 ? [] : [[t('snapLearners'), learners.join(' ')] as const]),
              [t('snapData'), t('bytes', { bytes: formatThousands(dataBytes) })],
            ] as const)
          : []),
        [t('snapHead'), [...snap.head].map((byte) => byte.toString(16).padStart(2, '0')).join(' ')],
      ]}
    />
  )
}

function DbFileCard({ path, db }: { readonly path: string; readonly db: DbFileDetails }) {
  const t = useT('diskPanel')
  const { bytes, error, pages, pageSize, txid, revision, buckets } = db
  const size: readonly [string, string] = [t('size'), t('bytes', { bytes: formatThousands(bytes) })]
  const rows: Rows =
    error !== null
      ? [size, ['', t('dbRejected', { error })]]
      : [
          size,
          [
            'pages',
            t('dbPages', { high: pages.highWater, used: pages.used, free: pages.free, size: pageSize }),
          ],
          ['meta', `txid ${txid}`],
          [
            <GlossaryTerm key="index" about="consistent-index">
              consistent_index
            </GlossaryTerm>,
            indexText(db, t),
          ],
          ['revision', String(revision)],
          [t('dbBuckets'), buckets.map(({ name, rows: n }) => `${name} ${n}`).join(' · ')],
        ]
  return <DetailsCard path={path} title={t('dbTitle')} rows={rows} />
}

function indexText(
  { consistentIndex: index, applied }: DbFileDetails,
  t: CatalogTranslator<'diskPanel'>,
): string {
  return applied === null ? t('dbIndexDown', { index }) : t('dbIndex', { index, applied })
}

type Rows = readonly (readonly [name: ReactNode, value: string])[]

interface DetailsCardProps {
  readonly path: string
  readonly title: string
  readonly rows: Rows
}

function DetailsCard({ path, title, rows }: DetailsCardProps) {
  const paddings = path.match(FILE_NAME_PADDING) ?? []
  return (
    <section className={`${styles.slot} ${styles.card}`} aria-label={title}>
      <strong>{title}</strong>{' '}
      <code translate="no" className={styles.path}>
        {path.split(FILE_NAME_PADDING).map((part, i) => (
          <Fragment key={i}>
            {paddings[i - 1]}
            <b>{part}</b>
          </Fragment>
        ))}
      </code>
      <dl className={styles.facts}>
        {rows.map(([name, value], i) => (
          <div key={i}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}
