import {
  ETCD_COMMAND_PATTERN,
  type CodeBlockAction,
  type CodeBlockResult,
  type DocsCodeBlock,
} from '../model/doc-blocks.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { EtcdRelease } from '../../../model/releases/releases.ts'
import { ShellState } from './shell/shell.ts'
import { CodeBlockExecution, type DocsPageEnvironment, type CodeBlockRunStep } from './block-run.ts'
import { CLIENT_PORTS, DocsPageCluster } from './page-cluster.ts'
import { DocsShellPrograms } from './page-programs.ts'
import { parseCodeBlock } from './parse-code-block.ts'
import { DocsAddressAndIdMapper } from './substitutions.ts'

/** Idle time after which every watch is assumed to have received all its events. */
const IDLE_MICROS: SimMicros = 150_000
/** Matches a read-only command, which has no effect on later blocks. */
const READ_ONLY_COMMAND =
  /^[^=]*(?:=\S* +)*\S*(?:etcd[cu]tl\b.* (?:get|watch|list|status|health|hashkv|version|timetolive|--help)\b|curl\b(?![^]*\/v3\/(?!kv\/range)))/
/**
 * Matches the lines that still take effect in a block without a Run button: variable assignments and the quota flag.
 */
const SETUP_LINE =
  /^(?:export +)?\w+=(?:"[^"`(]*"|'[^']*'|[^\s`(]*)\s*(?:#.*)?$|^\S*etcd [^]*--quota-backend-bytes/
/** Limit on generated data above which a run no longer fits in a link, so no replay is offered. */
const MAX_REPLAY_BYTES = 200_000

interface StartedRun {
  readonly run: CodeBlockExecution
  readonly number: number
  readonly skipped: readonly number[]
}

/**
 * Runs the code blocks of a documentation page against one cluster, in any order. Each action returns once all commands
 * are idle.
 */
export class DocsPageSession {
  private readonly page: DocsPageEnvironment
  /** The latest run of each block, by block index. */
  private readonly started = new Map<number, StartedRun>()
  /** Setup already applied: variables from blocks without a Run button, and wrappers' `data-before` commands. */
  private readonly appliedSetup = new Set<string>()
  /** Blocks to run in sequence. The first is running. */
  private queue: number[] = []
  private runs = 0

  constructor(
    private readonly blocks: readonly DocsCodeBlock[],
    release: EtcdRelease,
  ) {
    const cluster = new DocsPageCluster(release)
    const substitutions = new DocsAddressAndIdMapper(cluster.sim, blocks.map(({ text }) => text).join('\n'))
    const shell = new ShellState()
    const all = CLIENT_PORTS.map((port) => `localhost:${port}`)
    shell.variables.set('ENDPOINTS', all.join()).set('ENDPOINT', all[0] ?? '')
    this.page = { cluster, substitutions, shell, programs: new DocsShellPrograms(cluster, substitutions) }
  }

  /** Performs a user action on a block. Returns the results of all blocks that have run. */
  act(act: CodeBlockAction): readonly CodeBlockResult[] {
    const run = this.started.get(act.block)?.run
    if (act.action === 'type') run?.type(act.text)
    else {
      run?.stop()
      this.runUntilIdle()
      this.queue = act.action === 'catch-up' ? [...this.notRunBefore(act.block), act.block] : []
      if (act.action !== 'stop') this.start(this.queue[0] ?? act.block)
    }
    do this.runUntilIdle()
    while ([...this.started.values()].some((one) => one.run.startNextStep()) || this.nextInQueue())
    const isSmall = this.page.programs.generatedBytes < MAX_REPLAY_BYTES
    return [...this.started].map(([block, { run: one, number, skipped }]) => {
      return {
        block,
        run: number,
        lines: one.lines,
        state: one.state,
        skipped,
        contactedMember: isSmall && one.requestSpan !== null,
      }
    })
  }

  /** Returns the recording so far and the time span in which a block's commands ran. */
  replayFor(block: number): {
    readonly recording: Recording
    readonly from: SimMicros
    readonly to: SimMicros
  } {
    const { recording, now } = this.page.cluster
    return { recording, ...(this.started.get(block)?.run.requestSpan ?? { from: now, to: now }) }
  }

  private start(block: number): void {
    const { text = '', before = null } = this.blocks[block] ?? {}
    const steps: CodeBlockRunStep[] = []
    for (const [i, earlier] of this.blocks.slice(0, block).entries()) {
      if (earlier.runnable || !this.isNew(`block ${i}`)) continue
      for (const step of parseCodeBlock(earlier.text))
        if (SETUP_LINE.test(step.text)) steps.push({ ...step, quiet: true })
    }
    if (before !== null && this.isNew(`wrapper ${before.wrapper}`)) steps.push(...setupSteps(before.text))
    const missed = this.notRunBefore(block)
    const matters = missed.some((i) => changesSomething(this.blocks[i]))
    const skipped = matters
      ? missed.map((i) => this.blocks.slice(0, i + 1).filter(({ runnable }) => runnable).length)
      : []
    const run = new CodeBlockExecution(this.page, [...steps, ...parseCodeBlock(text)])
    this.started.set(block, { run, number: ++this.runs, skipped })
  }

  private isNew(what: string): boolean {
    return !this.appliedSetup.has(what) && this.appliedSetup.add(what).has(what)
  }

  private notRunBefore(block: number): readonly number[] {
    return this.blocks
      .slice(0, block)
      .flatMap(({ runnable }, i) => (runnable && !this.started.has(i) ? [i] : []))
  }

  /**
   * Moves on to the next queued block, first stopping the current one's long-running commands, since a held lock would
   * block it.
   */
  private nextInQueue(): boolean {
    const [now = -1, next] = this.queue
    const run = this.started.get(now)?.run
    if (next === undefined || run?.allStepsDone !== true) return false
    run.stop()
    this.runUntilIdle()
    this.queue.shift()
    this.start(next)
    return true
  }

  private runUntilIdle(): void {
    const { cluster } = this.page
    const runs = [...this.started.values()].map(({ run }) => run).filter(({ state }) => state !== 'ended')
    if (runs.length === 0) return
    for (let until = cluster.now + IDLE_MICROS; ; cluster.step(until)) {
      if (runs.filter((run) => run.poll()).length > 0) until = cluster.now + IDLE_MICROS
      if (cluster.now >= until) return
    }
  }
}

function changesSomething(block: DocsCodeBlock | undefined): boolean {
  if (block === undefined) return false
  return (
    block.before !== null ||
    parseCodeBlock(block.text).some(({ kind, text }) => kind !== 'input' && !READ_ONLY_COMMAND.test(text))
  )
}

/** Expands setup shorthand such as `put foo bar; stop infra2; sleep 5` into quiet etcdctl, goreman and shell steps. */
function setupSteps(lines: string): readonly CodeBlockRunStep[] {
  const commands = (lines.match(/(?:"[^"]*"|'[^']*'|[^;\n])+/g) ?? [])
    .map((line) => line.trim())
    .filter(Boolean)
  return commands.map((line, i) => {
    const isFullCommand = ETCD_COMMAND_PATTERN.test(line) || /^(sleep |export |\w+=)/.test(line)
    const text = isFullCommand
      ? line
      : /^(start|stop|restart) /.test(line)
        ? `goreman run ${line}`
        : `etcdctl ${line}`
    const note = { kind: 'assumed', lines: commands.join('; ') } as const
    return { kind: 'command', text, printed: '', remarks: '', quiet: true, ...(i === 0 && { note }) }
  })
}
