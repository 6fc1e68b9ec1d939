/** The text in the script editor, and the story that it stands for. */
import { STORY_VERSION } from '../../../migrations/story.ts'
import { addStoryVersion } from '../../../story/add-version.ts'
import type { StoryErrorInfo } from '../../../story/page/page.ts'
import { createDraftStore } from './draft-store.ts'

const SAMPLE_SCRIPT = `set members=5
wait until everybody is up
etcdctl put city oslo
crash leader
wait until somebody leads
etcdctl get city
`

interface Draft {
  readonly typed: string
  /** The text that the editor began with. Anything else is the author's work. */
  readonly original: string
  readonly caret: number
  /** The current error, with its line number relative to the typed text, or null. */
  readonly error: StoryErrorInfo | null
  /** The numbers of the typed lines that have a warning. */
  readonly warnedLines: readonly number[]
  /** Output of the line that the caret is on. */
  readonly printed: string
}

const EMPTY_DRAFT: Draft = {
  typed: SAMPLE_SCRIPT,
  original: SAMPLE_SCRIPT,
  caret: SAMPLE_SCRIPT.length,
  error: null,
  warnedLines: [],
  printed: '',
}

export const {
  useDraft,
  open: openDraft,
  list: listDrafts,
  remove: deleteDraft,
} = createDraftStore({
  name: 'script',
  empty: EMPTY_DRAFT,
  fields: ['typed', 'original', 'caret'],
  lasts: ({ typed, original }) => (typed === original || typed.trim() === '' ? 'tab' : 'browser'),
  fileName: 'draft.md',
})

/** The script editor's text, converted to a story page. */
export interface ScriptEditorStory {
  readonly text: string
  /** Number of generated lines before the first typed line. */
  readonly lineOffset: number
}

const FENCE = /^\s*(```|~~~)/

/** Wraps a bare script in a story page with one `lab script` block. Text that is already a story is returned unchanged. */
export function wrapScriptAsStory(typed: string, title: string, end: string): ScriptEditorStory {
  if (typed.split('\n').some((line) => FENCE.test(line))) return { text: typed, lineOffset: 0 }
  const text = `# ${title}\n\n~~~lab script\n${typed}\n~~~\n\n${end}\n`
  return { text: addStoryVersion(text, STORY_VERSION), lineOffset: 6 }
}

/** Returns whether the end of `before` is in lab script: anywhere in a bare script, or inside a story's `lab` block. */
export function isCaretInLabScript(before: string, typed: string): boolean {
  if (!typed.split('\n').some((line) => FENCE.test(line))) return true
  return /^\s*(```|~~~)lab/.test(
    before
      .split('\n')
      .slice(0, -1)
      .findLast((line) => FENCE.test(line)) ?? '',
  )
}
