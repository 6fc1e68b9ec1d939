import { useState } from 'react'

import { VARIANT_VERSION } from '../../../migrations/student-variant.ts'
import { buildLogExercise } from '../../../model/raft-logs/exercise.ts'
import { formatLogTable, type LogTable } from '../../../model/raft-logs/table.ts'
import { MAX_AUTHOR_NAME_LENGTH } from '../../../story/story-ref.ts'
import { useTexts } from '../../../web/ui/kit/use-t.ts'
import { formatUrlHash } from '../../../web/session/url/format-url.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { Dialog } from '../../../web/ui/shared/Dialog.tsx'
import { useRetainedState } from '../../../web/ui/shared/session-hooks.ts'
import { NameField } from '../../../web/ui/shared/NameField.tsx'
import { exerciseStory } from './log-stories.ts'
import styles from './LogTablePage.module.css'
import { textToUrlValue } from './table-edits.ts'
import { storyPageUrl, urlWithHash, useCopyLink } from '../../../web/ui/shared/links.ts'
import { EMPTY_URL_HASH_PARAMS, type UrlHashParams } from '../../../web/session/url/url-keys.ts'

const KINDS = ['question', 'table', 'class'] as const

/** Turns a table into a link for students. `classSeed` is used if each student gets a different table. */
export function ExerciseDialog({
  table,
  classSeed,
  isHomework,
  onClose,
}: {
  readonly table: LogTable
  readonly classSeed: number
  /** Whether to start with a graded assignment instead of a question. */
  readonly isHomework: boolean
  readonly onClose: () => void
}) {
  const t = useTexts('logTable')
  const [kind, setKind] = useState<(typeof KINDS)[number]>(isHomework ? 'table' : 'question')
  const [author, setAuthor] = useRetainedState('exercise author', '')
  const exercise = buildLogExercise(table)
  const pageUrl = (keys: Partial<UrlHashParams>): string =>
    urlWithHash(formatUrlHash({ ...EMPTY_URL_HASH_PARAMS, page: 'logs', ...keys }))
  const link =
    kind === 'question'
      ? pageUrl({ pageKeys: { logs: textToUrlValue(formatLogTable(table)), answers: '0' } })
      : kind === 'class'
        ? pageUrl({
            pageKeys: { class: String(classSeed), variant: String(VARIANT_VERSION) },
            author: author.trim() || null,
          })
        : exercise && storyPageUrl(exerciseStory(exercise, author, null, t))
  const [copiedLink, setCopiedLink] = useState<string | null>(null)
  const [isCopied, copy] = useCopyLink(() => setCopiedLink(link))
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
          {t.close}
        </button>
        {link !== null && (
          <a className={controls.link} href={link} target="_blank" rel="noopener">
            {t.tryIt}
          </a>
        )}
        <button
          type="button"
          className={`${controls.button} ${link === null ? '' : controls.solid}`}
          disabled={link === null}
          onClick={() => void copy(link ?? '')}
        >
          <span aria-live="polite">{isCopied && copiedLink === link ? t.copied : t.copyLink}</span>
        </button>
      </footer>
    </Dialog>
  )
}
