import { useEffect, useRef, useState, type KeyboardEvent } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useSession } from '../../session/session-context.tsx'
import type { Session } from '../../session/session.ts'
import { lineCompletions, proseCompletions, type Completions } from '../../../model/story/completions.ts'
import type { StoryFault } from '../../../model/story/page.ts'
import controls from '../kit/controls.module.css'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import { CopyLink, linkTo, PageLinks, Panel, Strip } from './Frame.tsx'
import { keptDraft } from './kept-draft.ts'
import { OWN } from './own-texts.ts'
import { isInLab, momentAt, typedPage } from './script-page.ts'
import styles from './Task.module.css'

const FIRST = `set members=5
wait until everybody is up
etcdctl put color red
crash leader
wait until somebody leads
etcdctl get color
`
const SUGGESTED = 8
const NONE: Completions = { from: 0, words: [] }

interface Draft {
  readonly typed: string
  readonly caret: number
  /** Its line counts in what was typed. */
  readonly fault: StoryFault | null
  /** By the line that the caret is in. */
  readonly printed: string
}

const useDraft = keptDraft<Draft>('script', { typed: FIRST, caret: FIRST.length, fault: null, printed: '' }, [
  'typed',
  'caret',
])

export function ScriptPanel() {
  const t = useT(OWN)
  const session = useSession()
  const { typed, caret, fault, printed } = useDraft()
  const field = useRef<HTMLTextAreaElement>(null)
  const [{ from, words }, suggest] = useState(NONE)
  const lines = typed.split('\n')
  const write = (text: string, at: number): void => {
    useDraft.setState({ typed: text, caret: at })
    suggest(NONE)
    void completionsAt(session, text, at).then(
      (found) => useDraft.getState().typed === text && suggest(found),
    )
  }
  const take = (word: string): void => {
    const area = field.current
    if (area === null) return
    area.focus()
    area.setRangeText(/[=}]$/.test(word) ? word : `${word} `, from, caret, 'end')
    write(area.value, area.selectionStart)
  }
  // Tab leaves the field where nothing is suggested, and after Escape.
  const press = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') suggest(NONE)
    if (event.key !== 'Tab' || event.shiftKey || words[0] === undefined) return
    event.preventDefault()
    take(words[0])
  }
  return (
    <Panel head={t('scriptHead')}>
      <div className={styles.editor}>
        <ol aria-hidden>
          {lines.map((_, place) => (
            <li key={place} data-fault={fault?.line === place + 1 || undefined}>
              {place + 1}
            </li>
          ))}
        </ol>
        <textarea
          ref={field}
          aria-label={t('scriptHead')}
          aria-invalid={fault !== null}
          rows={lines.length + 1}
          wrap="off"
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
      {words.length > 0 ? (
        <p className={styles.under} role="group" aria-label={t('suggestions')}>
          {words.slice(0, SUGGESTED).map((word, place) => (
            <button key={word} type="button" className={controls.button} onClick={() => take(word)}>
              <code>{word}</code> {place === 0 && <small>Tab</small>}
            </button>
          ))}
        </p>
      ) : (
        <pre className={styles.under} data-testid="script-output" tabIndex={printed === '' ? undefined : 0}>
          {printed}
        </pre>
      )}
    </Panel>
  )
}

/** `from` counts in the whole text. The grammar's tables know most; the cluster in the picture knows members and etcdctl. */
async function completionsAt(session: Session, typed: string, caret: number): Promise<Completions> {
  const before = typed.slice(0, caret)
  const begins = before.lastIndexOf('\n') + 1
  const line = before.slice(begins)
  if (line.trim() === '') return NONE
  let found = isInLab(before, typed) ? lineCompletions(line) : proseCompletions(line)
  if (found === null) {
    const answer = await session.askLens({ about: 'completion', text: line, caret: line.length })
    found = answer.ok ? answer.value.view.completion : NONE
  }
  return { from: begins + found.from, words: found.words }
}

/** Has what was typed played when the hands rest, and shows the moment of the caret's line. */
export function ScriptStrip() {
  const t = useT(OWN)
  const session = useSession()
  const { typed, caret, fault } = useDraft()
  const { text, above, lateSet } = typedPage(typed, t('someScript'), t('scriptEnd'))
  const { data, isFresh } = useWorkerQuery({ about: 'draft', text }, session.askGuide, { debounceMs: 600 })
  const result = data?.result
  const story = isFresh && lateSet === null && result?.ok === true ? result.value : null
  const line = typed.slice(0, caret).split('\n').length + above
  const late = t('lateSet')
  useEffect(() => {
    const found =
      isFresh && result?.ok === false
        ? { ...result.error, line: Math.max(1, result.error.line - above) }
        : null
    useDraft.setState({ fault: lateSet === null ? found : { line: lateSet, text: late } })
  }, [result, isFresh, above, lateSet, late])
  useEffect(() => {
    const moment = story === null ? null : momentAt(story, line)
    useDraft.setState({ printed: moment?.printed ?? '' })
    if (moment === null) return
    session.pause()
    void session.load(moment.recording, moment.pos)
  }, [session, story, line])
  const page = story === null || story.stops.length === 0 ? null : text
  return (
    <Strip
      strong={fault !== null ? t('faultAt', fault) : story === null ? '' : t('plays')}
      said={fault?.text ?? (story === null ? t('playing') : '')}
      note={fault === null ? t('playsHow') : ''}
      links={<PageLinks page={page} open={t('playIt')} />}
    >
      <CopyLink link={page === null ? null : linkTo(page)} />
    </Strip>
  )
}
