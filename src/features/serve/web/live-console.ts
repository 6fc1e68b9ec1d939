import { toPrintableText } from '../../../base/text.ts'
import type { Pos } from '../../../model/position.ts'
import type { ConsoleLine, ConsoleView } from '../../../model/panels/console.ts'
import type { LineOutput } from '../model/socket-messages.ts'

const MAX_LINES = 300

/** The console of a live session. Its lines run in Node, and it shows their present state wherever the playhead is. */
export class LiveConsole {
  private readonly lines = new Map<number, ConsoleLine>()
  private readonly waiting = new Map<number, (output: LineOutput) => void>()
  private count = 0

  /** Adds a line, and returns its number and its final output. */
  add(text: string, pos: Pos): { readonly line: number; readonly ended: Promise<LineOutput> } {
    const number = this.count++
    const started = { typedAt: pos, startedAt: pos, endedAt: null, state: 'waits', exit: null } as const
    this.lines.set(number, {
      number,
      text,
      ...started,
      pieces: [],
      sendsRequest: false,
      target: null,
    })
    this.lines.delete(number - MAX_LINES)
    return { line: number, ended: new Promise((resolve) => this.waiting.set(number, resolve)) }
  }

  receive(output: LineOutput): void {
    const { line, stdout, stderr, isStreaming, exit } = output
    const known = this.lines.get(line)
    const pieces = [
      { to: 'out', text: toPrintableText(stdout) } as const,
      { to: 'err', text: toPrintableText(stderr) } as const,
    ].filter(({ text }) => text !== '')
    const state = exit !== null ? 'ended' : isStreaming ? 'listens' : 'waits'
    if (known !== undefined)
      this.lines.set(line, { ...known, pieces, state, exit, endedAt: exit === null ? null : known.typedAt })
    if (exit === null) return
    this.waiting.get(line)?.(output)
    this.waiting.delete(line)
  }

  /** Ends a line, or by default every running one, with an error. */
  fail(message: string, lines: readonly number[] = [...this.waiting.keys()]): void {
    for (const line of lines) {
      const stdout = this.lines.get(line)?.pieces.find(({ to }) => to === 'out')?.text ?? ''
      this.receive({ kind: 'output', line, stdout, stderr: `${message}\n`, isStreaming: false, exit: 2 })
    }
  }

  /** Returns the number of the newest running line. */
  newestRunning(): number | undefined {
    return [...this.waiting.keys()].at(-1)
  }

  /** Lines never queue, so none is in the foreground. */
  read(): Pick<ConsoleView, 'lines' | 'foreground'> {
    return { lines: [...this.lines.values()], foreground: null }
  }
}
