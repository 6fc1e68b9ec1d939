import { useState } from 'react'

import { adviceForSpaceUsage, formatDbSpaceHeadline, dbSpaceBreakdown } from '../i18n/inspect-report.ts'
import type { InspectedMember, SpaceUsageView } from '../model/protocol.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import styles from './InspectPanel.module.css'
import type { InspectSession } from './inspect-session.ts'
import { AdviceSection } from './AdviceSection.tsx'
import { useT } from '../../../web/i18n/use-t.ts'
import { inspectTexts } from '../i18n/inspect.ts'

/** Prefix depths for grouping keys. 0 groups by Kubernetes resource, or by the first path segment for other keys. */
const DEPTHS = [0, 1, 2, 3, 4] as const

/** Shows what uses the space in the db, by key prefix and by the history of individual keys. */
export function DbSpaceUsagePage({
  inspector,
  memberIndex,
  member,
  onKey,
}: {
  readonly inspector: InspectSession
  readonly memberIndex: number
  readonly member: InspectedMember
  readonly onKey: (key: string) => void
}) {
  const t = useT(inspectTexts)
  const [depth, setDepth] = useState<number>(0)
  const response = useWorkerQuery({ about: 'space', member: memberIndex, depth }, (query) =>
    inspector.query(query),
  ).data
  if (member.db === null || 'problem' in member.db) return <p>{t('noDb')}</p>
  const space = response?.ok === true ? response.value.space : null
  return (
    <>
      {space !== null && <FileBreakdown space={space} />}
      <label>
        {t('depth')}{' '}
        <select
          className={controls.select}
          value={depth}
          onChange={(event) => setDepth(Number(event.target.value))}
        >
          {DEPTHS.map((one) => (
            <option key={one} value={one}>
              {one === 0 ? t('byResource') : one}
            </option>
          ))}
        </select>
      </label>
      {space !== null && <Prefixes space={space} />}
      {space !== null && space.largest.length > 0 && (
        <table className={styles.table}>
          <caption>{t('largest')}</caption>
          <thead>
            <tr>
              <th scope="col">{t('historyOf')}</th>
              <th scope="col" className={styles.number}>
                {t('revisions')}
              </th>
              <th scope="col" className={styles.number}>
                {t('allBytes')}
              </th>
            </tr>
          </thead>
          <tbody>
            {space.largest.map(({ key, revisions, bytes }) => (
              <tr key={key}>
                <th scope="row">
                  <button
                    type="button"
                    className={controls.link}
                    aria-label={t('historyOfKey', { key })}
                    onClick={() => onKey(key)}
                  >
                    <span className={styles.mono}>{key}</span>
                  </button>
                </th>
                <td className={styles.number}>{revisions}</td>
                <td className={styles.number}>{t('bytes', { bytes })}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  )
}

/** Breaks down the db file's size, and shows how much compaction and defragmentation would reclaim. */
function FileBreakdown({ space }: { readonly space: SpaceUsageView }) {
  const t = useT(inspectTexts)
  const { size } = space
  const advice = adviceForSpaceUsage(space, t)
  const parts = dbSpaceBreakdown(space)
  return (
    <section className={styles.whole}>
      <h2 className={styles.verdict}>{formatDbSpaceHeadline(space, t)}</h2>
      <svg className={styles.fileBar} viewBox={`0 0 ${size} 1`} preserveAspectRatio="none" aria-hidden>
        {parts.map(([part, width], i) => (
          <rect
            key={part}
            className={styles[`${part}Part`]}
            x={parts.slice(0, i).reduce((sum, [, before]) => sum + before, 0)}
            width={width}
            height="1"
          />
        ))}
      </svg>
      <p>
        {t('fileIs', { size })}{' '}
        {parts.map(([part, partBytes]) => (
          <span key={part} className={styles.legend}>
            <i className={styles[`${part}Part`]} /> {t(`${part}Bytes`, { bytes: partBytes })}
          </span>
        ))}
      </p>
      {advice !== null && <AdviceSection advice={advice} />}
    </section>
  )
}

function Prefixes({ space }: { readonly space: SpaceUsageView }) {
  const t = useT(inspectTexts)
  const { prefixes, more } = space
  const largest = prefixes[0]?.bytes ?? 1
  return (
    <>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{t('prefix')}</th>
            <th scope="col" className={styles.number}>
              {t('keys')}
            </th>
            <th scope="col" className={styles.number}>
              {t('revisions')}
            </th>
            <th scope="col" className={styles.number}>
              {t('allBytes')}
            </th>
            <th scope="col" className={styles.number}>
              {t('living')}
            </th>
          </tr>
        </thead>
        <tbody>
          {prefixes.map((row) => (
            <tr key={row.prefix}>
              <th scope="row">
                <span className={styles.mono}>{row.prefix}</span>
                <svg className={styles.bar} viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden>
                  <rect className={styles.barAll} width={(100 * row.bytes) / largest} height="4" />
                  <rect className={styles.barLive} width={(100 * row.liveBytes) / largest} height="4" />
                </svg>
              </th>
              <td className={styles.number}>{row.keys}</td>
              <td className={styles.number}>{row.revisions}</td>
              <td className={styles.number}>{t('bytes', { bytes: row.bytes })}</td>
              <td className={styles.number}>{t('bytes', { bytes: row.liveBytes })}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {more > 0 && <p className={styles.note}>{t('morePrefixes', { n: more })}</p>}
    </>
  )
}
