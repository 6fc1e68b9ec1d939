import { FAQ_ENTRY_PREFIX } from './source.ts'

/** `faq.md`, split into pages that the rest of the guide treats like any other. */
export interface SplitFaq {
  /** The title and the introduction. */
  readonly introduction: string
  readonly sections: readonly { readonly title: string; readonly entries: readonly FaqEntry[] }[]
}

interface FaqEntry {
  /** The page name, such as `faq-lease-reads`. */
  readonly name: string
  /** The Markdown of a story with one step. */
  readonly text: string
}

/** Matches an entry after its `###`: the question, a comment with the ID, and the story. */
const ENTRY = /^(.+)\n+<!-- id: ([a-z\d-]+) -->\n+([^]+)$/

/** Splits the FAQ at its `##` and `###` headings. Throws if an entry lacks its comment. */
export function splitFaq(text: string): SplitFaq {
  const [introduction = '', ...sections] = text.split(/^## /m)
  return {
    introduction,
    sections: sections.map((section) => {
      const [title = '', ...entries] = section.split(/^### /m)
      return { title: title.trim(), entries: entries.map(toEntry) }
    }),
  }
}

function toEntry(source: string): FaqEntry {
  const [, question, id, story] = ENTRY.exec(source.trim()) ?? []
  if (id === undefined)
    throw new Error(`FAQ entry "${source.split('\n', 1).join('')}" needs a line <!-- id: name -->`)
  return { name: FAQ_ENTRY_PREFIX + id, text: `# ${question}\n\n${story}\n` }
}
