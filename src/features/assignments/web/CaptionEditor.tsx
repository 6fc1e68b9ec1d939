import { X } from 'lucide-react'
import { useState } from 'react'

import { formatSeconds } from '../../../base/format-seconds.ts'
import { useT } from '../../../web/i18n/use-t.ts'
import { comparePos, posAtEndOfInstant, START_POS } from '../../../model/position.ts'
import { useApp, useSession } from '../../../web/session/session-context.tsx'
import type { UserCaption } from '../model/write-page.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { useWorkerQuery } from '../../../web/ui/kit/use-worker-query.ts'
import { CopyLinkButton, OpenOrSaveStoryLinks, EditorPanelFrame, EditorStatusStrip } from './EditorFrame.tsx'
import { createDraftStore } from './draft-store.ts'
import styles from './Authoring.module.css'
import { authoringTexts } from '../i18n/authoring-texts.ts'
import { storyPageUrl } from '../../../web/ui/kit/page-links.ts'
import { formatUserError } from '../../../model/recording/user-error-text.ts'
import { MAX_AUTHORED_TEXT_LENGTHS } from '../../../model/story/format-story.ts'

const useDraft = createDraftStore<{
  readonly title: string
  readonly of: string
  readonly captions: readonly UserCaption[]
}>(
  'captions',
  {
    title: '',
    of: '',
    captions: [],
  },
  ['title', 'of', 'captions'],
)
const NONE: readonly UserCaption[] = []

/** Returns the draft captions written for the current cluster, in time order, and a setter for them. */
function useCaptions(): readonly [readonly UserCaption[], (captions: readonly UserCaption[]) => void] {
  const recording = useApp(({ run }) => run.recording)
  const cluster = JSON.stringify([recording?.seed, recording?.config])
  return [
    useDraft(({ of, captions }) => (of === cluster ? captions : NONE)),
    (captions) =>
      useDraft.setState({ of: cluster, captions: captions.toSorted((a, b) => comparePos(a.pos, b.pos)) }),
  ]
}

export function CaptionEditorPanel() {
  const t = useT(authoringTexts)
  const session = useSession()
  const [captions, setCaptions] = useCaptions()
  const title = useDraft((draft) => draft.title)
  const pos = useApp(({ moment }) => moment?.pos ?? START_POS)
  const [text, setText] = useState('')
  const add = (): void => {
    // The stage keeps moving between two steps, so attach the caption to the exact time on screen.
    const at = Math.floor(session.playhead())
    if (text.trim() !== '')
      setCaptions([...captions, { pos: at > pos.at ? posAtEndOfInstant(at) : pos, text }])
    setText('')
  }
  return (
    <EditorPanelFrame title={t('captionsHead')}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          add()
        }}
      >
        <h3>
          <label htmlFor="own-caption">{t('caption', { s: formatSeconds(pos.at) })}</label>
        </h3>
        <div className={styles.row}>
          <input
            id="own-caption"
            className={styles.field}
            placeholder={t('captionHint')}
            maxLength={MAX_AUTHORED_TEXT_LENGTHS.paragraph}
            value={text}
            onFocus={() => session.pause()}
            onChange={({ target }) => setText(target.value)}
          />
          <button type="submit" className={controls.button}>
            {t('add')}
          </button>
        </div>
      </form>
      {captions.length > 0 && (
        <div>
          <input
            className={`${styles.field} ${styles.title}`}
            aria-label={t('title')}
            placeholder={t('title')}
            maxLength={MAX_AUTHORED_TEXT_LENGTHS.title}
            value={title}
            onChange={({ target }) => useDraft.setState({ title: target.value })}
          />
          <ol className={styles.captions}>
            {captions.map((caption, index) => (
              <li key={index}>
                <button
                  type="button"
                  onClick={() => {
                    session.pause()
                    void session.seek(caption.pos)
                  }}
                >
                  <small>{t('seconds', { s: formatSeconds(caption.pos.at) })}</small> {caption.text}
                </button>
                <button
                  type="button"
                  className={controls.quiet}
                  aria-label={t('remove', caption)}
                  onClick={() => setCaptions(captions.filter((one) => one !== caption))}
                >
                  <X size={16} aria-hidden />
                </button>
              </li>
            ))}
          </ol>
        </div>
      )}
    </EditorPanelFrame>
  )
}

export function CaptionEditorStrip() {
  const t = useT(authoringTexts)
  const session = useSession()
  const [captions] = useCaptions()
  const title = useDraft((draft) => draft.title.trim()) || t('someStory')
  const recording = useApp(({ run }) => run.recording)
  const { data: result, isFresh } = useWorkerQuery(
    recording === null || captions.length === 0 ? null : { kind: 'write-story', recording, title, captions },
    session.query,
    { debounceMs: 300 },
  )
  const page = isFresh && result?.ok === true ? result.value : null
  const stepCount = new Set(captions.map(({ pos }) => `${pos.at} ${pos.seq}`)).size
  return (
    <EditorStatusStrip
      headline={stepCount === 0 ? t('noCaptions') : t('captioned', { n: stepCount })}
      note={
        result?.ok === false
          ? formatUserError(result.error)
          : t(stepCount === 0 ? 'noCaptionsHow' : 'captionedHow')
      }
      links={<OpenOrSaveStoryLinks page={page} open={t('playIt')} />}
    >
      <CopyLinkButton link={page === null ? null : storyPageUrl(page)} />
    </EditorStatusStrip>
  )
}
