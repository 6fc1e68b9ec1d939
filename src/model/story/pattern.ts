/**
 * How a table of words is written and read: `has WRITE on disk`. A word in capitals is a slot; all others stand as they are.
 */
export type Slots = readonly string[]

const MEMBER = /^(n\d{1,2}|the leader)$/

/** What a slot takes. */
const SLOTS: Readonly<Record<string, RegExp>> = {
  MEMBER,
  NODE: /^[nc]\d{1,2}$/,
  WRITE: /^[^\s="<>]+=\S+$/,
  KEY: /^[^\s="<>]+$/,
  WORD: /^(?!(nothing|and|or)$)\S+$/,
  TEXT: /^"[^"]*"$/,
  RELEASE: /^3\.\d+(\.\d+)?$/,
  MESSAGE: /^(Msg[A-Z]\w+|request|answer)$/,
}

/** Words of a condition: what stands in quotes is one. null: a quote is not closed. */
export function wordsOf(text: string): readonly string[] | null {
  const words: string[] = []
  let rest = text.trim()
  while (rest !== '') {
    const [word = ''] = /^(?:"[^"]*"|[^\s"])+/.exec(rest) ?? []
    if (word === '') return null
    words.push(word)
    rest = rest.slice(word.length).trimStart()
  }
  // Who leads is one word, so that it fits wherever a member does.
  return words.reduce<string[]>((all, word) => {
    if (word === 'leader' && all.at(-1) === 'the') all[all.length - 1] = 'the leader'
    else all.push(word)
    return all
  }, [])
}

/** What the slots of a pattern hold; null where the words are others. */
export function match(pattern: string, words: readonly string[]): Slots | null {
  const parts = pattern.split(' ')
  if (parts.length !== words.length) return null
  const slots: string[] = []
  for (const [i, part] of parts.entries()) {
    const word = words[i] ?? ''
    const takes = SLOTS[part]
    if (takes === undefined) {
      if (part !== word) return null
    } else if (takes.test(word)) slots.push(unquoted(word))
    else return null
  }
  return slots
}

/** The pattern with its slots filled again, in their order. */
export function fill(pattern: string, slots: Slots): string {
  let next = 0
  return pattern.replaceAll(/[A-Z]{2,}/g, (part) => (part in SLOTS ? (slots[next++] ?? part) : part))
}

/** As `fill`, with the first of these words that fits each slot: what somebody may have meant. */
export function fillFrom(pattern: string, words: readonly string[], example: Slots): string {
  const left = [...words]
  const slots = pattern.split(' ').filter((part) => part in SLOTS)
  return fill(
    pattern,
    slots.map((slot, i) => {
      const at = left.findIndex((word) => SLOTS[slot]?.test(word))
      if (at >= 0) return left.splice(at, 1)[0] ?? ''
      const shown = example[i] ?? slot
      return slot === 'TEXT' ? `"${shown}"` : shown
    }),
  )
}

export function unquoted(word: string): string {
  return /^".*"$/s.test(word) ? word.slice(1, -1) : word
}

/** The pattern's own words, with those typed ones that only fit where they stand. */
export function likelyWords(pattern: string, words: readonly string[]): string {
  return fillFrom(pattern.replaceAll(/\b(KEY|WORD)\b/g, ''), words, [])
}

/** 0 to 1: how much of what was typed is in a phrase, letter by letter; small words do not count. */
export function likeness(typed: readonly string[], phrase: string): number {
  const small = /^(is|are|a|an|the|has|have|of|to|in|on|be)$/
  const asked = typed.filter((word) => !small.test(word))
  const known = phrase.split(' ').filter((word) => !small.test(word))
  if (asked.length === 0) return 0
  const best = asked.map((word) =>
    Math.max(0, ...known.map((other) => 1 - edits(word, other) / Math.max(word.length, other.length))),
  )
  return best.reduce((sum, one) => sum + one, 0) / Math.max(asked.length, known.length)
}

/** Levenshtein's distance. */
function edits(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(
          (row[j] ?? 0) + 1,
          (next[j - 1] ?? 0) + 1,
          (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1),
        ),
      )
    row = next
  }
  return row.at(-1) ?? 0
}
