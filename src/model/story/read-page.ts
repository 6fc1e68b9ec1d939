import { Lexer, type Token, type Tokens } from 'marked'

import { ok, refuse, type Result } from '../../base/result.ts'
import {
  BrokenStory,
  MARKS,
  proseText,
  type Block,
  type LabBlock,
  type ListItem,
  type Page,
  type StoryFault,
} from './page.ts'
import { readProse } from './read-prose.ts'

/** Letters that a page may have: ours have ten thousand at most. */
const MOST_LETTERS = 200_000
/** Lists and quotes in each other: ours go two deep. */
const TOO_DEEP = /^[ \t>*+\-\d.)]{80}/
const HEAD_KEYS = ['search', 'next', 'alert', 'author'] as const
type Head = Readonly<Partial<Record<(typeof HEAD_KEYS)[number], readonly string[]>>>

/** Reads a Markdown page. Nothing is played: whether its lines make sense is another matter. */
export function readPage(text: string): Result<Page, StoryFault> {
  try {
    return ok(pageOf(text))
  } catch (error) {
    if (error instanceof BrokenStory) return refuse(error.fault)
    if (error instanceof RangeError)
      return refuse({ line: 1, text: 'too much stands inside each other in this page' })
    throw error
  }
}

function pageOf(source: string): Page {
  if (source.length > MOST_LETTERS)
    throw new BrokenStory(1, `a story has ${MOST_LETTERS} letters at most, and this one has ${source.length}`)
  const text = source.replaceAll(/\r\n?/g, '\n').replace(/^\uFEFF/, '')
  const { head, lines } = headOf(text)
  const deep = text.split('\n').findIndex((line) => TOO_DEEP.test(line) && /[ \t>]/.test(line.slice(0, 80)))
  if (deep >= 0) throw new BrokenStory(deep + 1, 'this stands too deep in lists or quotes: indent it less')
  const body = text.split('\n').slice(lines).join('\n')
  const [title, ...blocks] = blocksOf(new Lexer({ gfm: true }).lex(body), lines + 1)
  if (title?.kind !== 'heading' || title.depth !== 1 || title.prose.length === 0)
    throw new BrokenStory(title?.line ?? 1, 'a story begins with its title: # The leader dies')
  return {
    title: proseText(title.prose),
    lang: /\p{Script=Han}/u.test(proseText(title.prose)) ? 'zh' : 'en',
    search: head.search ?? [],
    next: head.next ?? [],
    alert: head.alert?.[0] ?? null,
    blocks,
  }
}

/** What stands between the two `---` that a page may begin with; `lines`: how many these are. Throws `BrokenStory`. */
export function headOf(text: string): { readonly head: Head; readonly lines: number } {
  const lines = text.split('\n')
  if (lines[0]?.trimEnd() !== '---') return { head: {}, lines: 0 }
  const end = lines.findIndex((line, i) => i > 0 && line.trimEnd() === '---')
  if (end < 0) throw new BrokenStory(1, 'the lines at the head have no end: a second --- is missing')
  const head: Record<string, readonly string[]> = {}
  for (const [i, line] of lines.slice(1, end).entries()) {
    if (line.trim() === '') continue
    const [, key = '', value = ''] = /^(\w+):\s*(.*)$/.exec(line) ?? []
    if (!HEAD_KEYS.some((known) => known === key))
      throw new BrokenStory(
        i + 2,
        `the head knows ${HEAD_KEYS.join(', ')}, like this: search: [lost leader, failover]`,
      )
    head[key] = value
      .replaceAll(/^\[|\]\s*$/g, '')
      .split(',')
      .map((one) => one.trim())
      .filter((one) => one !== '')
  }
  return { head, lines: end + 1 }
}

/** `first`: the number of the line on which the first token begins. */
function blocksOf(tokens: readonly Token[], first: number): readonly Block[] {
  const blocks: Block[] = []
  let line = first
  for (const token of tokens) {
    const block = blockOf(token, line)
    if (block !== null) blocks.push(block)
    line += newlinesIn(token.raw)
  }
  return blocks
}

function blockOf(token: Token, line: number): Block | null {
  switch (token.type) {
    case 'heading':
      return {
        kind: 'heading',
        line,
        depth: (token as Tokens.Heading).depth,
        prose: readProse(token.tokens ?? []),
      }
    case 'paragraph':
    case 'text':
      return { kind: 'say', line, prose: readProse(token.tokens ?? [token]) }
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
        rows: [header, ...rows].map((row) => row.map((cell) => readProse(cell.tokens))),
      }
    }
    default:
      return null
  }
}

function itemsOf(items: readonly Tokens.ListItem[], first: number): readonly ListItem[] {
  let line = first
  const read = items.map((item) => {
    const own = line
    line += newlinesIn(item.raw)
    const [said, ...blocks] = blocksOf(item.tokens, own)
    const prose = said?.kind === 'say' ? said.prose : []
    const rest = said === undefined || said.kind === 'say' ? blocks : [said, ...blocks]
    return { line: own, right: item.task ? item.checked === true : null, prose, blocks: rest }
  })
  const [answer] = read
  if (answer !== undefined && read.some(({ right }) => (right === null) !== (answer.right === null)))
    throw new BrokenStory(first, 'either every answer of a list has a box, or none: - [ ] or - [x]')
  return read
}

function codeOf({ raw, lang = '', text }: Tokens.Code, line: number): Block {
  const [, fence] = /^ *(`{3,}|~{3,})/.exec(raw) ?? []
  const [name, ...marks] = lang.trim().split(/\s+/)
  if (fence === undefined) return { kind: 'code', line, text }
  const lines = raw.trimEnd().split('\n')
  const isClosed = lines.length > 1 && lines.at(-1)?.trim().startsWith(fence) === true
  const swallowed = name === 'lab' && lines.slice(1, -1).some((one) => one.trim().startsWith(fence))
  if (!isClosed || swallowed)
    throw new BrokenStory(line, `this block has no end: a line with ${fence} is missing`)
  return name === 'lab' ? labOf(lines.slice(1, -1), marks.join(' '), line) : { kind: 'code', line, text }
}

function labOf(lines: readonly string[], named: string, line: number): LabBlock {
  const mark = MARKS.find((one) => one === named) ?? null
  if (mark === null && named !== '')
    throw new BrokenStory(
      line,
      `"lab" may be followed by ${MARKS.slice(0, -1).join(', ')} or ${MARKS.at(-1)}, not by "${named}"`,
    )
  const script = lines.map((text, i) => ({ text: text.trim(), line: line + 1 + i }))
  return { kind: 'lab', line, mark, lines: script.filter(({ text }) => text !== '') }
}

function newlinesIn(text: string): number {
  return text.split('\n').length - 1
}
