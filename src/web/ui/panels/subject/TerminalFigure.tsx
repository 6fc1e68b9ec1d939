import { useT } from '../../../i18n/use-t.ts'
import { START_POS } from '../../../../model/position.ts'
import { getStoryCaptionAt, getStoryMoment } from '../../../session/machines/story-state.ts'
import { useApp, useStorySelector } from '../../../session/session-context.tsx'
import { storyCommandsUpTo } from './figure-data.ts'
import { FigureHeading } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'
import { storyFigureTexts } from '../../../i18n/story-figure-texts.ts'

const MAX_COMMANDS = 3

/** Shows the commands that the story has run. The Console panel shows only those typed by the user. */
export function TerminalFigure() {
  const t = useT(storyFigureTexts)
  const lines = useStorySelector(({ context }) =>
    context.story === null ? null : getStoryMoment(context).run.lines,
  )
  const caption = useStorySelector(({ context }) => getStoryCaptionAt(context.story, context))
  const isAtStep = useStorySelector((state) => state.matches('here'))
  const shown = useApp(({ moment }) => moment?.pos ?? START_POS)
  // Use the step's position, because the displayed moment is that of the last change, which may be earlier.
  const now = isAtStep && caption !== null ? caption.pos : shown
  const typed = storyCommandsUpTo(lines ?? [], caption?.line ?? 0, now).slice(-MAX_COMMANDS)
  return (
    <>
      <FigureHeading>{t('terminal')}</FigureHeading>
      {typed.length === 0 && <p className={styles.note}>{t('noRequests')}</p>}
      <dl className={styles.requests}>
        {typed.map(({ line, text, printed }) => (
          <div key={line}>
            <dt>$ {text}</dt>
            <dd>{printed.trimEnd()}</dd>
          </div>
        ))}
      </dl>
    </>
  )
}
