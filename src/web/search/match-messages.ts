import { ETCD_MESSAGES, type EtcdMessageId } from './etcd-messages.ts'

/** A message that was recognized in a text. It holds nothing of the text itself. */
export interface MessageMatch {
  readonly id: EtcdMessageId
  /** The first of the message's phrases to occur. */
  readonly phrase: string
  /** The number of lines that contain the message. */
  readonly count: number
}

/** Matches the `…` of a phrase. It is the only repetition in any pattern, and its bound keeps matching linear. */
const VALUE = String.raw`[\w.µ]{1,32}`
/** The share of a phrase that a partial query must cover. */
const MIN_COVERAGE = 0.55

const MESSAGE_IDS = Object.keys(ETCD_MESSAGES) as readonly EtcdMessageId[]
const PHRASES = MESSAGE_IDS.flatMap((id) =>
  ETCD_MESSAGES[id].phrases.map((phrase) => ({ id, phrase, pattern: new RegExp(toPattern(phrase), 'i') })),
).sort((a, b) => b.phrase.length - a.phrase.length)
const ANY_PHRASE = new RegExp(PHRASES.map(({ pattern }) => pattern.source).join('|'), 'gi')

function toPattern(phrase: string): string {
  return phrase.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`).replaceAll('…', VALUE)
}

/**
 * Counts the known messages in lines of text, and returns them in the order of `ETCD_MESSAGES`. Lines are not parsed,
 * so any log format works, and one line can have several messages. Takes time linear in the length of the text.
 */
export function matchMessages(lines: Iterable<string>): readonly MessageMatch[] {
  const matches = new Map<EtcdMessageId, MessageMatch>()
  for (const line of lines) {
    const counted = new Set<EtcdMessageId>()
    for (const text of new Set(line.match(ANY_PHRASE))) {
      const found = PHRASES.find(({ pattern }) => pattern.test(text))
      if (found === undefined || counted.has(found.id)) continue
      const { id, phrase, count } = matches.get(found.id) ?? { ...found, count: 0 }
      matches.set(id, { id, phrase, count: count + 1 })
      counted.add(id)
    }
  }
  return MESSAGE_IDS.flatMap((id) => matches.get(id) ?? [])
}

/** Finds messages from a part such as `lease not found`, which must have two words and cover most of a phrase. */
export function matchPartialMessage(text: string): readonly MessageMatch[] {
  const typed = text.toLowerCase().replaceAll(/\s+/g, ' ')
  if (!typed.includes(' ')) return []
  const isCovered = (phrase: string): boolean =>
    phrase.toLowerCase().includes(typed) &&
    typed.length >= phrase.replace('etcdserver: ', '').length * MIN_COVERAGE
  return MESSAGE_IDS.flatMap((id) => {
    const phrase = ETCD_MESSAGES[id].phrases.find(isCovered)
    return phrase === undefined ? [] : { id, phrase, count: 1 }
  })
}

/** Returns a text without the phrases of known messages. */
export function stripMessages(text: string): string {
  return text.replaceAll(ANY_PHRASE, '')
}
