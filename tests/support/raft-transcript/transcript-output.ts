import type { RaftEvent } from '../../../src/etcd/raft/raft-event.ts'

/** Log levels from most to least verbose. `NONE` also silences the harness's own output. */
export const LOG_LEVEL_NAMES = ['DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'NONE'] as const

const QUIET = LOG_LEVEL_NAMES.length - 1

/** Collects the output of one directive: the harness's lines, and the nodes' log lines at or above a level. */
export class DirectiveOutputBuffer {
  private text = ''
  level = 0

  get quiet(): boolean {
    return this.level === QUIET
  }

  write(text: string): void {
    if (!this.quiet) this.text += text
  }

  writeLogLines(events: readonly RaftEvent[]): void {
    for (const event of events) {
      if (event.kind !== 'log-line') continue
      if (LOG_LEVEL_NAMES.indexOf(event.level) >= this.level) this.text += `${event.level} ${event.text}\n`
    }
  }

  /** Runs `body`, and indents everything that it prints by two spaces. */
  indented<T>(body: () => T): T {
    const before = this.text
    this.text = ''
    const result = body()
    const lines = this.text.split('\n')
    if (lines[lines.length - 1] === '') lines.pop()
    this.text = before + lines.map((line) => `  ${line}\n`).join('')
    return result
  }

  take(): string {
    const text = this.text
    this.text = ''
    return text
  }
}
