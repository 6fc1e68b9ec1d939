import { isClientName } from '../../model/input/client-name.ts'
import { isHostName, isValidMemberName } from '../../model/input/member-name.ts'
import { editDistance } from '../../base/text.ts'

/**
 * The values captured by the slots of a pattern such as `has WRITE on disk`. Uppercase words are slots; all others are
 * literal.
 */
export type PatternSlotValues = readonly string[]

/** Returns whether a word can be a member's name. In quotes, even a keyword can, such as a table's row `"leader"`. */
export function isMemberWord(word: string): boolean {
  return word.startsWith('"') ? isHostName(unquote(word)) : isValidMemberName(word)
}

/** Returns whether a word can only be meant as a name. `alice` could also be a misspelled keyword. */
export function isObviousName(word: string): boolean {
  return isMemberWord(word) && !/^[A-Za-z]{2,}$/.test(word)
}

/** The words that each slot accepts. */
const SLOTS: Readonly<Record<string, Pick<RegExp, 'test'>>> = {
  MEMBER: { test: (word) => isMemberWord(word) || word === 'the leader' },
  NODE: { test: (word) => isMemberWord(word) || isClientName(word) },
  WRITE: /^[^\s="<>]+=\S+$/,
  KEY: /^[^\s="<>]+$/,
  WORD: /^(?!(nothing|and|or)$)\S+$/,
  TEXT: /^"[^"]*"$/,
  MESSAGE: /^(Msg[A-Z]\w+|request|answer)$/,
  NUMBER: /^\d{1,9}$/,
}

/** Splits a condition into words, keeping quoted text together. Returns null if a quote is unclosed. */
export function splitConditionWords(text: string): readonly string[] | null {
  const words: string[] = []
  let rest = text.trim()
  while (rest !== '') {
    const [word = ''] = /^(?:"[^"]*"|[^\s"])+/.exec(rest) ?? []
    if (word === '') return null
    words.push(word)
    rest = rest.slice(word.length).trimStart()
  }
  // Treat "the leader" as one word, so that it fits any MEMBER slot.
  return words.reduce<string[]>((all, word) => {
    if (word === 'leader' && all.at(-1) === 'the') all[all.length - 1] = 'the leader'
    else all.push(word)
    return all
  }, [])
}

/** Matches words against a pattern and returns the slot values, or null if they do not match. */
export function matchConditionPattern(pattern: string, words: readonly string[]): PatternSlotValues | null {
  const parts = pattern.split(' ')
  if (parts.length !== words.length) return null
  const slots: string[] = []
  for (const [i, part] of parts.entries()) {
    const word = words[i] ?? ''
    const takes = SLOTS[part]
    if (takes === undefined) {
      if (part !== word) return null
    } else if (takes.test(word)) slots.push(unquote(word))
    else return null
  }
  return slots
}

/** Substitutes values into a pattern's slots, in order. */
export function fillConditionPattern(pattern: string, slots: PatternSlotValues): string {
  let next = 0
  return pattern.replaceAll(/[A-Z]{2,}/g, (part) => (part in SLOTS ? (slots[next++] ?? part) : part))
}

/**
 * Fills each slot with the first of `words` that fits it, or else with the example value. Used to suggest corrections.
 */
export function fillPatternForSuggestion(
  pattern: string,
  words: readonly string[],
  example: PatternSlotValues,
): string {
  const left = [...words]
  const parts = pattern.split(' ')
  const slots = parts.filter((part) => part in SLOTS)
  return fillConditionPattern(
    pattern,
    slots.map((slot, i) => {
      // A plain word is taken for a name only if the pattern has its name in the same place.
      const isInPlace = (word: string): boolean =>
        parts.length === words.length && parts[words.indexOf(word)] === slot
      const at = left.findIndex(
        (word) =>
          SLOTS[slot]?.test(word) === true &&
          (!isNameSlot(slot) || !isMemberWord(word) || isObviousName(word) || isInPlace(word)),
      )
      if (at >= 0) return left.splice(at, 1)[0] ?? ''
      const shown = example[i] ?? slot
      return slot === 'TEXT' ? `"${shown}"` : shown
    }),
  )
}

function isNameSlot(slot: string | undefined): boolean {
  return slot === 'MEMBER' || slot === 'NODE'
}

/** Returns the members and clients that a condition or a metric names. */
export function listNamesInSyntax(
  node: StoryConditionAst | ConditionOperandAst | ConditionPatternMatch,
): readonly string[] {
  if ('pattern' in node) {
    const slots = node.pattern.split(' ').filter((part) => part in SLOTS)
    return node.slots.filter((value, i) => isNameSlot(slots[i]) && value !== 'the leader')
  }
  switch (node.kind) {
    case 'and':
    case 'or':
      return node.parts.flatMap(listNamesInSyntax)
    case 'not':
      return listNamesInSyntax(node.operand)
    case 'comparison':
      return [node.left, node.right].flatMap(listNamesInSyntax)
    case 'member':
      return [
        ...(node.subject.kind === 'names' ? node.subject.names : []),
        ...listNamesInSyntax(node.predicate),
      ]
    case 'how-many':
      return listNamesInSyntax(node.predicate)
    default:
      return []
  }
}

export function unquote(word: string): string {
  return /^".*"$/s.test(word) ? word.slice(1, -1) : word
}

/**
 * Fills a pattern with the typed words for similarity scoring, omitting the KEY and WORD slots, which accept almost
 * anything.
 */
export function fillPatternForScoring(pattern: string, words: readonly string[]): string {
  return fillPatternForSuggestion(
    pattern.replaceAll(/\b(KEY|WORD)\b/g, ''),
    words.filter((word) => !/^[a-z]{2,}$/.test(word)),
    [],
  )
}

/** Returns the similarity of typed words to a phrase from 0 to 1, by edit distance and ignoring stop words. */
export function phraseSimilarity(typed: readonly string[], phrase: string): number {
  const small = /^(is|are|a|an|the|has|have|of|to|in|on|be)$/
  const typedWords = typed.filter((word) => !small.test(word))
  const known = phrase.split(' ').filter((word) => !small.test(word))
  if (typedWords.length === 0) return 0
  const best = typedWords.map((word) =>
    Math.max(0, ...known.map((other) => 1 - editDistance(word, other) / Math.max(word.length, other.length))),
  )
  return best.reduce((sum, one) => sum + one, 0) / Math.max(typedWords.length, known.length)
}

/** Syntax tree of a story condition, as plain data, from which a language can build its translation. */
export type StoryConditionAst =
  | { readonly kind: 'and' | 'or'; readonly parts: readonly StoryConditionAst[] }
  | { readonly kind: 'not'; readonly operand: StoryConditionAst }
  | ({ readonly kind: 'cluster' } & ConditionPatternMatch)
  | {
      readonly kind: 'member'
      readonly subject: ConditionSubjectAst
      readonly predicate: ConditionPatternMatch
    }
  | {
      readonly kind: 'comparison'
      readonly left: ConditionOperandAst
      readonly operator: string
      readonly right: ConditionOperandAst
    }

export type ConditionSubjectAst =
  | { readonly kind: 'somebody' | 'nobody' | 'everybody' | 'leader' }
  | { readonly kind: 'count'; readonly count: string }
  | { readonly kind: 'names'; readonly names: readonly string[]; readonly isOnly: boolean }

export type ConditionOperandAst =
  | { readonly kind: 'literal'; readonly text: string }
  | ({ readonly kind: 'metric' } & ConditionPatternMatch)
  | { readonly kind: 'seconds-since'; readonly line: string }
  | { readonly kind: 'how-many'; readonly predicate: ConditionPatternMatch }

/** A pattern such as `follows MEMBER` and the values of its slots. Predicates use their singular pattern. */
export interface ConditionPatternMatch {
  readonly pattern: string
  readonly slots: PatternSlotValues
}
