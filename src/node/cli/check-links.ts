import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

import { withHashParams } from '../../base/hash-params.ts'
import { err, type Result } from '../../base/result.ts'
import { buildEmbedIframeUrl } from '../../embed/element/frame-url.ts'
import { parseUrlHash } from '../../web/api/url-state.ts'
import { describeLinkFingerprint, isSameLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import { START_POS } from '../../model/position.ts'
import { formatUserError } from '../../model/recording/user-error-text.ts'
import { compressTextForUrl } from '../../model/recording/text-link.ts'
import type { ParsedArgs } from './args.ts'
import { usageError, type CommandIo } from './io.ts'
import { findDocumentFiles } from './find-documents.ts'
import { loadRecordingArg, readTextFile } from './recording-source.ts'
import { linkFingerprintAt } from './fingerprint-at.ts'

const DOCUMENT_EXTENSIONS = /\.(md|mdx|markdown|html?|rst|txt|adoc|vue|jsx|tsx)$/i
/** Matches an etcdscope link by its URL hash, wherever the app is hosted. */
const LINK_PATTERN =
  /#((?:v=1|(?:scene|lesson|exercise|drill|story|playlist|seed|members|r)=[^\s"'`<>()[\]&|]+)(?:&(?:amp;)?[a-z][\w.]*=[^\s"'`<>()[\]&|]*)*)/g
/** Matches an `<etcd-scope>` tag or the Hugo shortcode. */
const ELEMENT_PATTERN = /(?:<etcd-scope|\{\{[<%]\s*etcdscope)(\s(?:"[^"]*"|'[^']*'|[^>}])*)/g
/** Matches an HTML attribute, including the unquoted values of minified pages. */
const ATTRIBUTE_PATTERN = /([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+?)(?=\s|\/?$))/g

/** The result of checking one link. `expected` is null if the link has no `expect` parameter. */
interface CheckedLink {
  readonly file: string
  readonly line: number
  readonly ok: boolean
  readonly shows: string
  readonly expected: string | null
}

/** Runs `etcdscope check-links`: reports links and embeds in documents that no longer show what they originally did. */
export function checkLinksCommand(args: ParsedArgs, io: CommandIo): number {
  const { positional, flags } = args
  if (positional.length === 0) return usageError(io, 'check-links needs a folder or a file')
  const links: CheckedLink[] = []
  const files = findDocumentFiles(positional, DOCUMENT_EXTENSIONS)
  if (!files.ok) return usageError(io, files.error)
  const cache = new Map<string, ReturnType<typeof checkLink>>()
  for (const file of files.value) {
    const text = readTextFile(file)
    if (!text.ok) return usageError(io, text.error)
    for (const { line, hash: written, src } of findEtcdscopeLinks(text.value)) {
      const story = src === null ? null : readStoryFile(file, src)
      if (story?.ok === false) {
        links.push({ file, line, ok: false, shows: story.error, expected: null })
        continue
      }
      const hash =
        story === null
          ? written
          : withHashParams(`#${written}`, { story: compressTextForUrl(story.value) }).slice(1)
      const found = cache.get(hash) ?? checkLink(hash)
      cache.set(hash, found)
      links.push({ file, line, ...found })
    }
  }
  if (links.length === 0)
    return usageError(
      io,
      `found no link, <etcd-scope> or shortcode of etcdscope in ${files.value.length} files, so nothing was checked`,
    )
  if (flags.has('json')) io.out(`${JSON.stringify({ links })}\n`)
  else
    io.out(
      links.map(formatRow).join('') +
        `${links.length} links, ${links.filter((one) => !one.ok).length} changed\n`,
    )
  return links.some((one) => !one.ok) ? 1 : 0
}

interface FoundLink {
  readonly hash: string
  /** Path of the story file from the `src` attribute, or null if there is none. */
  readonly src: string | null
}

/**
 * Finds the etcdscope links and embeds in a document. Elements are matched first, because their `href` would otherwise
 * count as a second link.
 */
export function findEtcdscopeLinks(text: string): readonly (FoundLink & { readonly line: number })[] {
  const found: (FoundLink & { readonly at: number })[] = []
  const rest = text.replace(ELEMENT_PATTERN, (tag: string, attributes: string, at: number) => {
    const attributeValues = new Map(
      [...attributes.matchAll(ATTRIBUTE_PATTERN)].map(([, key = '', ...values]) => [
        key,
        values.join('').replaceAll('&amp;', '&').replaceAll('&#43;', '+'),
      ]),
    )
    const options = {
      attribute: (name: string) => attributeValues.get(name) ?? null,
      theme: null,
      lang: null,
      allow: '',
    }
    if (['scene', 'lesson', 'exercise', 'demo', 'href', 'src'].some((key) => attributeValues.has(key)))
      found.push({
        at,
        hash: buildEmbedIframeUrl('', options).slice(1),
        src: attributeValues.get('src') ?? null,
      })
    return ' '.repeat(tag.length)
  })
  for (const { 1: hash = '', index } of rest.matchAll(LINK_PATTERN))
    found.push({ at: index, hash: hash.replaceAll('&amp;', '&'), src: null })
  return found
    .sort((a, b) => a.at - b.at)
    .map(({ at, ...link }) => ({ line: text.slice(0, at).split('\n').length, ...link }))
}

/**
 * Reads the story file `src`, searching the document's folder and its ancestors, and their `assets`, `static` and
 * `public` folders.
 */
function readStoryFile(documentPath: string, src: string): Result<string> {
  for (let folder = dirname(resolve(documentPath)); ; folder = dirname(folder)) {
    const file = ['', 'assets', 'static', 'public']
      .map((below) => join(folder, below, src))
      .find((one) => existsSync(one))
    if (file !== undefined) return readTextFile(file)
    if (folder === dirname(folder)) return err(`there is no story ${src}`)
  }
}

function checkLink(hash: string): Pick<CheckedLink, 'ok' | 'shows' | 'expected'> {
  const { state, errors } = parseUrlHash(hash)
  const expected = state.expect === null ? null : describeLinkFingerprint(state.expect)
  const [error] = errors
  if (error !== undefined) return { ok: false, shows: formatUserError(error), expected }
  const source = loadRecordingArg(`#${hash}`)
  if (!source.ok) return { ok: false, shows: source.error, expected }
  const shown = linkFingerprintAt(source.value.recording, source.value.at ?? START_POS)
  return {
    ok: state.expect === null || isSameLinkFingerprint(state.expect, shown),
    shows: describeLinkFingerprint(shown),
    expected,
  }
}

function formatRow({ file, line, ok, shows, expected }: CheckedLink): string {
  const was = ok || expected === null ? '' : `; it was: ${expected}`
  return `${ok ? 'ok     ' : 'CHANGED'} ${file}:${line}  ${shows}${was}\n`
}
