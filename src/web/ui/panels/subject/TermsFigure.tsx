import { Crown } from 'lucide-react'

import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession, useStorySelector } from '../../../session/session-context.tsx'
import controls from '../../kit/controls.module.css'
import { termColorStyle } from '../../kit/term-colors.ts'
import { findTruncatedEntries, previousCaptionTime } from '../../kit/truncated-entries.ts'
import { useTermsExercise } from '../../kit/use-side-view.ts'
import { isVoterOrLearner } from './figure-data.ts'
import { FigureHeading, type FigureProps } from './figure-parts.tsx'
import styles from './TermsFigure.module.css'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

/** Longer logs show only their end. */
const MAX_COLUMNS = 64
/** Keeps the cells from resizing while short logs grow. */
const MIN_COLUMNS = 8

/** The story figure `terms`. In an exercise it can start elections, and in a story from the table of logs it leads back there. */
export function TermsFigure({ world }: FigureProps) {
  const t = useT()
  const session = useSession()
  const parent = session.storyParent()?.(t.lang)
  const isAttempting = useStorySelector((now) => now.matches('attempting'))
  const campaign = (member: string): void => {
    session.play()
    void session.act({ kind: 'campaign', member })
  }
  if (useTermsExercise() !== null)
    return (
      <div>
        <TermsTable world={world} />
        {isAttempting && (
          <div className={styles.campaigns}>
            <span aria-hidden>{t('stage.campaign')}</span>
            {world.members.filter(isVoterOrLearner).map(({ name, status, role }) => (
              <button
                key={name}
                type="button"
                className={controls.button}
                aria-label={`${t('stage.campaign')} ${name}`}
                disabled={status !== 'running' || role === 'leader'}
                onClick={() => campaign(name)}
              >
                {name}
              </button>
            ))}
          </div>
        )}
      </div>
    )
  return (
    <>
      <FigureHeading>{storyFigureTexts(t.lang).logs}</FigureHeading>
      <TermsTable world={world} />
      <p className={styles.note}>{storyFigureTexts(t.lang).termsKey}</p>
      {parent !== undefined && (
        <button
          type="button"
          className={`${controls.link} ${styles.back}`}
          onClick={() => session.closeStory()}
        >
          {parent.back}
        </button>
      )}
    </>
  )
}

/** Shows every log as the Raft paper draws it, with the entries truncated since the previous caption. */
export function TermsTable({ world }: FigureProps) {
  const t = useT(storyFigureTexts)
  const events = useApp(({ moment }) => moment?.events) ?? []
  const since = useStorySelector(({ context }) => previousCaptionTime(context))
  const members = world.members.filter(isVoterOrLearner)
  const truncatedIndexes = events.flatMap((event) =>
    event.kind === 'truncated' && event.at > since ? event.entries.map(({ index }) => index) : [],
  )
  const end = Math.max(MIN_COLUMNS, ...members.map(({ last }) => last.index), ...truncatedIndexes)
  const length = Math.min(end, MAX_COLUMNS)
  const columns = Array.from({ length }, (_, i) => end - length + 1 + i).map((index) => ({
    index,
    truncated: findTruncatedEntries(events, since, index),
  }))
  return (
    <div className={styles.scroller} tabIndex={0} role="group" aria-label={t('logs')}>
      <table className={styles.terms}>
        <thead>
          <tr>
            <td />
            {columns.map(({ index }) => (
              <th key={index} scope="col">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map((member) => (
            <tr key={member.name} data-down={member.status === 'down' || undefined}>
              <th scope="row">
                {member.role === 'leader' && member.status !== 'down' && (
                  <Crown size={14} role="img" aria-label={t('leader')} />
                )}
                {member.name}
                {member.status === 'down' && <span className={controls.srOnly}> {t('down')}</span>}
              </th>
              {columns.map(({ index, truncated }) => {
                const term = termAtIndex(member, index)
                const lost = truncated.get(member.name)?.term
                return (
                  <td key={index}>
                    {term > 0 ? (
                      <b
                        key={term}
                        style={termColorStyle(term)}
                        data-committed={index <= member.commit || undefined}
                      >
                        {term}
                      </b>
                    ) : (
                      lost !== undefined && <del>{lost}</del>
                    )}
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
