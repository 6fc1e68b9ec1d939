import type { AnswerLine, BlockAnswer, BlockNote } from '../../model/blocks.ts'
import type { SimMicros } from '../../model/position.ts'
import { parse } from '../shell/parse.ts'
import { Endless, Shell, type Running, type ShellState, type Wait } from '../shell/shell.ts'
import { NotHere, Unfinished } from '../shell/syntax.ts'
import type { PageCluster } from './page-cluster.ts'
import { Stopped, type Caller, type PagePrograms } from './page-programs.ts'
import type { BlockStep } from './read-block.ts'
import type { StandIns } from './stand-ins.ts'

/** What the blocks of a page share. */
export interface PageMachine {
  readonly cluster: PageCluster
  readonly shell: ShellState
  readonly programs: PagePrograms
  readonly standIns: StandIns
}

/** `quiet`: done for the block without being a part of it; only its errors and notes are shown. */
export type RunStep = BlockStep & { readonly quiet?: true; readonly note?: BlockNote }

interface Task {
  readonly running: Running
  readonly places: Set<number>
  wait: Wait
}

const LOG_LINE = /^(?:\{"level":"(?:info|warn)"|\d{4}-\d\d-\d\d[T ]\S+(?:\t(?:info|warn)\t| [IW] \|))/
/** `<key>`, `<path to the file>`: the reader is asked for it. */
const PLACEHOLDER = /(?<![<\w])<[A-Za-z][\w .:/-]*\w>/
const EXIT_NOT_RUN = 2
const EXIT_STOPPED = 130

/** One press of *Run*: the block's steps, one after the other. A command that stays open does so beside those after it. */
export class BlockRun {
  readonly lines: AnswerLine[] = []
  /** From the first question to a member to the last moment at which one was open. */
  asked: { readonly from: SimMicros; to: SimMicros } | null = null
  private tasks: Task[] = []
  private isStopped = false
  /** The line that waits for the reader to fill it in. */
  private blank: { readonly placeholder: string; readonly line: AnswerLine } | null = null

  constructor(
    private readonly page: PageMachine,
    private steps: RunStep[],
  ) {}

  get state(): BlockAnswer['state'] {
    const waits = this.tasks.map(({ wait }) => wait)
    if (waits.includes('secret')) return 'secret'
    if (this.blank !== null || waits.includes('reads') || waits.includes('listens')) return 'reads'
    return waits.length > 0 ? 'open' : 'ended'
  }

  /** Nothing of it is left but what stays open. */
  get isThrough(): boolean {
    return this.steps.length === 0 && this.tasks.every(({ wait }) => wait === 'open' || wait === 'listens')
  }

  /** Lets its commands go on; whether one of them is busy. */
  poll(): boolean {
    for (const task of this.tasks) {
      const { done, value } = task.running.next()
      if (done === true) this.tasks = this.tasks.filter((one) => one !== task)
      else task.wait = value
    }
    return this.tasks.some(({ wait }) => wait === 'busy')
  }

  /** Begins the next step, unless something waits for the reader; whether it did. Asked only while nothing is busy. */
  goOn(): boolean {
    const [step] = this.steps
    if (step === undefined || this.blank !== null) return false
    if (step.kind !== 'input' && this.tasks.some(({ wait }) => wait === 'reads' || wait === 'secret'))
      return false
    const placeholder =
      step.kind === 'input'
        ? undefined
        : PLACEHOLDER.exec(step.text.replace(/'[^']*'|"[^"]*"| #.*/g, ''))?.[0]
    if (placeholder !== undefined) {
      this.blank = { placeholder, line: this.addLine({ ...step, quiet: true }) }
      this.blank.line.pieces.push({ to: 'note', note: { kind: 'fill-in', placeholder } })
      return false
    }
    this.steps.shift()
    if (step.kind === 'input') this.give(step.text)
    else this.begin(step)
    return true
  }

  /** A line of the reader's; null: the end of his input. */
  type(text: string | null): void {
    if (this.blank === null) return this.give(text === null ? null : `${text}\n`)
    if (text === null) return this.stop()
    const { placeholder, line } = this.blank
    const word = /^[\w./:,=-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
    line.pieces.push({ to: 'in', text: `${text}\n` })
    this.steps = this.steps.map((step) => ({ ...step, text: step.text.replaceAll(placeholder, () => word) }))
    this.blank = null
  }

  /** Ctrl-C in each of its terminals. */
  stop(): void {
    this.isStopped = true
    this.steps = []
    this.blank = null
    for (const { places } of this.tasks) for (const place of places) this.page.cluster.jobs.interrupt(place)
  }

  private give(text: string | null): void {
    const { jobs } = this.page.cluster
    const place = this.tasks.flatMap(({ places }) => [...places]).findLast((one) => jobs.job(one)?.reads)
    if (place === undefined) return
    if (text === null) jobs.endInput(place)
    else jobs.giveInput(place, text)
  }

  private addLine({ text, kind, printed, remarks, quiet }: RunStep): AnswerLine {
    const own =
      quiet === true ? { command: '', printed: '', remarks: '' } : { command: text, printed, remarks }
    const line = { ...own, aside: kind === 'aside', pieces: [], exit: null }
    this.lines.push(line)
    return line
  }

  private begin(step: RunStep): void {
    const { cluster, programs, standIns } = this.page
    const line = this.addLine(step)
    const note = (one: BlockNote): void => void line.pieces.push({ to: 'note', note: one })
    if (step.note !== undefined) note(step.note)
    let said = ''
    const caller: Caller = {
      places: new Set(),
      isStopped: () => this.isStopped,
      note,
      typed: (text) => line.pieces.push({ to: 'in', text }),
      asked: () => {
        if (step.quiet === true) return
        this.asked ??= { from: cluster.now, to: cluster.now }
        if (this.steps.length > 0 || !this.isThrough) this.asked.to = cluster.now
      },
    }
    const streams = {
      stdin: null,
      out(text: string): void {
        said += text
        if (step.quiet !== true && text !== '') line.pieces.push({ to: 'out', text })
      },
      err(text: string): void {
        for (const one of text.match(/.*\n|.+/g) ?? [])
          line.pieces.push({ to: LOG_LINE.test(one) ? 'log' : 'err', text: one })
      },
    }
    const spawn = (running: Running): void => {
      this.tasks.push({ running: told(running, note), places: caller.places, wait: 'busy' })
    }
    const shell = new Shell(this.page.shell, {
      program: (argv, variables, own) => programs.start(argv, variables, own, caller),
      spawn,
      lacks: (what, passed) => note({ kind: 'lacks', what, passed }),
    })
    function* script(): Running {
      return yield* shell.run(parse(step.text), streams)
    }
    function* whole(): Running {
      line.exit = yield* told(script(), note)
      standIns.learn(step.text, step.printed + step.remarks, said)
      return line.exit
    }
    spawn(whole())
  }
}

/** What ends a line before its time is said to the reader. */
function* told(running: Running, note: (note: BlockNote) => void): Running {
  try {
    return yield* running
  } catch (error) {
    if (error instanceof Stopped) return EXIT_STOPPED
    if (error instanceof Endless) note({ kind: 'endless' })
    else if (error instanceof NotHere || error instanceof Unfinished)
      note({ kind: 'lacks', what: error.message, passed: false })
    else throw error
    return EXIT_NOT_RUN
  }
}
