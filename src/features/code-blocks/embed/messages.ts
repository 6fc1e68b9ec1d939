import type { CodeBlockNote } from '../model/doc-blocks.ts'

/**
 * UI strings for runnable code blocks. They are separate from the app's catalogs, so that a documentation page loads
 * only these.
 */
export interface CodeBlockMessages {
  readonly answer: string
  readonly simulated: (release: string) => string
  readonly stop: string
  readonly startOver: string
  readonly seeHow: string
  readonly closePicture: string
  readonly nothing: string
  readonly waiting: string
  readonly input: string
  readonly password: string
  readonly endInput: string
  readonly aside: string
  readonly logs: (count: number) => string
  readonly skipped: (count: number) => string
  readonly catchUp: (count: number) => string
  readonly failed: string
  readonly note: (note: CodeBlockNote) => string
}

/** UI strings for the Run button, which is shown before the output panels have loaded. */
export type RunButtonMessages = Readonly<Record<'run' | 'failed', string>>

export const formatMebibytes = (bytes: number): string => `${Number((bytes / 2 ** 20).toFixed(2))} MiB`
