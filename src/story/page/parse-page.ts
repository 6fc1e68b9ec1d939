import type { Token, Tokens } from 'marked'

import { splitLabCommands } from '../script/lab-commands.ts'
import { ok, err, type Result } from '../../base/result.ts'
import { getOwn } from '../../base/get-own.ts'
import { STORY_VERSION } from '../../migrations/story.ts'
import { lexMarkdown } from './lex-markdown.ts'
import { MAX_PAGE_LENGTH } from '../../model/story-limits.ts'
import {
  StoryError,
  LAB_BLOCK_MODIFIERS,
  proseToText,
  type StoryMarkdownBlock,
  type LabBlock,
  type LabBlockLine,
  type StoryListItem,
  type ParsedStoryPage,
  type StoryErrorInfo,
  type StoryProse,
  type ProseSpan,
} from './page.ts'
import { detectLang } from '../../base/lang.ts'

/** Matches a line that is nested too deeply in lists or quotes. Built-in pages nest two levels deep. */
const TOO_DEEP = /^[ \t>*+\-\d.)]{80}/
/** Matches the marker of a heading or of an answer. Markdown needs plain spaces there, and pasted text may have others. */
const MARKER = /^(?:#{1,6}|[-*+][^\S\n]\[[^\n]\])[^\S\n]/gm
const FRONT_MATTER_KEYS = ['next', 'recording', 'by', 'variant', 'still', 'order', 'icon', 'version'] as const
type FrontMatter = Readonly<Partial<Record<(typeof FRONT_MATTER_KEYS)[number], readonly string[]>>>

/** Parses a story's Markdown into blocks. It does not validate or play the script lines. */
export function parseStoryPage(text: string): Result<ParsedStoryPage, StoryErrorInfo> {
  try {
    return ok(pageOf(text))
  } catch (error) {
    if (error instanceof StoryError) return err(error.info)
    if (error instanceof RangeError) return err({ line: 1, text: 'this page is nested too deeply' })
    throw error
  }
}

function pageOf(source: string): ParsedStoryPage {
  if (source.length > MAX_PAGE_LENGTH)
    throw new StoryError(
      1,
      `a story has ${MAX_PAGE_LENGTH} characters at most, and this one has ${source.length}`,
    )
  const text = source.replaceAll(/\r\n?/g, '\n').replace(/^\uFEFF/, '')
  const { head, lines } = parseFrontMatter(text)
  const deep = text.split('\n').findIndex((line) => TOO_DEEP.test(line) && /[ \t>]/.test(line.slice(0, 80)))
  if (deep >= 0)
    throw new StoryError(deep + 1, 'this is nested too deeply in lists or quotes: indent it less')
  const body = text.split('\n').slice(lines).join('\n')
  const [title, ...blocks] = blocksOf(
    lexMarkdown(body.replaceAll(MARKER, (marker) => marker.replaceAll(/[^\S\t]/g, ' '))),
    lines + 1,
  )
  if (title?.kind !== 'heading' || title.depth !== 1 || title.prose.length === 0)
    throw new StoryError(title?.line ?? 1, 'a story begins with its title: # The leader dies')
  return {
    title: proseToText(title.prose),
    lang: detectLang(proseToText(title.prose)),
    next: head.next ?? [],
    recording: head.recording?.[0] ?? null,
    version: head.version === undefined ? null : Number(head.version[0]),
    still: head.still?.[0] === undefined ? null : Number(head.still[0]),
    blocks,
  }
}

/**
 * Parses a page's optional front matter between `---` lines, and counts the lines it spans. Throws `StoryError`.
 */
export function parseFrontMatter(text: string): { readonly head: FrontMatter; readonly lines: number } {
  const lines = text.split('\n')
  if (lines[0]?.trimEnd() !== '---') return { head: {}, lines: 0 }
  const end = lines.findIndex((line, i) => i > 0 && line.trimEnd() === '---')
  if (end < 0) throw new StoryError(1, 'the front matter is not closed: a second --- is missing')
  verifyVersion(lines.slice(0, end))
  const head: Record<string, readonly string[]> = {}
  for (const [i, line] of lines.slice(1, end).entries()) {
    if (line.trim() === '') continue
    const [, key = '', value = ''] = /^(\w+):\s*(\S.*)?$/.exec(line) ?? []
    if (!FRONT_MATTER_KEYS.some((known) => known === key))
      throw new StoryError(
        i + 2,
        `the front matter accepts ${FRONT_MATTER_KEYS.join(', ')}, like this: next: [two-leaders, split-vote]`,
      )
    head[key] = value
      .replaceAll(/^\[|\]\s*$/g, '')
      .split(',')
      .map((one) => one.trim())
      .filter((one) => one !== '')
  }
  return { head, lines: end + 1 }
}

/** Throws `StoryError` for an unknown version. A later version may have other keys, so this comes before their errors. */
function verifyVersion(lines: readonly string[]): void {
  for (const [i, line] of lines.entries()) {
    if (!line.startsWith('version:')) continue
    const version = line.slice('version:'.length).trim()
    if (!/^[1-9]\d{0,5}$/.test(version))
      throw new StoryError(
        i + 1,
        `"version" is the story format's number, like this: version: ${STORY_VERSION}`,
      )
    if (Number(version) > STORY_VERSION)
      throw new StoryError(
        i + 1,
        `this story has version ${version}, and this etcdscope reads versions 1 to ${STORY_VERSION}: open it in a newer release`,
      )
  }
}

/** Converts Markdown tokens to blocks. `first` is the line number of the first token. */
function blocksOf(tokens: readonly Token[], first: number): readonly StoryMarkdownBlock[] {
  const blocks: StoryMarkdownBlock[] = []
  let line = first
  for (const token of tokens) {
    const block = blockOf(token, line)
    if (block !== null) blocks.push(block)
    line += newlinesIn(token.raw)
  }
  return blocks
}

function blockOf(token: Token, line: number): StoryMarkdownBlock | null {
  switch (token.type) {
    case 'heading':
      return {
        kind: 'heading',
        line,
        depth: (token as Tokens.Heading).depth,
        prose: parseProse(token.tokens ?? []),
      }
    case 'paragraph':
    case 'text':
      return { kind: 'paragraph', line, prose: parseProse(token.tokens ?? [token]) }
    case 'html':
      if (/^<!--/.test(token.raw)) return null
      return { kind: 'code', line, text: token.raw.trim() }
    case 'code':
      return codeOf(token as Tokens.Code, line)
    case 'list': {
      const { ordered, items } = token as Tokens.List
      return { kind: 'list', line, ordered, items: itemsOf(items, line) }
    }
    case 'blockquote':
      return { kind: 'quote', line, blocks: blocksOf(token.tokens ?? [], line) }
    case 'table': {
      const { header, rows } = token as Tokens.Table
      return {
        kind: 'table',
        line,
        rows: [header, ...rows].map((row) => row.map((cell) => parseProse(cell.tokens))),
      }
    }
    default:
      return null
  }
}

function itemsOf(items: readonly Tokens.ListItem[], first: number): readonly StoryListItem[] {
  let line = first
  const read = items.map((item) => {
    const itemLine = line
    line += newlinesIn(item.raw)
    const [firstBlock, ...blocks] = blocksOf(item.tokens, itemLine)
    const prose = firstBlock?.kind === 'paragraph' ? firstBlock.prose : []
    const rest =
      firstBlock === undefined || firstBlock.kind === 'paragraph' ? blocks : [firstBlock, ...blocks]
    return { line: itemLine, isCorrect: item.task ? item.checked === true : null, prose, blocks: rest }
  })
  const [answer] = read
  if (
    answer !== undefined &&
    read.some(({ isCorrect }) => (isCorrect === null) !== (answer.isCorrect === null))
  )
    throw new StoryError(first, 'either every answer of a list has a box, or none: - [ ] or - [x]')
  return read
}

function codeOf({ raw, lang = '', text }: Tokens.Code, line: number): StoryMarkdownBlock {
  const [, fence] = /^ *(`{3,}|~{3,})/.exec(raw) ?? []
  const [name = '', ...marks] = lang.trim().split(/\s+/)
  if (fence === undefined) return { kind: 'code', line, text }
  const lines = raw.trimEnd().split('\n')
  const isClosed = lines.length > 1 && lines.at(-1)?.trim().startsWith(fence) === true
  const swallowed = name === 'lab' && lines.slice(1, -1).some((one) => one.trim().startsWith(fence))
  if (!isClosed || swallowed)
    throw new StoryError(line, `this block is not closed: a line with ${fence} is missing`)
  const indentation = new RegExp(`^ {0,${raw.indexOf(fence)}}`)
  return name === 'lab'
    ? labOf(
        lines.slice(1, -1).map((one) => one.replace(indentation, '')),
        marks.join(' '),
        line,
      )
    : { kind: 'code', line, text, language: name }
}

/** Matches the lines that can continue as in a shell. In others, such as a `button`, an apostrophe is part of the prose. */
const SHELL_COMMAND =
  /^(?:(?:at|after)\s+\S+\s+)?(?:ETCD|(?:(?:\S*\/)?etcd(?:ctl|utl)?|sudo|as|echo|printf|cat|start|restart|set(?!\s+logs=[^"']))\s)/

function labOf(lines: readonly string[], named: string, line: number): LabBlock {
  const commands = splitLabCommands(lines.join('\n'), (first) => SHELL_COMMAND.test(first))
  const script = commands.map(({ text: written, lineNumber }): LabBlockLine => {
    const [first = ''] = written.split('\n', 1)
    const continuation = written.slice(first.trimEnd().length)
    return { text: first.trim(), line: line + lineNumber, ...(written !== first && { continuation }) }
  })
  const block = { kind: 'lab', line, lines: script.filter(({ text }) => text !== '') } as const
  if (named.startsWith('if ')) return { ...block, modifier: null, onlyFor: named.split(' ').slice(1) }
  const modifier = LAB_BLOCK_MODIFIERS.find((one) => one === named) ?? null
  if (modifier === null && named !== '')
    throw new StoryError(
      line,
      `"lab" may be followed by ${LAB_BLOCK_MODIFIERS.join(', ')} or "if" and values, not by "${named}"`,
    )
  return { ...block, modifier }
}

function newlinesIn(text: string): number {
  return text.split('\n').length - 1
}

type SpanStyle = Pick<ProseSpan, 'strong' | 'href'>

/** Converts a paragraph's inline tokens to spans. Raw HTML and images become text, so a story never loads anything. */
function parseProse(tokens: readonly Token[]): StoryProse {
  return mergeSpans(spansOf(tokens, { strong: false, href: null }))
    .flatMap(splitPlaceholders)
    .flatMap(addMissingUnit)
}

function spansOf(tokens: readonly Token[], style: SpanStyle): readonly ProseSpan[] {
  return tokens.flatMap((token): readonly ProseSpan[] => {
    switch (token.type) {
      case 'checkbox':
        return []
      case 'strong':
        return spansOf(token.tokens ?? [], { ...style, strong: true })
      case 'link':
        return spansOf(token.tokens ?? [], { ...style, href: String(token['href']) })
      case 'codespan':
        return [{ kind: 'code', text: decodeEntities(String(token['text'])), ...style }]
      case 'escape':
        return [{ kind: 'text', text: String(token['text']), ...style }]
      case 'br':
        return [{ kind: 'text', text: ' ', ...style }]
      case 'html':
        return token.raw.startsWith('<!--') ? [] : [{ kind: 'text', text: token.raw, ...style }]
      case 'text':
      case 'em':
      case 'del':
        if (token.tokens !== undefined) return spansOf(token.tokens, style)
        return [{ kind: 'text', text: oneLine(decodeEntities(String(token['text']))), ...style }]
      default:
        return [{ kind: 'text', text: oneLine(token.raw), ...style }]
    }
  })
}

/** Joins wrapped lines with a space, except between Chinese characters. */
function oneLine(text: string): string {
  return text
    .replaceAll(/\s+/g, (space) => (space.includes('\n') ? '\n' : space))
    .replaceAll(/(?<=[\u3000-\u9fff\uff00-\uffef])\n(?=[\u3000-\u9fff])/g, '')
    .replaceAll('\n', ' ')
}

const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  nbsp: '\u00a0',
  '#39': "'",
}

function decodeEntities(text: string): string {
  return text.replaceAll(/&(#?\w+);/g, (whole, name: string) => getOwn(ENTITIES, name) ?? whole)
}

function mergeSpans(spans: readonly ProseSpan[]): readonly ProseSpan[] {
  const out: ProseSpan[] = []
  for (const span of spans) {
    const last = out.at(-1)
    const joins =
      last?.kind === 'text' && span.kind === 'text' && last.strong === span.strong && last.href === span.href
    if (joins) out[out.length - 1] = { ...last, text: last.text + span.text }
    else out.push(span)
  }
  return out
}

/** Matches the placeholders whose value is a number of kilobytes. */
const SIZE_PLACEHOLDER = /^(size|free space) of /

/** Adds the unit after a size, unless its author has written it. */
function addMissingUnit(span: ProseSpan, i: number, spans: readonly ProseSpan[]): readonly ProseSpan[] {
  if (span.kind !== 'placeholder' || !SIZE_PLACEHOLDER.test(span.text)) return [span]
  const hasUnit = /^[\s-]?(ki?B|kilobyte|\u5343\u5b57\u8282)/i.test(spans[i + 1]?.text ?? '')
  return hasUnit ? [span] : [span, { ...span, kind: 'text', text: ' kB' }]
}

function splitPlaceholders(span: ProseSpan): readonly ProseSpan[] {
  if (span.kind !== 'text') return [span]
  return span.text
    .split(/(\{[^{}]*\})/)
    .filter((text) => text !== '')
    .map((text) =>
      text.startsWith('{') && text.endsWith('}')
        ? { ...span, kind: 'placeholder', text: text.slice(1, -1).trim() }
        : { ...span, text },
    )
}
