import { useState } from 'react'

import { buildLogExercise } from '../../../model/raft-logs/exercise.ts'
import { formatLogTable, type LogTable } from '../../../model/raft-logs/table.ts'
import { MAX_AUTHOR_NAME_LENGTH } from '../../../model/story/author-name.ts'
import { useT } from '../../i18n/use-t.ts'
import { EMPTY_URL_HASH_PARAMS, formatUrlHash, type UrlHashParams } from '../../session/store/share-state.ts'
import { CopyLinkButton, storyPageUrl, urlWithHash } from '../authoring/EditorFrame.tsx'
import controls from '../kit/controls.module.css'
import { Dialog } from '../kit/Dialog.tsx'
import { useRetainedState } from '../kit/use-retained-state.ts'
import { NameField } from '../kit/NameField.tsx'
import { exerciseStory } from './log-stories.ts'
import { useLogTableTexts } from './log-table-texts.ts'
import styles from './LogTablePage.module.css'
import { textToUrlValue } from './table-edits.ts'

const KINDS = ['question', 'table', 'class'] as const

/** Turns a table into a link for students. `classSeed` is used if each student gets a different table. */
export function ExerciseDialog({
  table,
  classSeed,
  onClose,
}: {
  readonly table: LogTable
  readonly classSeed: number
  readonly onClose: () => void
}) {
  const t = useLogTableTexts()
  const authoring = useT('authoring')
  const [kind, setKind] = useState<(typeof KINDS)[number]>('question')
  const [author, setAuthor] = useRetainedState('exercise author', '')
  const exercise = buildLogExercise(table)
  const pageUrl = (keys: Partial<UrlHashParams>): string =>
    urlWithHash(formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, page: 'logs', ...keys }))
  const link =
    kind === 'question'
      ? pageUrl({ logs: textToUrlValue(formatLogTable(table)), answers: false })
      : kind === 'class'
        ? pageUrl({ classSeed, author: author.trim() || null })
        : exercise && storyPageUrl(exerciseStory(exercise, author, null, t))
  return (
    <Dialog label={t.makeExercise} className={styles.dialog} onClose={onClose}>
      <h2>{t.makeExercise}</h2>
      {KINDS.map((one) => (
        <label key={one} className={styles.kind}>
          <input type="radio" name="kind" checked={kind === one} onChange={() => setKind(one)} />
          <b>{t.kinds[one][0]}</b>
          <span>
            {one !== 'table'
              ? t.kinds[one][1]
              : exercise === null
                ? t.noWinner
                : `${t.kinds[one][1]} ${t.task(exercise.erases)}`}
          </span>
        </label>
      ))}
      {kind !== 'question' && (
        <>
          <NameField
            className={styles.nameField}
            maxLength={MAX_AUTHOR_NAME_LENGTH}
            value={author}
            onChange={({ target }) => setAuthor(target.value)}
          />
          <p>{t.gradeHow}</p>
        </>
      )}
      <footer>
        <button type="button" className={controls.link} onClick={onClose}>
          {authoring('close')}
        </button>
        {link !== null && (
          <a className={controls.link} href={link} target="_blank" rel="noopener">
            {authoring('tryIt')}
          </a>
        )}
        <CopyLinkButton link={link} hint="" />
      </footer>
    </Dialog>
  )
}
