import { READER } from '../../model/input/client-name.ts'
import type { Input } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { LabLine } from '../../model/script/lab-script.ts'
import { plainText } from '../../model/script/lab-words.ts'
import type { TypedCommand } from '../../model/story/now.ts'
import { lenient, Terminal } from '../script/terminal.ts'
import type { Simulation } from '../cluster/simulation.ts'

interface Typed extends TypedCommand {
  readonly line: string
  readonly command: string
  readonly at: SimMicros
}

/** The lines that a story has typed so far, as its sentences ask for them. */
export class TypedLines {
  private readonly lines: Typed[] = []

  /** `end` is told how the line ended; one in the background stays open. */
  start(
    { text, action }: LabLine,
    at: SimMicros,
  ): { readonly end: (exit: number, out: string, err: string) => void } {
    const place = this.lines.length
    const isTool = action.kind === 'etcdctl'
    const command = isTool ? action.argv.map((word) => plainText(word) ?? '').join(' ') : ''
    const line = text.replace(/^as c\d /, '').replace(/^etcdctl /, '')
    const typed: Typed = { line, command: command.replace(/^(--\S+ )+/, ''), at, status: 'waiting', text: '' }
    this.lines.push(typed)
    return {
      end: (exit, out, err) => {
        if (isTool && action.background && exit === 0 && out === '') return
        this.lines[place] = { ...typed, status: exit === 0 ? 'ok' : 'error', text: exit === 0 ? out : err }
      },
    }
  }

  /** A line of a reader's counts only where the tool has answered it without asking anybody: all else is among the run's requests. */
  hear(text: string, sim: Simulation): void {
    const line = lenient(text)
    if (!line.ok || line.value.action.kind !== 'etcdctl') return
    const asked: Input[] = []
    const terminal = new Terminal(sim, (input) => {
      asked.push(input)
      return 'it is only listened to'
    })
    terminal.type(text, READER, false)
    const { endedAt = null, exit = 0, pieces = [] } = terminal.line(0) ?? {}
    if (asked.length > 0 || endedAt === null) return
    const printed = (to: string): string => pieces.map((one) => (one.to === to ? one.text : '')).join('')
    this.start(line.value, sim.pos.at).end(exit, printed('out'), printed('err'))
  }

  /** When the newest line was started that begins so, with or without its `etcdctl`. */
  began(words: string): SimMicros | null {
    const begin = words.replace(/^etcdctl /, '')
    return this.lines.findLast(({ line }) => line.startsWith(begin))?.at ?? null
  }

  newest(command: string): TypedCommand | null {
    return this.lines.findLast((one) => `${one.command} `.startsWith(`${command} `)) ?? null
  }
}
