import { readFileSync } from 'node:fs'

import { type Lang, detectLang, LANGS, isLang } from '../../base/lang.ts'
import { searchGuide } from '../../model/search/search-guide.ts'
import { guideTexts } from '../../web/i18n/en/guide.ts'
import { BUG_CATALOG_PAGE, pageNameToStoryRef } from '../../model/story/source.ts'
import { getFlag, type ParsedArgs } from './args.ts'
import { usageError, type CommandIo } from './io.ts'
import { readGuide } from './read-guide.ts'
import { getLanguagePack } from '../../web/i18n/translator.ts'

/**
 * One search result. `kind` is `saying` (a known error), `term`, `playlist`, or the URL key that opens the story `id`.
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
  io.err(`etcdscope: ${guideTexts.nothing} For output of a real etcd, try \`inspect --text\`.\n`)
  return 1
}

/**
 * Returns the search results in the app's order, except that known errors come after the first story instead of before
 * it.
 */
function searchRows(text: string, lang: Lang): readonly SearchRow[] {
  const found = searchGuide(text, readGuide(detectLang(text)))
  const { catalogs, glossary: terms } = getLanguagePack(lang)
  const stories = found.stories.flatMap((name) => {
    const card = readGuide(lang).cards.get(name)
    const { id, kind } = pageNameToStoryRef(name)
    return card === undefined
      ? []
      : [
          {
            id,
            kind: card.links === null || name === BUG_CATALOG_PAGE ? kind : 'playlist',
            title: card.title,
          },
        ]
  })
  return [
    ...found.terms.map((id) => ({ id, kind: 'term', title: `${terms[id].term}: ${terms[id].definition}` })),
    ...stories.slice(0, 1),
    ...found.knownErrors.map((id) => ({ id, kind: 'saying', title: catalogs.diagnosis[`says-${id}`] })),
    ...stories.slice(1),
  ]
}
