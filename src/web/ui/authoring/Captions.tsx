import { X } from 'lucide-react'
import { useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { comparePos, endOf, START } from '../../../model/position.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { MOST, type Caption } from '../../../model/story/write-page.ts'
import controls from '../kit/controls.module.css'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import { CopyLink, linkTo, PageLinks, Panel, Strip } from './Frame.tsx'
import { keptDraft } from './kept-draft.ts'
import { OWN, secondsOf } from './own-texts.ts'
import styles from './Task.module.css'

const useDraft = keptDraft<{
  readonly title: string
  readonly of: string
  readonly captions: readonly Caption[]
}>(
  'captions',
  {
    title: '',
    of: '',
    captions: [],
  },
  ['title', 'of', 'captions'],
)
const NONE: readonly Caption[] = []

/** Those that were written for the cluster that is shown, in the order of their moments. */
function useCaptions(): readonly [readonly Caption[], (captions: readonly Caption[]) => void] {
  const recording = useApp(({ run }) => run.recording)
  const cluster = JSON.stringify([recording?.seed, recording?.config])
  return [
    useDraft(({ of, captions }) => (of === cluster ? captions : NONE)),
    (captions) =>
      useDraft.setState({ of: cluster, captions: captions.toSorted((a, b) => comparePos(a.pos, b.pos)) }),
  ]
}

export function CaptionsPanel() {
  const t = useT(OWN)
  const session = useSession()
  const [captions, keep] = useCaptions()
  const title = useDraft((draft) => draft.title)
  const pos = useApp(({ moment }) => moment?.pos ?? START)
  const [text, setText] = useState('')
  const add = (): void => {
    // Between two steps the picture moves on: the caption is of what is seen.
    const at = Math.floor(session.playhead())
    if (text.trim() !== '') keep([...captions, { pos: at > pos.at ? endOf(at) : pos, text }])
    setText('')
  }
  return (
    <Panel head={t('captionsHead')}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          add()
        }}
      >
        <h3>
          <label htmlFor="own-caption">{t('caption', { s: secondsOf(pos.at) })}</label>
        </h3>
        <div className={styles.row}>
          <input
            id="own-caption"
            className={styles.field}
            placeholder={t('captionHint')}
            maxLength={MOST.words}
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
            maxLength={MOST.title}
            value={title}
            onChange={({ target }) => useDraft.setState({ title: target.value })}
          />
          <ol className={styles.captions}>
            {captions.map((caption, place) => (
              <li key={place}>
                <button
                  type="button"
                  onClick={() => {
                    session.pause()
                    void session.seek(caption.pos)
                  }}
                >
                  <small>{t('seconds', { s: secondsOf(caption.pos.at) })}</small> {caption.text}
                </button>
                <button
                  type="button"
                  className={controls.quiet}
                  aria-label={t('remove', caption)}
                  onClick={() => keep(captions.filter((one) => one !== caption))}
                >
                  <X size={16} aria-hidden />
                </button>
              </li>
            ))}
          </ol>
        </div>
      )}
    </Panel>
  )
}

export function CaptionsStrip() {
  const t = useT(OWN)
  const session = useSession()
  const [captions] = useCaptions()
  const title = useDraft((draft) => draft.title.trim()) || t('someStory')
  const recording = useApp(({ run }) => run.recording)
  const { data, isFresh } = useWorkerQuery(
    recording === null || captions.length === 0 ? null : { about: 'captioned', recording, title, captions },
    session.askGuide,
    { debounceMs: 300 },
  )
  const result = data?.result
  const page = isFresh && result?.ok === true ? result.value : null
  const stops = new Set(captions.map(({ pos }) => `${pos.at} ${pos.seq}`)).size
  return (
    <Strip
      strong={stops === 0 ? t('noCaptions') : t('captioned', { n: stops })}
      note={result?.ok === false ? result.error : t(stops === 0 ? 'noCaptionsHow' : 'captionedHow')}
      links={<PageLinks page={page} open={t('playIt')} />}
    >
      <CopyLink link={page === null ? null : linkTo(page)} />
    </Strip>
  )
}
