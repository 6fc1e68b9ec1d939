import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import own from './DataFile.module.css'
import { Heading, useAnswer, type FigureProps } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** So many pages are drawn. */
const MOST = 96

/** A member's data file as its pages, in use or free, with the quota where that is near, and what its status complains of. */
export function Pages({ member: { name } }: FigureProps) {
  const t = useT(subjectTexts)
  const asked = { about: 'pages', member: name, prefix: '', first: 0, rows: 0, focus: 0, key: null } as const
  const file = useAnswer(asked)?.pages.file
  const status = useAnswer({ about: 'members' })?.members.members.find((one) => one.name === name)?.status
  const quota = useApp(({ run }) => run.recording?.config.quotaBytes ?? Infinity)
  if (file == null || typeof file === 'string')
    return (
      <>
        <Heading>{t('fileOf', { name })}</Heading>
        {file !== undefined && <p className={styles.note}>{file ?? t('noFile')}</p>}
      </>
    )
  const pages = file.runs.flatMap(({ kind, count }) =>
    Array.from({ length: Math.min(MOST, count) }, () => kind === 'free'),
  )
  const alarms = new Set(status?.errors.flatMap((error) => /alarm:\w+/.exec(error) ?? []))
  const kB = (bytes: number) => ({ n: Math.round(bytes / 1000) })
  return (
    <>
      <Heading aside={<b>{t('kB', kB((file.used + file.free) * file.pageSize))}</b>}>
        {t('fileOf', { name })}
      </Heading>
      <div className={own.pages} aria-hidden>
        {pages.slice(0, MOST).map((isFree, page) => (
          <i key={page} data-free={isFree || undefined} />
        ))}
        {pages.length > MOST && '…'}
      </div>
      <p className={styles.note}>
        ■ {t('pagesUsed', { n: file.used })} · □ {t('pagesFree', { n: file.free })}
        {quota <= MOST * file.pageSize && ` · ${t('quota', kB(quota))}`}{' '}
        {[...alarms].map((alarm) => (
          <mark key={alarm}>{alarm}</mark>
        ))}
      </p>
    </>
  )
}
