/** Writes down what a page plays, frame by frame. It reads only the DOM and the public API, so it outlasts a change of pacing. */
import { openPage, type Page, type PageOptions } from './open-page.ts'
import { readTexts } from './user-actions.ts'

/** A label for the transcript, and the action. */
export type ScenarioAction = readonly [label: string, act: (page: Page) => Promise<unknown>]

export interface Scenario {
  readonly url?: string
  readonly options?: PageOptions
  /** A number is the seconds to watch. */
  readonly steps: readonly (ScenarioAction | number)[]
}

interface Line {
  readonly ms: number
  /** The playhead, in simulated seconds. NaN without a timeline. */
  readonly playhead: number
  readonly texts: readonly string[]
}

/**
 * Plays a scenario, and returns a line for each action (`>`), caption, and request's row that changes (`+`) or goes (`-`). The
 * columns are the seconds since the start, the playhead, and the mean speed until the next line.
 */
export async function transcribe({ url = '', options, steps }: Scenario): Promise<string> {
  const page = await openPage(url, options)
  const lines: Line[] = []
  let [ms, caption] = [0, '']
  let rows: ReadonlyMap<string, string> = new Map()
  const add = (texts: readonly string[]): void => void lines.push({ ms, playhead: readPlayhead(page), texts })
  const sample = (): void => {
    const [newCaption, newRows] = [readCaption(page), readRows(page)]
    const texts = [
      ...(newCaption === caption ? [] : [newCaption || '(no caption)']),
      ...[...rows].flatMap(([id, row]) => (newRows.has(id) ? [] : `- ${row.split(' | ')[0]}`)),
      ...[...newRows].flatMap(([id, row]) => (rows.get(id) === row ? [] : `+ ${row}`)),
    ]
    if (texts.length > 0) add(texts)
    ;[caption, rows] = [newCaption, newRows]
  }
  sample()
  page.onFrame = (elapsed) => {
    ms += elapsed
    sample()
  }
  for (const step of steps) {
    if (typeof step === 'number') await page.runFor(step * 1000)
    else {
      add([`> ${step[0]}`])
      await step[1](page)
    }
  }
  add(['(end)'])
  return lines.map((line, i) => formatLine(line, lines[i + 1])).join('')
}

function formatLine({ ms, playhead, texts }: Line, next: Line | undefined): string {
  const speed = next === undefined ? NaN : ((next.playhead - playhead) * 1000) / (next.ms - ms)
  const columns = [
    (ms / 1000).toFixed(1).padStart(5),
    (Number.isNaN(playhead) ? '' : playhead.toFixed(3)).padStart(7),
    (speed >= 0 && speed < Infinity ? `${speed.toFixed(2)}×` : '').padStart(6),
  ].join(' ')
  return `${columns}  ${texts.join(`\n${' '.repeat(columns.length + 2)}`)}\n`
}

function readPlayhead(page: Page): number {
  const slider = page.document.querySelector('[aria-label=Timeline][role=slider]')
  return Number(slider?.getAttribute('aria-valuenow') ?? NaN) / 1000
}

/** Returns the caption, with a bar between its headline and its second line. */
function readCaption(page: Page): string {
  const caption = page.document.querySelector('[data-narration]')
  const hasLines = caption?.querySelector(':scope > .headline') != null
  const lines = readTexts(caption === null ? [] : hasLines ? caption.children : [caption])
  return lines.filter((line) => line !== '').join(' | ')
}

/** Returns the text of each row by its ID, without the seconds that count up while a request waits. A story's rows are drawn. */
function readRows(page: Page): ReadonlyMap<string, string> {
  const listed = Array.from(
    page.document.querySelectorAll('[data-row] > span, [data-strip] > span:last-of-type'),
    (row) => ({
      id: row.parentElement?.dataset.row ?? 'strip',
      text: readTexts(row.children).join('\n'),
    }),
  )
  const rows = listed.length > 0 ? listed : page.api.drawn().marks.filter(({ kind }) => kind === 'client')
  return new Map(
    rows.map(({ id, text = '' }) => [id, text.replaceAll('\n', ' | ').replace(/ [\d.]+ \/ [\d.]+ s/, '')]),
  )
}
