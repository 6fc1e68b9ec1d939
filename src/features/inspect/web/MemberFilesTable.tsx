import type { InspectedMember, SnapFileSummary } from '../model/protocol.ts'
import styles from './InspectPanel.module.css'
import { type InspectTranslator, inspectTexts } from '../i18n/inspect.ts'
import { useT } from '../../../web/i18n/use-t.ts'

/** Lists each file in a member's data dir with its size and a summary of its contents. */
export function MemberFilesTable({ member }: { readonly member: InspectedMember }) {
  const t = useT(inspectTexts)
  const { wal, snaps, otherSnapFiles, db } = member
  return (
    <table className={styles.table}>
      <caption>{t('files')}</caption>
      <thead>
        <tr>
          <th scope="col">{t('file')}</th>
          <th scope="col" className={styles.number}>
            {t('size')}
          </th>
          <th scope="col">{t('holds')}</th>
        </tr>
      </thead>
      <tbody>
        {(wal?.files ?? []).map(({ name, size, used, records }) => (
          <Row
            key={name}
            name={name}
            size={t('bytes', { bytes: size })}
            contents={t('walHolds', { records, used })}
          />
        ))}
        {snaps.map((snap) => (
          <Row
            key={snap.name}
            name={snap.name}
            size={t('bytes', { bytes: snap.size })}
            contents={describeSnapFile(snap, t)}
          />
        ))}
        {otherSnapFiles.map((name) => (
          <Row key={name} name={name} size="" contents="" />
        ))}
        {db !== null && (
          <Row
            name="db"
            size={'problem' in db ? '' : t('bytes', { bytes: db.fileSize })}
            contents={'problem' in db ? db.problem : t('dbKeys', db)}
          />
        )}
      </tbody>
    </table>
  )
}

function describeSnapFile(snap: SnapFileSummary, t: InspectTranslator): string {
  if (snap.error !== null) return snap.error
  return snap.inWal ? t('snapHolds', snap) : `${t('snapHolds', snap)} (${t('snapUnnamed')})`
}

function Row({
  name,
  size,
  contents,
}: {
  readonly name: string
  readonly size: string
  readonly contents: string
}) {
  return (
    <tr>
      <th scope="row" className={styles.mono}>
        {name}
      </th>
      <td className={styles.number}>{size}</td>
      <td>{contents}</td>
    </tr>
  )
}
