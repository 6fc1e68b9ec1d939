import { useT } from '../../../i18n/use-t.ts'
import { comparePos, START, type Pos } from '../../../../model/position.ts'
import { saidAt, stopOf } from '../../../session/machines/story-state.ts'
import { useApp, useStory } from '../../../session/session-context.tsx'
import type { PlayedLine } from '../../../../model/story/story.ts'
import { Heading } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** So many commands stand there, the newest last. */
const COMMANDS = 3

/** The commands that a story has typed before a line of its page and up to a moment, with what they have printed by then. */
export function typedUpTo(lines: readonly PlayedLine[], before: number, now: Pos): readonly PlayedLine[] {
  return lines
    .filter(({ text }) => /^(as \S+ )?etcd(ctl|utl)? /.test(text))
    .filter(({ line, from }) => line < before && comparePos(from, now) <= 0)
    .map((line) => (comparePos(line.to, now) <= 0 ? line : { ...line, printed: '' }))
}

/** The story's own terminal: the reader's one has only what the reader types. */
export function Terminal() {
  const t = useT(subjectTexts)
  const lines = useStory(({ context }) => (context.story === null ? null : stopOf(context).run.lines))
  const said = useStory(({ context }) => saidAt(context.story, context))
  const isHere = useStory((state) => state.matches('here'))
  const shown = useApp(({ moment }) => moment?.pos ?? START)
  // The picture's moment is that of the last change, which may lie before the stop's.
  const now = isHere && said !== null ? said.pos : shown
  const typed = typedUpTo(lines ?? [], said?.line ?? 0, now).slice(-COMMANDS)
  return (
    <>
      <Heading>{t('terminal')}</Heading>
      {typed.length === 0 && <p className={styles.note}>{t('noRequests')}</p>}
      <dl className={styles.answers}>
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
