import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Input } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { LabScriptLine } from '../../story/script/lab-script.ts'
import { labWordToLiteral } from '../../story/script/lab-words.ts'
import type { TypedCommandResult } from '../../story/conditions/moment.ts'
import { parseTerminalLine } from '../../story/script/terminal-line.ts'
import { SimTerminal } from '../script/terminal.ts'
import type { Simulation } from '../cluster/simulation.ts'

interface TypedEntry extends TypedCommandResult {
  readonly line: string
  readonly command: string
  readonly at: SimMicros
}

/** The command lines that a story has typed so far, for its conditions and captions to query. */
export class StoryCommandHistory {
  private readonly lines: TypedEntry[] = []

  /** Records a started line and returns `end`, to be called with its result. A background line stays pending. */
  start(
    { text, action }: LabScriptLine,
    at: SimMicros,
  ): { readonly end: (exit: number, out: string, err: string) => void } {
    const index = this.lines.length
    const isTool = action.kind === 'etcdctl'
    const command = isTool ? action.argv.map((word) => labWordToLiteral(word) ?? '').join(' ') : ''
    const line = text.replace(/^as c\d /, '').replace(/^etcdctl /, '')
    const typed: TypedEntry = {
      line,
      command: command.replace(/^(--\S+ )+/, ''),
      at,
      status: 'waiting',
      text: '',
    }
    this.lines.push(typed)
    return {
      end: (exit, out, err) => {
        if (isTool && action.background && exit === 0 && out === '') return
        this.lines[index] = { ...typed, status: exit === 0 ? 'ok' : 'error', text: exit === 0 ? out : err }
      },
    }
  }

  /**
   * Records a user's line only if etcdctl finished it without sending a request. All other lines appear among the run's
   * requests.
   */
  recordUserLine(text: string, sim: Simulation): void {
    const line = parseTerminalLine(text)
    if (!line.ok || line.value.action.kind !== 'etcdctl') return
    const inputs: Input[] = []
    const terminal = new SimTerminal(sim, (input) => {
      inputs.push(input)
      return 'the console only observes'
    })
    terminal.type(text, USER_CLIENT_NAME, false)
    const { endedAt = null, exit = 0, pieces = [] } = terminal.line(0) ?? {}
    if (inputs.length > 0 || endedAt === null) return
    const printed = (to: string): string => pieces.map((one) => (one.to === to ? one.text : '')).join('')
    this.start(line.value, sim.pos.at).end(exit, printed('out'), printed('err'))
  }

  /** Returns the start time of the latest line with this prefix, ignoring a leading `etcdctl`, or null. */
  startedAt(words: string): SimMicros | null {
    const begin = words.replace(/^etcdctl /, '')
    return this.lines.findLast(({ line }) => line.startsWith(begin))?.at ?? null
  }

  newest(command: string): TypedCommandResult | null {
    return this.lines.findLast((one) => `${one.command} `.startsWith(`${command} `)) ?? null
  }
}
