import { useState } from 'react'

import { parseHashParams } from '../../../base/hash-params.ts'
import { migrateLinkParams } from '../../../migrations/link.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import {
  findPlaylistStory,
  getPlaylistLinks,
  listUnknownPlaylistNames,
  type Guide,
} from '../../../story/guide/guide.ts'
import { loadRecordedSession } from '../../../story/guide/load-guide.ts'
import { listLabBlocks } from '../../../story/page/page.ts'
import {
  fitsPlaylistLimits,
  isOwnStory,
  LECTURE_PAGE,
  STORY_KINDS,
  storyRefToPageName,
} from '../../../story/story-ref.ts'
import { useSession } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'

/** A field that takes a story's link or Markdown, or another playlist's link. `onAdd` returns whether there was room. */
export function OwnStoryField({
  guide,
  onAdd,
}: {
  readonly guide: Guide
  readonly onAdd: (names: readonly string[]) => boolean
}) {
  const t = useT('guide')
  const session = useSession()
  const [pasted, setPasted] = useState('')
  const [problem, setProblem] = useState<'notAStory' | 'hasSolution' | 'storyFails' | null>(null)
  const plays = async (name: string): Promise<boolean> => {
    const text = findPlaylistStory(guide, name)?.text ?? ''
    const recorded = await loadRecordedSession(text)
    const query = { text, seed: 1, untrusted: true, findsMistakes: true, session: recorded }
    return (await session.query({ kind: 'play-story', ...query })).ok
  }
  const add = async (): Promise<void> => {
    const { parseStoryPage } = await import('../../../story/page/parse-page.ts')
    const page = parseStoryPage(pasted)
    const labs = page.ok ? listLabBlocks(page.value.blocks) : []
    // The editor's links have a solution only if their author asked for it.
    if (labs.some(({ modifier }) => modifier === 'solution')) return setProblem('hasSolution')
    const list =
      labs.length > 0
        ? storyRefToPageName({ kind: 'story', id: compressTextForUrl(pasted) })
        : pasted.split(/\s+/).flatMap(readLink).join()
    if (!fitsPlaylistLimits(list)) return void onAdd(list.split(','))
    const names = getPlaylistLinks(guide, list).map(({ name }) => name)
    if (names.length === 0 || listUnknownPlaylistNames(guide, list).length > 0) return setProblem('notAStory')
    const results = await Promise.all(names.filter(isOwnStory).map(plays))
    if (results.includes(false)) return setProblem('storyFails')
    if (onAdd(names)) setPasted((now) => (now === pasted ? '' : now))
  }
  return (
    <>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          setProblem(null)
          add().catch(() => setProblem('storyFails'))
        }}
      >
        <textarea
          className={controls.field}
          rows={2}
          spellCheck={false}
          aria-label={t('ownStory')}
          placeholder={t('ownStory')}
          value={pasted}
          onChange={({ target }) => setPasted(target.value)}
        />
        <button type="submit" className={controls.button} disabled={pasted.trim() === ''}>
          {t('addOwnStory')}
        </button>
      </form>
      {problem !== null && <p role="alert">{t(problem)}</p>}
    </>
  )
}

/** Returns the custom playlist that a link names, or else its one story. Empty if `word` is no such link. */
function readLink(word: string): readonly string[] {
  // A link ends in a letter or a digit, and a sentence or Markdown may add punctuation.
  const params = new Map(migrateLinkParams([...parseHashParams(word.replace(/[^\w-]{1,3}$/, ''))]))
  const kind = STORY_KINDS.find((one) => one !== 'demo' && params.has(one))
  const story = kind === undefined ? undefined : storyRefToPageName({ kind, id: params.get(kind) ?? '' })
  const list = params.get('playlist')
  const name = list === LECTURE_PAGE ? (story ?? list) : (list ?? story)
  return name === undefined ? [] : [name]
}
