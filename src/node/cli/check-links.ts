import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

import { refuse, type Result } from '../../base/result.ts'
import { frameAddress } from '../../embed/element/frame-address.ts'
import { parseHash } from '../../web/api/url-state.ts'
import { expectedText, isAsExpected } from '../../model/recording/expected.ts'
import { START } from '../../model/position.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import { encodeText } from '../../model/recording/text-link.ts'
import type { Args } from './args.ts'
import { badUsage, type Io } from './io.ts'
import { papersIn } from './papers.ts'
import { readSource, readText } from './recording-source.ts'
import { shownAt } from './shown-at.ts'

const PAPERS = /\.(md|mdx|markdown|html?|rst|txt|adoc|vue|jsx|tsx)$/i
/** An address of the page by what stands behind its `#`, wherever the page lies. */
const ADDRESS =
  /#((?:v=1|(?:scene|lesson|exercise|drill|story|playlist|seed|members|r)=[^\s"'`<>()[\]&|]+)(?:&(?:amp;)?[a-z][\w.]*=[^\s"'`<>()[\]&|]*)*)/g
/** The element, and Hugo's shortcode. */
const ELEMENT = /(?:<etcd-scope|\{\{[<%]\s*etcdscope)(\s(?:"[^"]*"|'[^']*'|[^>}])*)/g
/** A minified page has no quotes where none are needed. */
const ATTRIBUTE = /([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+?)(?=\s|\/?$))/g

/** `expected` is null where the link does not say it. */
interface CheckedLink {
  readonly file: string
  readonly line: number
  readonly ok: boolean
  readonly shows: string
  readonly expected: string | null
}

/** `etcdscope check-links`: which addresses in somebody's papers no longer show what they did. */
export function checkLinksCommand(args: Args, io: Io): number {
  const { positional, flags } = args
  if (positional.length === 0) return badUsage(io, 'check-links needs a folder or a file')
  const links: CheckedLink[] = []
  const files = papersIn(positional, PAPERS)
  if (!files.ok) return badUsage(io, files.error)
  const known = new Map<string, ReturnType<typeof check>>()
  for (const file of files.value) {
    const text = readText(file)
    if (!text.ok) return badUsage(io, text.error)
    for (const { line, hash: written, src } of linksIn(text.value)) {
      const story = src === null ? null : storyBeside(file, src)
      if (story?.ok === false) {
        links.push({ file, line, ok: false, shows: story.error, expected: null })
        continue
      }
      const hash = story === null ? written : `${written}&story=${encodeText(story.value)}`
      const found = known.get(hash) ?? check(hash)
      known.set(hash, found)
      links.push({ file, line, ...found })
    }
  }
  if (links.length === 0)
    return badUsage(
      io,
      `found no link, <etcd-scope> or shortcode of etcdscope in ${files.value.length} files, so nothing was checked`,
    )
  if (flags.has('json')) io.out(`${JSON.stringify({ links })}\n`)
  else
    io.out(
      links.map(humanRow).join('') +
        `${links.length} links, ${links.filter((one) => !one.ok).length} changed\n`,
    )
  return links.some((one) => !one.ok) ? 1 : 0
}

interface Found {
  readonly hash: string
  /** The file of its story. */
  readonly src: string | null
}

/** Elements first: their attributes are an address, too, and may have one among them. */
export function linksIn(text: string): readonly (Found & { readonly line: number })[] {
  const found: (Found & { readonly at: number })[] = []
  const rest = text.replace(ELEMENT, (tag: string, attributes: string, at: number) => {
    const said = new Map(
      [...attributes.matchAll(ATTRIBUTE)].map(([, key = '', ...values]) => [
        key,
        values.join('').replaceAll('&amp;', '&').replaceAll('&#43;', '+'),
      ]),
    )
    const wishes = { attribute: (name: string) => said.get(name) ?? null, theme: null, lang: null, allow: '' }
    if (['scene', 'lesson', 'exercise', 'bug', 'href', 'src'].some((key) => said.has(key)))
      found.push({ at, hash: frameAddress('', wishes).slice(1), src: said.get('src') ?? null })
    return ' '.repeat(tag.length)
  })
  for (const { 1: hash = '', index } of rest.matchAll(ADDRESS))
    found.push({ at: index, hash: hash.replaceAll('&amp;', '&'), src: null })
  return found
    .sort((a, b) => a.at - b.at)
    .map(({ at, ...link }) => ({ line: text.slice(0, at).split('\n').length, ...link }))
}

/** Where a site has such a file: beside the paper, or in a folder above it, or in that folder's files for the site's top. */
function storyBeside(paper: string, src: string): Result<string> {
  for (let folder = dirname(resolve(paper)); ; folder = dirname(folder)) {
    const file = ['', 'assets', 'static', 'public']
      .map((below) => join(folder, below, src))
      .find((one) => existsSync(one))
    if (file !== undefined) return readText(file)
    if (folder === dirname(folder)) return refuse(`there is no story ${src}`)
  }
}

function check(hash: string): Pick<CheckedLink, 'ok' | 'shows' | 'expected'> {
  const { state, refusals } = parseHash(hash)
  const expected = state.expect === null ? null : expectedText(state.expect)
  const [refused] = refusals
  if (refused !== undefined) return { ok: false, shows: refusalText(refused), expected }
  const source = readSource(`#${hash}`)
  if (!source.ok) return { ok: false, shows: source.error, expected }
  const shown = shownAt(source.value.recording, source.value.at ?? START)
  return {
    ok: state.expect === null || isAsExpected(state.expect, shown),
    shows: expectedText(shown),
    expected,
  }
}

function humanRow({ file, line, ok, shows, expected }: CheckedLink): string {
  const was = ok || expected === null ? '' : `; it was: ${expected}`
  return `${ok ? 'ok     ' : 'CHANGED'} ${file}:${line}  ${shows}${was}\n`
}
