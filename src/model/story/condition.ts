import { DOES, type Does } from './does.ts'
import { count, seconds, type RunFact } from './fact.ts'
import { FIGURES } from './figures.ts'
import type { Lit } from './lit.ts'
import type { MemberNow } from './moment.ts'
import type { StoryNow } from './now.ts'
import { fill, fillFrom, likelyWords, likeness, match, wordsOf, type Slots } from './pattern.ts'
import { SENTENCES } from './sentences.ts'
import { whoOf, type Who } from './who.ts'

/** Something that is true or false of a run at a moment, as `wait until`, `check` and `goal` have it. */
export interface Condition {
  /** As it was typed. */
  readonly text: string
  readonly zh: string
  readonly test: (now: StoryNow) => boolean
  /** Where it is false: what is true instead, `n1 leads`. */
  readonly instead: (now: StoryNow) => string
  /** As a minute that has gone by is told: `nobody led`. null where the words have no such form. */
  readonly past: string | null
  /** What `and` has joined in it; absent where it is one thing. */
  readonly parts?: readonly Condition[]
  /** Whom and what it speaks of. */
  readonly lit: (now: StoryNow) => readonly Lit[]
}

/** Thrown for words that make no condition, with what to write instead. */
export class UnknownWords extends Error {}

const MOST_LETTERS = 500

/** `healthy` and `leader` as lab script has them; every other condition is written out. */
export function parseCondition(text: string): Condition {
  if (text.length > MOST_LETTERS)
    throw new UnknownWords(`a condition has ${MOST_LETTERS} letters at most: make two of it`)
  const words = wordsOf(text)
  if (words === null) throw new UnknownWords('a " is not closed')
  if (words.length === 0) throw new UnknownWords('a condition is missing, like this one: n2 leads')
  return anyOf(split(words, 'or').map((part) => allOf(split(part, 'and').map(parseOne))))
}

function split(words: readonly string[], by: string): readonly (readonly string[])[] {
  const parts: string[][] = [[]]
  for (const word of words) {
    if (word === by) parts.push([])
    else parts.at(-1)?.push(word)
  }
  return parts
}

function allOf(parts: readonly Condition[]): Condition {
  const [only] = parts
  if (parts.length === 1 && only !== undefined) return only
  return {
    text: parts.map(({ text }) => text).join(' and '),
    zh: parts.map(({ zh }) => zh).join('，并且'),
    parts,
    test: (now) => parts.every((part) => part.test(now)),
    instead: (now) => parts.find((part) => !part.test(now))?.instead(now) ?? '',
    past: null,
    lit: (now) => parts.flatMap((part) => part.lit(now)),
  }
}

function anyOf(parts: readonly Condition[]): Condition {
  const [only] = parts
  if (parts.length === 1 && only !== undefined) return only
  return {
    text: parts.map(({ text }) => text).join(' or '),
    zh: parts.map(({ zh }) => zh).join('，或者'),
    test: (now) => parts.some((part) => part.test(now)),
    instead: (now) => parts.map((part) => part.instead(now)).join(', and '),
    past: null,
    lit: (now) => parts.filter((part) => part.test(now)).flatMap((part) => part.lit(now)),
  }
}

function parseOne(words: readonly string[]): Condition {
  const text = words.join(' ')
  if (words.length === 0) throw new UnknownWords('a condition is missing beside "and" or "or"')
  if (words[0] === 'not') {
    const { zh, test, lit } = parseOne(words.slice(1))
    const said = words.slice(1).join(' ')
    return { text, zh: `并非${apart(zh)}`, test: (now) => !test(now), instead: () => said, past: null, lit }
  }
  return sentence(words) ?? comparison(words) ?? ofMembers(words) ?? unknown(words)
}

function sentence(words: readonly string[]): Condition | null {
  for (const row of SENTENCES) {
    const slots = match(row.words, words)
    if (slots === null) continue
    return {
      text: words.join(' '),
      zh: apart(fill(row.zh, slots)),
      test: (now) => row.test(now, slots),
      instead: (now) => row.instead?.(now, slots) ?? 'nothing of the kind happened',
      past: null,
      lit: (now) => row.lit?.(now, slots) ?? [],
    }
  }
  return null
}

const OPERATORS: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '=': (a, b) => a === b,
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '<=': (a, b) => a <= b,
  '>=': (a, b) => a >= b,
}

function comparison(words: readonly string[]): Condition | null {
  const at = words.findIndex((word) => Object.hasOwn(OPERATORS, word))
  if (at < 0) return null
  const [left, right] = [words.slice(0, at), words.slice(at + 1)].map(numberOf)
  const compare = OPERATORS[words[at] ?? '']
  if (left === undefined || right === undefined || compare === undefined) return null
  return {
    text: words.join(' '),
    zh: apart(`${left.zh} ${words[at]} ${right.zh}`),
    test: (now) => {
      const [a, b] = [left.read(now), right.read(now)]
      return a !== null && b !== null && compare(a, b)
    },
    instead: (now) =>
      [left, right]
        .filter(({ isFigure }) => isFigure)
        .map(({ text, read }) => `${text} is ${read(now) ?? 'not known'}`)
        .join(', and '),
    past: null,
    lit: () => [],
  }
}

interface Read {
  readonly text: string
  readonly zh: string
  readonly isFigure: boolean
  readonly read: (now: StoryNow) => number | null
}

function numberOf(words: readonly string[]): Read {
  const text = words.join(' ')
  if (/^\d+(\.\d+)?$/.test(text)) return { text, zh: text, isFigure: false, read: () => Number(text) }
  const figure = parseFigure(words)
  return { text, zh: figure.zh ?? text, isFigure: true, read: (now) => asNumber(figure.read(now)) }
}

function asNumber(fact: RunFact | null): number | null {
  switch (fact?.kind) {
    case 'term':
      return fact.term
    case 'count':
      return fact.count
    case 'entry':
      return fact.index
    case 'number':
      return Number(fact.text)
    default:
      return null
  }
}

/** `term of n3`, read at any moment. */
export interface ReadFigure {
  readonly zh: string | null
  readonly read: (now: StoryNow) => RunFact | null
}

/** Refuses by `UnknownWords`, as a condition does. */
export function parseFigure(words: readonly string[]): ReadFigure {
  const text = words.join(' ')
  const [, line] = /^seconds since (.+)$/.exec(text) ?? []
  if (line !== undefined)
    return {
      zh: `从 ${line} 起的秒数`,
      read: ({ m, began }) => {
        const at = began(line)
        return at === null ? null : seconds(m.at - at)
      },
    }
  if (/^(who|how many) /.test(text)) return ofThose(words)
  for (const row of FIGURES) {
    const slots = match(row.words, words)
    if (slots !== null)
      return {
        zh: row.zh === undefined ? null : apart(fill(row.zh, slots)),
        read: (now) => row.read(now, slots),
      }
  }
  const near = nearest(
    words,
    FIGURES.map((row) => ({ words: row.words, example: row.example })),
  )
  throw new UnknownWords(`there is no {${text}}.${near === null ? '' : ` Do you mean {${near}}?`}`)
}

/** `who leads`, `how many have color=red on disk`. */
function ofThose(words: readonly string[]): ReadFigure {
  const isCount = words[0] === 'how'
  const asked = words.slice(isCount ? 2 : 1)
  const does = parseDoes(asked)
  // With the same suggestion as a condition.
  if (does === null) return unknown(['somebody', ...asked])
  const names = (now: StoryNow): readonly string[] => thoseWho(now, does).map(({ name }) => name)
  return {
    zh: isCount ? apart(`${fill(does.row.zh, does.slots).replace(/^的/, '')}的成员数`) : null,
    read: (now) => (isCount ? count(names(now).length) : { kind: 'members', members: names(now) }),
  }
}

function ofMembers(words: readonly string[]): Condition | null {
  const who = whoOf(words)
  const does = who === null ? null : parseDoes(who.rest)
  if (who === null || does === null) return null
  const { row, slots } = does
  const test = row.test(slots)
  return {
    text: words.join(' '),
    zh: apart(`${who.zh}${fill(row.zh, slots)}`),
    test: (now) => who.holds(now, (member) => test(now, member)),
    instead: (now) => whoDoes(now, does),
    past: who.isSomebody && row.past !== undefined ? `nobody ${fill(row.past, slots)}` : null,
    lit: (now) =>
      now.m.members
        .filter((member) => who.names(now, member) && test(now, member))
        .flatMap((member) => [
          { kind: 'member', member: member.name },
          ...(row.lit?.(slots, now, member) ?? []),
        ]),
  }
}

export interface ParsedDoes {
  readonly row: Does
  readonly slots: Slots
}

/** What stands behind a member: `has color=red on disk`. null for other words. */
export function parseDoes(words: readonly string[]): ParsedDoes | null {
  for (const row of DOES) {
    const slots = match(row.one, words) ?? match(row.many, words)
    if (slots !== null) return { row, slots }
  }
  return null
}

/** Names of those who do that. */
export function thoseWho(now: StoryNow, { row, slots }: ParsedDoes): readonly MemberNow[] {
  const test = row.test(slots)
  return now.m.members.filter((member) => test(now, member))
}

/** `n1 leads`, `nobody has color=red on disk`. */
function whoDoes(now: StoryNow, does: ParsedDoes): string {
  const names = thoseWho(now, does).map(({ name }) => name)
  const { one, many } = does.row
  if (names.length === 0) return `nobody ${typedAgain(one, does.slots)}`
  return `${names.join(' ')} ${typedAgain(names.length === 1 ? one : many, does.slots)}`
}

function typedAgain(pattern: string, slots: Slots): string {
  return fill(pattern.replaceAll('TEXT', '"TEXT"'), slots)
}

function unknown(words: readonly string[]): never {
  const who: Who | null = whoOf(words)
  const text = words.join(' ')
  const subject = who === null ? '' : words.slice(0, words.length - who.rest.length).join(' ')
  const isMany = who?.isMany === true
  const rows =
    who === null
      ? SENTENCES.map((row) => ({ words: row.words, example: row.example }))
      : DOES.map(({ one, many, example }) => ({ words: isMany ? many : one, example }))
  const near = nearest(who?.rest ?? words, rows)
  const meant = near === null ? '' : ` Do you mean "${subject === '' ? '' : `${subject} `}${near}"?`
  throw new UnknownWords(
    `no condition reads "${text}".${meant === '' ? ' Conditions are like these: n2 leads · 3 have color=red on disk · "put color red" is answered' : meant}`,
  )
}

/** So much alike are words that were mistyped. */
const ALIKE = 0.4

function nearest(
  words: readonly string[],
  rows: readonly { readonly words: string; readonly example: string }[],
): string | null {
  const found = rows
    .map((row) => ({ row, alike: likeness(words, likelyWords(row.words, words)) }))
    .reduce((a, b) => (b.alike > a.alike ? b : a))
  if (found.alike < ALIKE) return null
  const { row } = found
  const shown = wordsOf(row.example) ?? []
  const example = shown.flatMap((_, i) => match(row.words, shown.slice(i)) ?? [])
  return fillFrom(row.words, words, example)
}

/** Chinese stands a space apart from Latin letters and figures. */
function apart(text: string): string {
  return text
    .replaceAll(/(?<=[\u4e00-\u9fff])(?=[A-Za-z0-9])/g, ' ')
    .replaceAll(/(?<=[A-Za-z0-9])(?=[\u4e00-\u9fff])/g, ' ')
}
