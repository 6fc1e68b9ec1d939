import { readFileSync } from 'node:fs'

import { defined } from '../../base/assert.ts'
import { type Lang, detectLang, LANGS, isLang } from '../../base/lang.ts'
import type { SearchHit } from '../../model/search/documents.ts'
import { searchGuide } from '../../model/search/search-guide.ts'
import { searchTexts } from '../../web/i18n/en/search.ts'
import { formatRuleCitation } from '../../web/i18n/explain/format-why-card.ts'
import { formatViewTitle } from '../../web/i18n/search-view-title.ts'
import { isArticle, BUG_CATALOG_PAGE, pageNameToStoryRef } from '../../model/story/source.ts'
import { getFlag, type ParsedArgs } from './args.ts'
import { usageError, type CommandIo } from './io.ts'
import { readGuide } from './read-guide.ts'
import { getLanguagePack, getTranslator } from '../../web/i18n/translator.ts'

/**
 * One search result. `kind` is `saying` (a known error), `term`, `why` (a why-card's rule), `view`, `playlist`,
 * `article`, or the URL key that opens the story `id`.
 */
interface SearchRow {
  readonly id: string
  readonly kind: string
  readonly title: string
}

/** Runs `etcdscope find`: prints the results of the app's search, best first. Exits with 1 if there are none. */
export function searchGuideCommand(args: ParsedArgs, io: CommandIo): number {
  const given = args.positional.join(' ')
  const text = given === '-' ? readFileSync(0, 'utf8') : given
  if (text.trim() === '') return usageError(io, 'find needs a text: a question, a flag, or what etcd printed')
  const lang = getFlag(args, 'lang') ?? detectLang(text)
  if (!isLang(lang)) return usageError(io, `--lang is ${LANGS.join(' or ')}, not "${lang}"`)
  const rows = searchRows(text, lang)
  if (args.flags.has('json')) io.out(`${JSON.stringify(rows)}\n`)
  else for (const { id, kind, title } of rows) io.out(`${`${kind} ${id}`.padEnd(36)} ${title}\n`)
  if (rows.length > 0) return 0
  io.err(`etcdscope: ${searchTexts.nothing} For output of a real etcd, try \`inspect --text\`.\n`)
  return 1
}

/** Returns the search results in the app's order, except that known errors come after the first result. */
function searchRows(text: string, lang: Lang): readonly SearchRow[] {
  const queryLang = detectLang(text)
  const { hits, knownErrors } = searchGuide(text, readGuide(queryLang), getLanguagePack(queryLang))
  const rows = hits.map((hit) => toRow(hit, lang))
  const t = getTranslator(lang)
  return [
    ...rows.slice(0, 1),
    ...knownErrors.map((id) => ({ id, kind: 'saying', title: t(`diagnosis.says-${id}`) })),
    ...rows.slice(1),
  ]
}

function toRow(hit: SearchHit, lang: Lang): SearchRow {
  const { glossary, citedRules } = getLanguagePack(lang)
  const t = getTranslator(lang)
  const row = (title: string): SearchRow => ({ id: hit.id, kind: hit.kind, title })
  switch (hit.kind) {
    case 'term':
      return row(`${glossary[hit.id].term}: ${glossary[hit.id].definition}`)
    case 'why':
      return row(`${citedRules[hit.id].rule} (${formatRuleCitation(hit.id, lang)})`)
    case 'view':
      return row(`${formatViewTitle(hit.id, t)} · ${t(`search.about-${hit.id}`)}`)
    case 'story': {
      const { links, title } = defined(readGuide(lang).cards.get(hit.id), 'every language has every page')
      const { id, kind } = pageNameToStoryRef(hit.id)
      if (isArticle(id)) return { id, kind: 'article', title }
      return { id, kind: links === null || hit.id === BUG_CATALOG_PAGE ? kind : 'playlist', title }
    }
  }
}
