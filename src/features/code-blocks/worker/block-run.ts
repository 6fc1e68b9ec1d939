import { shellQuote } from '../../../base/shell-quote.ts'
import type { CommandOutput, CodeBlockResult, CodeBlockNote } from '../model/doc-blocks.ts'
import type { SimMicros } from '../../../model/position.ts'
import { parseShellScript } from './shell/parse.ts'
import {
  ShellLimitError,
  Shell,
  type ShellCoroutine,
  type ShellState,
  type ShellYieldReason,
} from './shell/shell.ts'
import { UnsupportedShellError, IncompleteShellInputError } from './shell/syntax.ts'
import type { DocsPageCluster } from './page-cluster.ts'
import { CodeBlockStoppedError, type ShellProgramCaller, type DocsShellPrograms } from './page-programs.ts'
import type { CodeBlockCommand } from './parse-code-block.ts'
import type { DocsAddressAndIdMapper } from './substitutions.ts'

/** The cluster, shell and programs shared by all code blocks of a documentation page. */
export interface DocsPageEnvironment {
  readonly cluster: DocsPageCluster
  readonly shell: ShellState
  readonly programs: DocsShellPrograms
  readonly substitutions: DocsAddressAndIdMapper
}

/**
 * A step to run for a code block. `quiet` marks a setup step that is not part of the block; only its errors and notes
 * are shown.
 */
export type CodeBlockRunStep = CodeBlockCommand & { readonly quiet?: true; readonly note?: CodeBlockNote }

interface Task {
  readonly running: ShellCoroutine
  readonly jobIds: Set<number>
  wait: ShellYieldReason
}

const LOG_LINE = /^(?:\{"level":"(?:info|warn)"|\d{4}-\d\d-\d\d[T ]\S+(?:\t(?:info|warn)\t| [IW] \|))/
/** Matches a placeholder such as `<key>` or `<path to the file>`, which the user is asked to fill in. */
const PLACEHOLDER = /(?<![<\w])<[A-Za-z][\w .:/-]*\w>/
const EXIT_NOT_RUN = 2
const EXIT_STOPPED = 130

/**
 * One execution of a code block. Runs its steps in order; a long-running command such as a watch continues alongside
 * the later ones.
 */
export class CodeBlockExecution {
  readonly lines: CommandOutput[] = []
  /** Time span from the block's first request to the last moment one was pending, or null if it has sent none. */
  requestSpan: { readonly from: SimMicros; to: SimMicros } | null = null
  private tasks: Task[] = []
  private isStopped = false
  /** The line whose placeholder is waiting for user input, or null. */
  private pendingPlaceholder: { readonly placeholder: string; readonly line: CommandOutput } | null = null

  constructor(
    private readonly page: DocsPageEnvironment,
    private steps: CodeBlockRunStep[],
  ) {}

  get state(): CodeBlockResult['state'] {
    const waits = this.tasks.map(({ wait }) => wait)
    if (waits.includes('secret')) return 'secret'
    if (this.pendingPlaceholder !== null || waits.includes('reads') || waits.includes('listens'))
      return 'reads'
    return waits.length > 0 ? 'open' : 'ended'
  }

  /** True if all steps have run and only long-running commands remain. */
  get allStepsDone(): boolean {
    return this.steps.length === 0 && this.tasks.every(({ wait }) => wait === 'open' || wait === 'listens')
  }

  /** Resumes each running command once. Returns true if any is still busy. */
  poll(): boolean {
    for (const task of this.tasks) {
      const { done, value } = task.running.next()
      if (done === true) this.tasks = this.tasks.filter((one) => one !== task)
      else task.wait = value
    }
    return this.tasks.some(({ wait }) => wait === 'busy')
  }

  /**
   * Starts the next step unless user input is pending. Returns true if it did. Call it only while no command is busy.
   */
  startNextStep(): boolean {
    const [step] = this.steps
    if (step === undefined || this.pendingPlaceholder !== null) return false
    if (step.kind !== 'input' && this.tasks.some(({ wait }) => wait === 'reads' || wait === 'secret'))
      return false
    const placeholder =
      step.kind === 'input'
        ? undefined
        : PLACEHOLDER.exec(step.text.replace(/'[^']*'|"[^"]*"| #.*/g, ''))?.[0]
    if (placeholder !== undefined) {
      this.pendingPlaceholder = { placeholder, line: this.addLine({ ...step, quiet: true }) }
      this.pendingPlaceholder.line.pieces.push({ to: 'note', note: { kind: 'fill-in', placeholder } })
      return false
    }
    this.steps.shift()
    if (step.kind === 'input') this.sendInput(step.text)
    else this.begin(step)
    return true
  }

  /** Delivers a line of user input. Null means end of input. */
  type(text: string | null): void {
    if (this.pendingPlaceholder === null) return this.sendInput(text === null ? null : `${text}\n`)
    if (text === null) return this.stop()
    const { placeholder, line } = this.pendingPlaceholder
    const word = shellQuote(text)
    line.pieces.push({ to: 'in', text: `${text}\n` })
    this.steps = this.steps.map((step) => ({ ...step, text: step.text.replaceAll(placeholder, () => word) }))
    this.pendingPlaceholder = null
  }

  /** Interrupts all of the block's commands, like Ctrl-C, and discards the remaining steps. */
  stop(): void {
    this.isStopped = true
    this.steps = []
    this.pendingPlaceholder = null
    for (const { jobIds } of this.tasks) for (const jobId of jobIds) this.page.cluster.jobs.interrupt(jobId)
  }

  private sendInput(text: string | null): void {
    const { jobs } = this.page.cluster
    const jobId = this.tasks.flatMap(({ jobIds }) => [...jobIds]).findLast((one) => jobs.job(one)?.reads)
    if (jobId === undefined) return
    if (text === null) jobs.endInput(jobId)
    else jobs.writeStdin(jobId, text)
  }

  private addLine({ text, kind, printed: expectedOutput, remarks, quiet }: CodeBlockRunStep): CommandOutput {
    const own =
      quiet === true
        ? { command: '', expectedOutput: '', remarks: '' }
        : { command: text, expectedOutput, remarks }
    const line = { ...own, inOtherTerminal: kind === 'aside', pieces: [], exit: null }
    this.lines.push(line)
    return line
  }

  private begin(step: CodeBlockRunStep): void {
    const { cluster, programs, substitutions } = this.page
    const line = this.addLine(step)
    const note = (one: CodeBlockNote): void => void line.pieces.push({ to: 'note', note: one })
    if (step.note !== undefined) note(step.note)
    let output = ''
    const caller: ShellProgramCaller = {
      jobIds: new Set(),
      isStopped: () => this.isStopped,
      note,
      onInput: (text) => line.pieces.push({ to: 'in', text }),
      onRequest: () => {
        if (step.quiet === true) return
        this.requestSpan ??= { from: cluster.now, to: cluster.now }
        if (this.steps.length > 0 || !this.allStepsDone) this.requestSpan.to = cluster.now
      },
    }
    const streams = {
      stdin: null,
      out(text: string): void {
        output += text
        if (step.quiet !== true && text !== '') line.pieces.push({ to: 'out', text })
      },
      err(text: string): void {
        for (const one of text.match(/.*\n|.+/g) ?? [])
          line.pieces.push({ to: LOG_LINE.test(one) ? 'log' : 'err', text: one })
      },
    }
    const spawn = (running: ShellCoroutine): void => {
      this.tasks.push({ running: reportErrors(running, note), jobIds: caller.jobIds, wait: 'busy' })
    }
    const shell = new Shell(this.page.shell, {
      program: (argv, variables, own) => programs.start(argv, variables, own, caller),
      spawn,
      reportUnsupported: (what, passed) => note({ kind: 'lacks', what, passed }),
    })
    function* script(): ShellCoroutine {
      return yield* shell.run(parseShellScript(step.text), streams)
    }
    function* runStep(): ShellCoroutine {
      line.exit = yield* reportErrors(script(), note)
      substitutions.learn(step.text, step.printed + step.remarks, output)
      return line.exit
    }
    spawn(runStep())
  }
}

/** Runs a command, converting interrupts and shell errors into an exit code and a note for the user. */
function* reportErrors(running: ShellCoroutine, note: (note: CodeBlockNote) => void): ShellCoroutine {
  try {
    return yield* running
  } catch (error) {
    if (error instanceof CodeBlockStoppedError) return EXIT_STOPPED
    if (error instanceof ShellLimitError) note({ kind: 'endless' })
    else if (error instanceof UnsupportedShellError || error instanceof IncompleteShellInputError)
      note({ kind: 'lacks', what: error.message, passed: false })
    else throw error
    return EXIT_NOT_RUN
  }
}
