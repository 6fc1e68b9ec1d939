/** A command that ends sooner shows no progress. */
const DELAY_MS = 2000
const REDRAW_MS = 200
const ERASE_LINE = '\r\u001B[K'

interface Terminal {
  readonly isTTY?: boolean
  readonly columns?: number
  write(text: string): unknown
}

/**
 * One line on a terminal that says how far a command is. It writes nothing to a pipe or a file. It has no timer, because
 * the simulation does not yield to the event loop.
 */
export class ProgressLine {
  private readonly terminal: Terminal
  private readonly now: () => number
  private nextDrawAt: number
  private isShown = false

  /** @param now Returns the time in milliseconds. */
  constructor(terminal: Terminal, now: () => number = () => performance.now()) {
    this.terminal = terminal
    this.now = now
    this.nextDrawAt = now() + DELAY_MS
  }

  /** Replaces the line's text, unless it was drawn just now. */
  show(text: string): void {
    if (this.terminal.isTTY !== true || this.now() < this.nextDrawAt) return
    this.nextDrawAt = this.now() + REDRAW_MS
    this.isShown = true
    // A line that wraps could not be erased. A terminal of unknown size reports 0 columns.
    const { columns = 0 } = this.terminal
    this.terminal.write(ERASE_LINE + (columns > 0 ? text.slice(0, columns - 1) : text))
  }

  /** Erases the line. Call it before any other output. */
  clear(): void {
    if (this.isShown) this.terminal.write(ERASE_LINE)
    this.isShown = false
  }
}
