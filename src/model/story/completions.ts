import { SETTING_KEYS } from '../recording/settings.ts'
import { LAB_VERBS } from '../script/lab-script.ts'
import { DOES } from './does.ts'
import { FIGURES } from './figures.ts'
import { whoOf } from './who.ts'
import { match, wordsOf } from './pattern.ts'
import { SENTENCES } from './sentences.ts'
import { SHOWN_WORDS } from './shown.ts'

/** What could stand at the end of a line, in the place of what stands there from `from` on. */
export interface Completions {
  readonly from: number
  readonly words: readonly string[]
}

const VERBS = ['etcdctl', 'wait until', 'check', 'goal', 'show', 'light', 'free', 'after', 'at', ...LAB_VERBS]
const SUBJECTS = ['somebody', 'everybody', 'nobody', 'the leader', 'n1']

/** For a line of a `lab` block, from the tables of the grammar. null where only a cluster can tell: members, and etcdctl's words. */
export function lineCompletions(line: string): Completions | null {
  const [, verb, rest = ''] = /^\s*(wait until|check|goal|set|free|show) +(.*)$/.exec(line) ?? []
  if (verb === undefined)
    return /^\s*[\w-]*$|^\s*wait \w*$/.test(line) ? among(line, line.trimStart(), VERBS) : null
  if (verb === 'show') return among(line, rest, SHOWN_WORDS)
  if (verb === 'free') return among(line, rest, SETTING_KEYS)
  if (verb === 'set')
    return among(
      line,
      rest,
      ['seed', ...SETTING_KEYS].map((key) => (key === 'etcd-defaults' ? key : `${key}=`)),
    )
  const begun = rest.replace(/^(.* (and|or) +)?(not +)?/, '')
  const who = begun.includes(' ') ? whoOf(wordsOf(begun) ?? []) : null
  if (who === null) {
    const compared = FIGURES.filter(({ zh }) => zh !== undefined)
    return among(line, begun, [...SUBJECTS, ...[...SENTENCES, ...compared].map(({ example }) => example)])
  }
  const typed = who.rest.join(' ') + (who.rest.length > 0 && line.endsWith(' ') ? ' ' : '')
  return among(
    line,
    typed,
    DOES.map((row) => said(who.isMany ? row.many : row.one, row)),
  )
}

/** For a sentence: what only the run knows, behind a brace that is open. */
export function proseCompletions(line: string): Completions {
  const [, begun] = /\{([^{}]*)$/.exec(line) ?? []
  return among(line, begun ?? '', begun === undefined ? [] : FIGURES.map(({ example }) => `${example}}`))
}

/** A pattern with the slots of its row's example. */
function said(pattern: string, { one, many, example }: (typeof DOES)[number]): string {
  const words = whoOf(wordsOf(example) ?? [])?.rest ?? []
  const slots = [...(match(one, words) ?? match(many, words) ?? [])]
  return pattern.replaceAll(/[A-Z]{2,}/g, (slot) =>
    slot === 'TEXT' ? `"${slots.shift()}"` : (slots.shift() ?? ''),
  )
}

function among(line: string, begun: string, all: readonly string[]): Completions {
  const words = [...new Set(all)].filter((one) => one.startsWith(begun) && one !== begun)
  return { from: line.length - begun.length, words }
}
