import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import own from './DataFile.module.css'
import { FigureHeading, usePanelQueryData, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'

const MAX_PAGES = 96

/** Shows a member's bbolt file as used and free pages, with the quota if it is close and any active alarms. */
export function DbPagesFigure({ member: { name } }: FigureProps) {
  const t = useT('storyFigure')
  const query = { about: 'pages', member: name, focus: 0, key: null } as const
  const file = usePanelQueryData(query)?.pages.file
  const status = usePanelQueryData({ about: 'members' })?.members.members.find(
    (one) => one.name === name,
  )?.status
  const quota = useApp(({ run }) => run.recording?.config.quotaBytes ?? Infinity)
  if (file == null || typeof file === 'string')
    return (
      <>
        <FigureHeading>{t('fileOf', { name })}</FigureHeading>
        {file !== undefined && <p className={styles.note}>{file ?? t('noFile')}</p>}
      </>
    )
  const pages = file.runs.flatMap(({ kind, count }) =>
    Array.from({ length: Math.min(MAX_PAGES, count) }, () => kind === 'free'),
  )
  const alarms = new Set(status?.errors.flatMap((error) => /alarm:\w+/.exec(error) ?? []))
  const kB = (bytes: number) => ({ n: Math.round(bytes / 1000) })
  return (
    <>
      <FigureHeading aside={<b>{t('kB', kB((file.used + file.free) * file.pageSize))}</b>}>
        {t('fileOf', { name })}
      </FigureHeading>
      <div className={own.pages} aria-hidden>
        {pages.slice(0, MAX_PAGES).map((isFree, page) => (
          <i key={page} data-free={isFree || undefined} />
        ))}
        {pages.length > MAX_PAGES && '…'}
      </div>
      <p className={styles.note}>
        ■ {t('pagesUsed', { n: file.used })} · □ {t('pagesFree', { n: file.free })}
        {quota <= MAX_PAGES * file.pageSize && ` · ${t('quota', kB(quota))}`}{' '}
        {[...alarms].map((alarm) => (
          <mark key={alarm}>{alarm}</mark>
        ))}
      </p>
    </>
  )
}
