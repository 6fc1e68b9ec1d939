import type { SimMicros } from '../position.ts'
import { silentFor, type Way } from './own-task.ts'

/** What a way of solving a task has cost. An author's stand in the head of his page, also where his solution stays at home. */
export interface TaskFigures extends Pick<Way, 'lines' | 'failed' | 'lost'> {
  /** null: it was not solved. */
  readonly took: SimMicros | null
  readonly silent: SimMicros
  readonly actions: number
}

export function figuresOf(way: Way): TaskFigures {
  const { solved, took, lines, failed, lost, actions } = way
  return {
    took: solved === null ? null : took,
    silent: silentFor(way),
    lines,
    actions: actions.length,
    failed,
    lost,
  }
}

/** `author: took 14.7s, silent 13.2s, lines 2, actions 2, failed 3, lost 0` */
export function authorLine({ took, silent, lines, actions, failed, lost }: TaskFigures): string {
  const seconds = (micros: SimMicros): string => `${(micros / 1_000_000).toFixed(1)}s`
  return `author: took ${seconds(took ?? 0)}, silent ${seconds(silent)}, lines ${lines}, actions ${actions}, failed ${failed}, lost ${lost}`
}

const AUTHOR_LINE =
  /^author: took (\d{1,4}\.\d)s, silent (\d{1,4}\.\d)s, lines (\d{1,6}), actions (\d{1,6}), failed (\d{1,6}), lost (\d{1,6})$/m

/** Of a page; null where it has none. They are the sender's word, like all that he writes. */
export function authorsFigures(page: string): TaskFigures | null {
  const [, took, silent = 0, lines = 0, actions = 0, failed = 0, lost = 0] =
    AUTHOR_LINE.exec(page)?.map(Number) ?? []
  return took === undefined
    ? null
    : { took: took * 1_000_000, silent: silent * 1_000_000, lines, actions, failed, lost }
}
