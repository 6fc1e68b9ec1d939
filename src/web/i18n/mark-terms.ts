import type { Lang } from '../../base/lang.ts'
import { TERMS, type TermId } from '../../model/story/terms.ts'
import type { TermTexts } from './en/terms.ts'
import type { Part } from './part.ts'

export type MarkedPart = Part & { readonly about: TermId | null }

/** A sentence, cut where a term stands that the page can explain. A term is marked once, where it stands first. */
export function markTerms(
  parts: readonly Part[],
  terms: Readonly<Record<TermId, TermTexts>>,
  lang: Lang,
): readonly MarkedPart[] {
  const ids = Object.keys(TERMS) as readonly TermId[]
  const known = new Map(ids.flatMap((id) => terms[id].forms.map((form) => [form.toLowerCase(), id])))
  // The longest first: a pre-vote is no vote.
  const forms = [...known.keys()].sort((a, b) => b.length - a.length).map(escaped)
  const any = forms.join('|')
  // A ticket is a 票 too, but a vote is not counted in 张.
  const pattern = new RegExp(lang === 'en' ? `(?<![\\w-])(${any})(?![\\w-])` : `(?<![张门])(${any})`, 'i')
  const told = new Set<TermId>()
  return parts.flatMap((part): readonly MarkedPart[] =>
    part.kind !== 'text'
      ? [{ ...part, about: null }]
      : part.text
          .split(pattern)
          .filter((text) => text !== '')
          .map((text) => {
            const id = known.get(text.toLowerCase()) ?? null
            const about = id === null || told.has(id) ? null : id
            if (about !== null) told.add(about)
            return { ...part, text, about }
          }),
  )
}

function escaped(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)
}
