import type { Lang } from '../../base/lang.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import { comparePos, type Pos } from '../position.ts'
import { defaultConfig } from '../recording/config.ts'
import type { RecordedInput, Recording } from '../recording/recording.ts'
import { settingLines } from '../recording/setting-lines.ts'
import { applyAssignment } from '../recording/settings.ts'
import type { TaskScript } from './own-task.ts'
import { recordedLine } from './recorded-line.ts'
import { authorLine, type TaskFigures } from './task-figures.ts'

/** Letters that somebody's own words may have. */
export const MOST = { title: 60, words: 200 } as const

export interface TaskWords {
  readonly lang: Lang
  readonly title: string
  /** What is to be brought about. */
  readonly assignment: string
  /** The author's own; may be empty. */
  readonly words: string
  /** false: the solution stays at home. */
  readonly travels: boolean
  readonly figures: TaskFigures | null
}

export interface Caption {
  readonly pos: Pos
  readonly text: string
}

/** The `set` lines that make the cluster of a run. Refuses one that no lines make. */
export function clusterLines({
  seed,
  config,
}: Pick<Recording, 'seed' | 'config'>): Result<readonly string[]> {
  // A page that is sent today has to mean the same when there is a newer etcd.
  let made = defaultConfig(3, config.release)
  const lines = [`set release=${config.release}`, ...settingLines(config, made)]
  for (const line of lines) {
    const next = /^set [^\s#'"]+$/.test(line) ? applyAssignment(made, line.slice('set '.length)) : null
    if (next?.ok === true) made = next.value
  }
  const other = Object.entries(config).find(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(made[key as keyof typeof made]),
  )
  return other === undefined
    ? ok([`set seed=${seed}`, ...lines])
    : refuse(`no page can say how this cluster began (${other[0]}): make a new cluster, and do it there`)
}

export function inputLines(inputs: readonly RecordedInput[]): readonly string[] {
  return inputs.map(({ pos, input }) => recordedLine(pos, input))
}

/** A task as a page. Whatever its words are, they stay words. */
export function taskPage(
  script: TaskScript,
  { lang, title, assignment, words, travels, figures }: TaskWords,
): string {
  const { beginning, goal, solution, alert, covered } = script
  const rings = alert === null || covered ? '' : `\`${alert}\`${lang === 'zh' ? ' 告警响了。' : ' rings. '}`
  const head = [
    ...(alert !== null && covered ? [`alert: ${alert}`] : []),
    ...(figures === null ? [] : [authorLine(figures)]),
  ]
  return pageOf([
    `${head.length > 0 ? `---\n${head.join('\n')}\n---\n` : ''}# ${asWords(title, MOST.title)}`,
    block('lab', [...beginning, ...(covered && alert === null ? ['show only clients'] : []), `goal ${goal}`]),
    rings + asWords(assignment, MOST.words),
    asWords(words, MOST.words),
    travels ? block('lab solution', solution) : '',
  ])
}

/** A run as a page that stops at each caption, and ends with the last. Captions of one moment are one stop. */
export function captionedPage(run: Recording, title: string, captions: readonly Caption[]): Result<string> {
  const cluster = clusterLines(run)
  if (!cluster.ok) return cluster
  const parts = [`# ${asWords(title, MOST.title)}`]
  let before: Pos | null = null
  let done = 0
  for (const { pos, text } of captions.toSorted((a, b) => comparePos(a.pos, b.pos))) {
    if (before === null || comparePos(before, pos) < 0) {
      const inputs = run.inputs.slice(done).filter((input) => comparePos(input.pos, pos) < 0)
      done += inputs.length
      const lines = [...(before === null ? cluster.value : []), ...inputLines(inputs), recordedLine(pos)]
      parts.push(block('lab', lines))
    }
    parts.push(asWords(text, MOST.words))
    before = pos
  }
  return ok(pageOf(parts))
}

function pageOf(parts: readonly string[]): string {
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`
}

function block(mark: string, lines: readonly string[]): string {
  return ['```' + mark, ...lines, '```'].join('\n')
}

/** One paragraph that is read as it was typed: no markup, no link, nothing that only the run knows. */
function asWords(text: string, most: number): string {
  return text
    .slice(0, most)
    .replaceAll(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
    .trim()
    .replaceAll(/[\\`*_[\]<>#&|~@]|^[-+=]|(?<=^\d+)[.)]|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    .replaceAll(/[{}]+/g, '`$&`')
}
