import type { Rng } from '../../../src/base/rng.ts'

/** The syntax of Markdown, lab script, JSON and URLs. A long run of one token is what makes a parser superlinear. */
const TOKENS = [
  ...Array.from(' \t\n*_~`[]()<>{}|#&=,;:.-+!$%@/\\"\'a1选'),
  ...['\n\n', '\r\n', '  \n', '> ', '\n> a\nb', '\n- a', '\n1. a', '\n- [x] a', '\n  ', '\n# ', '\n---\n'],
  ...['*a ', '_a ', '**a*', '~~a ', '[a](', '![', '[a]', '\n[a]: b', '<a ', '<!--', 'www.a', '|-', '\n|a'],
  ...['{leader}', '{a}', '$n1', ' not', ' and', ' with', ' nothing', ' n1', ' --a', '&a', '&set.a=1', '%25'],
  ...['\netcdctl put a b', '\nset members=3', '\n```lab\nheal\n```\n', '\n```lab new\n```\n\na\n'],
]
const BRACKETS = ['[ ]', '[ ](a)', '![ ](a)', '( )', '{ }', '{"a": }', '< >', '* *', '**_ _**', '" "', '` `']
const NUMBERS = ['0', '-1', '0.5', '1e999', '4294967296', '9007199254740993', '9'.repeat(400)]
const CONTROL_CHARACTERS = ['\0', '\x1b[2J', '\x7f', '\x85', '\u2028', '\u202e', '\ufeff', '\ud800']
const INHERITED_KEYS = Object.getOwnPropertyNames(Object.prototype)

interface MutationContext {
  readonly rng: Rng
  /** Valid texts of the same kind, to splice from. */
  readonly corpus: readonly string[]
  /** How many characters the text may grow by. */
  readonly room: number
}

const MUTATIONS: Readonly<Record<string, (text: string, context: MutationContext) => string>> = {
  delete: (text, { rng }) => replaceOne(text, rng.pick([/./gs, /\b\w+/g, /^.+\n?/gm]), rng, () => ''),
  truncate: (text, { rng }) => text.slice(0, rng.below(text.length + 1)),
  splice: (text, { rng, corpus }) => insert(text, rng, pickExcerpt(rng.pick(corpus), rng)),
  token: (text, { rng }) => insert(text, rng, rng.pick(TOKENS)),
  control: (text, { rng }) => insert(text, rng, rng.pick(CONTROL_CHARACTERS)),
  number: (text, { rng }) => replaceOne(text, /\d+/g, rng, () => rng.pick(NUMBERS)),
  key: (text, { rng }) => replaceOne(text, /\b[a-z]+/gi, rng, () => rng.pick(INHERITED_KEYS)),
  entity: (text, { rng }) => insert(text, rng, `&${rng.pick(INHERITED_KEYS)};`),
  run: (text, { rng, room }) => {
    const unit = rng.pick(TOKENS) + (rng.chance(1, 2) ? rng.pick(TOKENS) : '')
    return insert(text, rng, fill(unit, room))
  },
  // Many short runs get past the limits on one line or paragraph.
  runs: (text, { rng, room }) => {
    const run = fill(rng.pick(TOKENS) + rng.pick(TOKENS), 2 ** rng.between(5, 12))
    return insert(text, rng, fill(run + rng.pick(['\n', '\n\n']), room))
  },
  repeat: (text, { rng, room }) =>
    replaceOne(text, rng.pick([/[,&][^,&]+/g, / \S+/g, /\n.+/g]), rng, (part) => part + fill(part, room)),
  nest: (text, { rng, room }) => {
    const [open = '', close = ''] = rng.pick(BRACKETS).split(' ')
    const depth = Math.floor(room / (open.length + close.length))
    return replaceOne(text, /\w+/g, rng, (word) => open.repeat(depth) + word + close.repeat(depth))
  },
}

/**
 * Applies one to three random mutations to a text from `corpus`, and returns the result and their names. A mutation that
 * repeats something fills the text up to `maxLength` half of the time.
 */
export function mutateText(
  corpus: readonly string[],
  maxLength: number,
  rng: Rng,
): { readonly text: string; readonly mutations: readonly string[] } {
  const chosen = Array.from({ length: rng.between(1, 3) }, () => rng.pick(Object.entries(MUTATIONS)))
  let text = rng.pick(corpus)
  for (const [, mutate] of chosen) {
    const room = Math.max(0, maxLength - text.length) >> (rng.chance(1, 2) ? 0 : rng.between(1, 12))
    text = mutate(text, { rng, corpus, room })
  }
  return { text, mutations: chosen.map(([name]) => name) }
}

/** Replaces the first match of a global pattern after a random position, if there is one. */
function replaceOne(text: string, pattern: RegExp, rng: Rng, replace: (match: string) => string): string {
  pattern.lastIndex = rng.below(text.length + 1)
  const found = pattern.exec(text)
  if (found === null) return text
  const { 0: match, index } = found
  return text.slice(0, index) + replace(match) + text.slice(index + match.length)
}

function insert(text: string, rng: Rng, addition: string): string {
  const at = rng.below(text.length + 1)
  return text.slice(0, at) + addition + text.slice(at)
}

function pickExcerpt(text: string, rng: Rng): string {
  const from = rng.below(text.length + 1)
  return text.slice(from, from + rng.between(1, 200))
}

/** Repeats `unit` as often as it fits in `length` characters. */
function fill(unit: string, length: number): string {
  return unit.repeat(Math.floor(length / unit.length))
}
