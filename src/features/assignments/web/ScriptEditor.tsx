import { useEffect, useId, useMemo, useRef, useState, type KeyboardEvent } from 'react'

import { getLanguagePack } from '../../../i18n/translator.ts'
import { useT } from '../../../web/ui/kit/use-t.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import type { Session } from '../../../web/session/session.ts'
import {
  labLineCompletions,
  placeholderCompletions,
  type StoryEditorCompletions,
} from '../model/completions.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/shared/use-worker-query.ts'
import { CopyLinkButton, OpenOrSaveStoryLinks, EditorPanelFrame, EditorStatusStrip } from './EditorFrame.tsx'
import { draftStory } from '../../../web/ui/share/draft-story.ts'
import { EarlierDrafts } from './EarlierDrafts.tsx'
import { openDraft, useDraft, wrapScriptAsStory, isCaretInLabScript } from './script-draft.ts'
import styles from './Authoring.module.css'
import { storyPageUrl } from '../../../web/ui/shared/links.ts'
import { addStoryVersion } from '../../../story/add-version.ts'
import { listAuthorNotes } from '../../../story/story.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { RichText } from '../../../web/ui/shared/RichText.tsx'
import { sideViewToViewState } from '../../../web/session/store/side-view-state.ts'
import { createStudentCopy, formatLineRanges } from '../model/student-copy.ts'
import { findPreview } from '../model/draft-preview.ts'

const MAX_SUGGESTIONS = 8
/** Lines that the caret passes more quickly are not loaded. */
const PREVIEW_DELAY_MS = 120
const NONE: StoryEditorCompletions = { from: 0, words: [] }

/** Opens the editor on the session's run as a story. The previous text stays among the earlier drafts. */
export async function editRunAsStory(session: Session): Promise<void> {
  const draft = await draftStory(session)
  if (draft === null) return
  session.dismissNotice()
  openDraft({ typed: draft.text, original: draft.text, caret: draft.text.length })
  session.navigate({ page: 'editor', editor: 'script' })
}

/**
 * Returns the link that plays the editor's text, without an assignment's solution. Null after it has shown the text's mistake,
 * since a mistake such as a misspelled fence can hide where the solution begins.
 */
export async function getDraftLink(session: Session): Promise<string | null> {
  const { someScript, scriptEnd, faultAt } = getLanguagePack(session.store.getState().view.lang).authoring
  const { text, lineOffset } = wrapScriptAsStory(useDraft.getState().typed, someScript, scriptEnd)
  const response = await session.query({ kind: 'check-draft', text })
  if (!response.ok) session.showError(response.error)
  else if (response.value.ok)
    return storyPageUrl(createStudentCopy(addStoryVersion(text, response.value.value.version)).text)
  else {
    const { line, text: mistake } = response.value.error
    session.showNotice('error', `${faultAt({ line: Math.max(1, line - lineOffset) })} ${mistake}`)
  }
  return null
}

export function ScriptEditorPanel() {
  const t = useT('authoring')
  const session = useSession()
  const { typed, caret, error, warnedLines, printed } = useDraft()
  const field = useRef<HTMLTextAreaElement>(null)
  const [{ from, words }, suggest] = useState(NONE)
  const lines = typed.split('\n')
  const { leftOut } = useMemo(() => createStudentCopy(typed), [typed])
  const leftOutId = useId()
  const write = (text: string, at: number): void => {
    useDraft.setState({ typed: text, caret: at })
    suggest(NONE)
    void completionsAt(session, text, at).then(
      (found) => useDraft.getState().typed === text && suggest(found),
    )
  }
  const accept = (word: string): void => {
    const area = field.current
    if (area === null) return
    area.focus()
    area.setRangeText(/[=}]$/.test(word) ? word : `${word} `, from, caret, 'end')
    write(area.value, area.selectionStart)
  }
  // Tab accepts the first suggestion. It moves the focus as usual when there is none or after Escape.
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') suggest(NONE)
    if (event.key !== 'Tab' || event.shiftKey || words[0] === undefined) return
    event.preventDefault()
    accept(words[0])
  }
  return (
    <EditorPanelFrame title={t('scriptHead')} tools={<EarlierDrafts />}>
      <div className={styles.editor}>
        <div>
          {/* An invisible copy of the text wraps as the field does, which places the line numbers. */}
          <ol aria-hidden>
            {lines.map((line, index) => (
              <li
                key={index}
                data-fault={error?.line === index + 1 || undefined}
                data-warning={warnedLines.includes(index + 1) || undefined}
                data-left-out={leftOut.includes(index + 1) || undefined}
                data-text={line}
              />
            ))}
          </ol>
          <textarea
            ref={field}
            aria-label={t('scriptHead')}
            aria-describedby={leftOut.length > 0 ? leftOutId : undefined}
            aria-invalid={error !== null}
            spellCheck={false}
            autoCapitalize="off"
            value={typed}
            onChange={({ target }) => write(target.value, target.selectionStart)}
            onSelect={({ currentTarget: { selectionStart } }) => {
              if (selectionStart === useDraft.getState().caret) return
              useDraft.setState({ caret: selectionStart })
              suggest(NONE)
            }}
            onKeyDown={press}
          />
        </div>
      </div>
      {leftOut.length > 0 && (
        <p id={leftOutId} className={styles.leftOut}>
          {t('leftOut', { lines: formatLineRanges(leftOut) })}
        </p>
      )}
      {words.length > 0 ? (
        <p className={styles.under} role="group" aria-label={t('suggestions')}>
          {words.slice(0, MAX_SUGGESTIONS).map((word, index) => (
            <button key={word} type="button" className={controls.button} onClick={() => accept(word)}>
              <code translate="no">{word}</code> {index === 0 && <small>Tab</small>}
            </button>
          ))}
        </p>
      ) : (
        <pre
          translate="no"
          className={styles.under}
          data-testid="script-output"
          tabIndex={printed === '' ? undefined : 0}
        >
          {printed}
        </pre>
      )}
    </EditorPanelFrame>
  )
}

/**
 * Returns completions at the caret, with `from` as an offset into the whole text. Most come from the grammar; member
 * names and etcdctl come from the running cluster.
 */
async function completionsAt(
  session: Session,
  typed: string,
  caret: number,
): Promise<StoryEditorCompletions> {
  const before = typed.slice(0, caret)
  const begins = before.lastIndexOf('\n') + 1
  const line = before.slice(begins)
  if (line.trim() === '') return NONE
  const names = /^[ \t]*set members=(?!\d\s)(\S+)/m.exec(typed)?.[1]?.split(',')
  let found = isCaretInLabScript(before, typed)
    ? labLineCompletions(line, names)
    : placeholderCompletions(line, names)
  if (found === null) {
    const response = await session.queryPanel({ about: 'completion', text: line, caret: line.length })
    found = response.ok ? response.value.view.completion : NONE
  }
  return { from: begins + found.from, words: found.words }
}

/**
 * Status strip of the script editor. Simulates the script once typing pauses and loads the moment of the caret's line onto the stage,
 * or the one at which a line has failed.
 */
export function ScriptEditorStrip() {
  const t = useT('authoring')
  const session = useSession()
  const { typed, caret, error } = useDraft()
  const { text, lineOffset } = wrapScriptAsStory(typed, t('someScript'), t('scriptEnd'))
  const { data, isFresh } = useWorkerQuery({ kind: 'check-draft', text }, session.query, { debounceMs: 600 })
  const result = data?.ok === true ? data.value : null
  const story = isFresh && result?.ok === true ? result.value : null
  const line = typed.slice(0, caret).split('\n').length + lineOffset
  useEffect(() => {
    const found =
      isFresh && result?.ok === false
        ? { ...result.error, line: Math.max(1, result.error.line - lineOffset) }
        : null
    useDraft.setState({ error: found })
  }, [result, isFresh, lineOffset])
  // While the author types, the previous preview stays.
  const latest = result?.ok === true ? result.value : null
  const isInBlock = isCaretInLabScript(typed.slice(0, caret), typed)
  const preview = useMemo(() => latest && findPreview(latest, line, isInBlock), [latest, line, isInBlock])
  const notes = useMemo(() => latest && listAuthorNotes(latest), [latest])
  useEffect(() => {
    useDraft.setState({ warnedLines: notes?.warnings.map((one) => one.line - lineOffset) ?? [] })
  }, [notes, lineOffset])
  useEffect(() => {
    useDraft.setState({ printed: preview?.printed ?? '' })
    if (preview === null || !isFresh) return
    let isCurrent = true
    const show = async (): Promise<void> => {
      session.pause()
      // The view comes second, because its member may exist only at the new moment.
      await session.load(preview.recording, preview.pos)
      const { sideView } = preview.caption
      // A bare script leaves the choice of view to its author, unless it has a `show` line.
      if (!isCurrent || (lineOffset > 0 && sideView.view === 'cluster')) return
      const { stage, showsNotation } = sideViewToViewState(sideView)
      session.setView({ stage, showsNotation })
    }
    const timer = setTimeout(() => void show(), PREVIEW_DELAY_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [session, preview, isFresh, lineOffset])
  const failedAt = isFresh && result?.ok === false ? result.error.failedAt : undefined
  useEffect(() => {
    if (failedAt === undefined) return
    session.pause()
    void session.load(failedAt.recording, failedAt.pos)
  }, [session, failedAt])
  const page = story === null || story.steps.length === 0 ? null : addStoryVersion(text, story.version)
  const studentPage = useMemo(() => createStudentCopy(page ?? '').text, [page])
  // The page may have more front matter than the typed text, whose line numbers the author sees.
  const { leftOut } = useMemo(() => createStudentCopy(typed), [typed])
  const caption = lineOffset === 0 ? preview?.caption : undefined
  const render = (prose: StoryProse | null) => (
    <RichText parts={proseToTextParts(prose ?? [], caption?.values ?? {}, latest?.lang ?? t.lang)} />
  )
  const remarks = [
    ...(notes?.warnings ?? []).map((one) => t('warningAt', { ...one, line: one.line - lineOffset })),
    ...(notes?.skippedSeed
      ? [
          t('seedSkipped', {
            ...notes.skippedSeed,
            line: notes.skippedSeed.line - lineOffset,
            used: notes.seed,
          }),
        ]
      : []),
  ]
  return (
    <EditorStatusStrip
      caption={
        caption && (
          <>
            {render(caption.headline)} {render(caption.note)}
          </>
        )
      }
      isQuiet={error !== null || caption !== undefined || remarks.length > 0}
      headline={error !== null ? t('faultAt', error) : story === null ? '' : t('plays')}
      detail={error?.text ?? (story === null ? t('playing') : remarks.join(' '))}
      note={error === null && caption === undefined ? t('playsHow') : ''}
      links={<OpenOrSaveStoryLinks page={page} studentPage={studentPage} title={story?.title ?? ''} />}
    >
      <CopyLinkButton
        link={page === null ? null : storyPageUrl(studentPage)}
        hint={
          leftOut.length === 0 ? t('inTheLink') : t('withoutSolution', { lines: formatLineRanges(leftOut) })
        }
      />
    </EditorStatusStrip>
  )
}
