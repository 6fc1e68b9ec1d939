import type { Rng } from '../../base/rng.ts'

export type QuestionGenerator = (rng: Rng, texts: QuizQuestionTexts) => GeneratedQuestion

export interface GeneratedQuestion {
  /** The lab script lines that lead up to the question; `after` holds those that reveal the answer. */
  readonly before: readonly string[]
  readonly after: readonly string[]
  /** The index of the correct choice. */
  readonly correctIndex: number
  readonly text: QuestionText
}

/** The wording of each quiz question in one language. */
export interface QuizQuestionTexts {
  readonly keyVersion: (p: { history: string; choices: readonly number[] }) => QuestionText
  readonly walFirstEntry: (p: { choices: readonly number[]; hex: string }) => QuestionText
  readonly voteGrant: (p: { candidate: string; voter: string; isYes: boolean }) => QuestionText
  readonly isCommitted: (p: { isYes: boolean }) => QuestionText
  readonly faultTolerance: (p: { choices: readonly number[] }) => QuestionText
}

/** The text of a quiz question, in Markdown. */
interface QuestionText {
  readonly given: string
  readonly question: string
  readonly choices: readonly (string | number)[]
  readonly explanation: string
}

/** Renders a quiz question as a story page with two steps: the question, and the answer as shown by the run. */
export function questionToStoryMarkdown({ before, after, correctIndex, text }: GeneratedQuestion): string {
  const { given, question, choices, explanation } = text
  const block = (lines: readonly string[]): string => ['```lab', ...lines, '```'].join('\n')
  const list = choices
    .map((choice, index) => `- [${index === correctIndex ? 'x' : ' '}] ${choice}`)
    .join('\n')
  return [`# ${question}`, block(before), given, `**${question}**`, list, block(after), explanation].join(
    '\n\n',
  )
}

/** Returns lab script lines that set up a cluster of the given size with n1 as leader. */
export function clusterWithLeaderScript(members: number, ...sets: readonly string[]): readonly string[] {
  return [`set members=${members}`, ...sets, 'campaign n1', 'wait until n1 leads and everybody is up']
}

export function repeatLine(n: number, line: string): readonly string[] {
  return Array.from({ length: n }, () => line)
}
