import type { Lang } from '../../../base/lang.ts'
import type { Rng } from '../../../base/rng.ts'

export type DrawQuestion = (rng: Rng) => DrawnQuestion

export interface DrawnQuestion {
  /** Lines of lab script up to the question, and from there to what answers it. */
  readonly before: readonly string[]
  readonly after: readonly string[]
  /** Place of the right choice. */
  readonly right: number
  readonly words: Readonly<Record<Lang, QuestionWords>>
}

/** Markdown. */
interface QuestionWords {
  readonly given: string
  readonly asked: string
  readonly choices: readonly (string | number)[]
  readonly told: string
}

/** Two stops: the question, and what the run answers. */
export function pageOf({ before, after, right, words }: DrawnQuestion, lang: Lang): string {
  const { given, asked, choices, told } = words[lang]
  const block = (lines: readonly string[]): string => ['```lab', ...lines, '```'].join('\n')
  const list = choices.map((choice, place) => `- [${place === right ? 'x' : ' '}] ${choice}`).join('\n')
  return [`# ${asked}`, block(before), given, `**${asked}**`, list, block(after), told].join('\n\n')
}

/** A cluster of so many members that n1 leads. */
export function ledCluster(members: number, ...sets: readonly string[]): readonly string[] {
  return [`set members=${members}`, ...sets, 'campaign n1', 'wait until n1 leads and everybody is up']
}

export function times(n: number, line: string): readonly string[] {
  return Array.from({ length: n }, () => line)
}
