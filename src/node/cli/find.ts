import { readFileSync } from 'node:fs'

import type { Lang } from '../../base/lang.ts'
import { find } from '../../model/search/find.ts'
import { langOf } from '../../model/search/words.ts'
import { guide as guideTexts } from '../../web/i18n/en/guide.ts'
import { pasted as pastedEn } from '../../web/i18n/en/pasted.ts'
import { terms as termsEn } from '../../web/i18n/en/terms.ts'
import { pasted as pastedZh } from '../../web/i18n/zh/pasted.ts'
import { terms as termsZh } from '../../web/i18n/zh/terms.ts'
import { SHELF, sourceOf } from '../../model/story/source.ts'
import { flagOf, type Args } from './args.ts'
import { badUsage, type Io } from './io.ts'
import { readGuide } from './our-pages.ts'

/** `kind`: `saying`, `term`, `playlist`, or the key of a story's address, whose value is `id`. */
interface Row {
  readonly id: string
  readonly kind: string
  readonly title: string
}

/** `etcdscope find`: what the search of the page answers, best first. Exits with 1 when that is nothing. */
export function findCommand(args: Args, io: Io): number {
  const given = args.positional.join(' ')
  const text = given === '-' ? readFileSync(0, 'utf8') : given
  if (text.trim() === '') return badUsage(io, 'find needs a text: a question, a flag, or what etcd printed')
  const lang = flagOf(args, 'lang') ?? langOf(text)
  if (lang !== 'en' && lang !== 'zh') return badUsage(io, `--lang is en or zh, not "${lang}"`)
  const rows = rowsOf(text, lang)
  if (args.flags.has('json')) io.out(`${JSON.stringify(rows)}\n`)
  else for (const { id, kind, title } of rows) io.out(`${`${kind} ${id}`.padEnd(36)} ${title}\n`)
  if (rows.length > 0) return 0
  io.err(`etcdscope: ${guideTexts.nothing} What a real etcd printed, \`inspect --text\` may read.\n`)
  return 1
}

/** In the order of the page's list. What a line means stands above that list there, and here behind the story that shows it. */
function rowsOf(text: string, lang: Lang): readonly Row[] {
  const found = find(text, readGuide(langOf(text)))
  const [pasted, terms] = lang === 'zh' ? [pastedZh, termsZh] : [pastedEn, termsEn]
  const stories = found.stories.flatMap((name) => {
    const card = readGuide(lang).cards.get(name)
    const { id, kind } = sourceOf(name)
    return card === undefined
      ? []
      : [{ id, kind: card.links === null || name === SHELF ? kind : 'playlist', title: card.title }]
  })
  return [
    ...found.terms.map((id) => ({ id, kind: 'term', title: `${terms[id].term}: ${terms[id].means}` })),
    ...stories.slice(0, 1),
    ...found.sayings.map((id) => ({ id, kind: 'saying', title: pasted[`says-${id}`] })),
    ...stories.slice(1),
  ]
}
