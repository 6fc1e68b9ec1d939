import { Fragment, type ReactNode } from 'react'

import { formatLogReport } from '../../../i18n/log-report.ts'
import { useT } from '../../../i18n/use-t.ts'
import type { ServerLogReport } from '../../../../model/server-logs/log-report.ts'
import { CopyableShellCommands } from './AdviceSection.tsx'
import panel from './InspectPanel.module.css'
import { formatLogTime, listMentionedMembers, logMemberName } from './leader-strip-layout.ts'
import { LeaderStrip } from './LeaderStrip.tsx'
import { useLogViewTexts } from './log-view-texts.ts'
import styles from './ServerLogDiagnosis.module.css'
import { StoryLink } from './StoryLink.tsx'

/** Shows the diagnosis of server logs, who led when, the lines that prove it, and what to fetch next. */
export function ServerLogDiagnosis({
  report,
  children,
}: {
  readonly report: ServerLogReport
  /** Further findings from the same text, shown last. */
  readonly children: ReactNode
}) {
  const texts = useLogViewTexts()
  const { summary, details, fetchNext, story } = formatLogReport(report, useT().lang)
  return (
    <div className={styles.report}>
      <article className={styles.summary} aria-label={texts.diagnosis}>
        <h2 className={panel.verdict}>{summary}</h2>
        <p>{details}</p>
        {story !== null && <StoryLink name={story} />}
      </article>
      <LeaderStrip report={report} />
      {report.evidence.length > 0 && (
        <section aria-label={texts.evidence}>
          <h3>{texts.evidence}</h3>
          <ol className={styles.evidence}>
            {report.evidence.map(({ file, line, text, at, member }, i) => (
              <li key={i}>
                <span className={styles.number}>{i + 1}</span>
                <span className={styles.source}>
                  {member !== null && <strong>{logMemberName(report, member)}</strong>}
                  {at !== null && <span>{formatLogTime(report, at)}</span>}
                  <span>{texts.source({ file, line })}</span>
                  {listMentionedMembers(report, { text, member }).map((name) => (
                    <span key={name}>{texts.about(name)}</span>
                  ))}
                </span>
                <code>{text}</code>
              </li>
            ))}
          </ol>
        </section>
      )}
      {fetchNext.length > 0 && (
        <section aria-label={texts.next}>
          <h3>{texts.next}</h3>
          {fetchNext.map(({ why, command }, i) => (
            <Fragment key={command}>
              <p>{why}</p>
              <CopyableShellCommands text={command} quiet={i > 0} />
            </Fragment>
          ))}
        </section>
      )}
      {children}
    </div>
  )
}
