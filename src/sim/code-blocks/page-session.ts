import { ASKS_ETCD, type BlockAct, type BlockAnswer, type PageBlock } from '../../model/blocks.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { Release } from '../../model/releases/releases.ts'
import { ShellState } from '../shell/shell.ts'
import { BlockRun, type PageMachine, type RunStep } from './block-run.ts'
import { CLIENT_PORTS, PageCluster } from './page-cluster.ts'
import { PagePrograms } from './page-programs.ts'
import { readBlock } from './read-block.ts'
import { StandIns } from './stand-ins.ts'

/** When nothing was busy for so long, every watch has heard what there is to hear. */
const CALM: SimMicros = 150_000
/** A command that leaves nothing behind for later blocks. */
const ONLY_READS =
  /^[^=]*(?:=\S* +)*\S*(?:etcd[cu]tl\b.* (?:get|watch|list|status|health|hashkv|version|timetolive|--help)\b|curl\b(?![^]*\/v3\/(?!kv\/range)))/
/** Of a block without a button these lines count: variables, and the members' quota. */
const SETS_UP =
  /^(?:export +)?\w+=(?:"[^"`(]*"|'[^']*'|[^\s`(]*)\s*(?:#.*)?$|^\S*etcd [^]*--quota-backend-bytes/
/** A link holds no more. */
const LARGEST_PICTURE = 200_000

interface Started {
  readonly run: BlockRun
  readonly number: number
  readonly skipped: readonly number[]
}

/** The blocks of one page on one cluster, in whatever order a reader runs them. Each act returns when nothing goes on by itself any more. */
export class PageSession {
  private readonly page: PageMachine
  /** The last run of each block. */
  private readonly started = new Map<number, Started>()
  /** Blocks without a button whose variables were taken, and wrappers whose `data-before` was done. */
  private readonly taken = new Set<string>()
  /** Blocks that are to run one after the other. The first is under way. */
  private queue: number[] = []
  private runs = 0

  constructor(
    private readonly blocks: readonly PageBlock[],
    release: Release,
  ) {
    const cluster = new PageCluster(release)
    const standIns = new StandIns(cluster.sim, blocks.map(({ text }) => text).join('\n'))
    const shell = new ShellState()
    const all = CLIENT_PORTS.map((port) => `localhost:${port}`)
    shell.variables.set('ENDPOINTS', all.join()).set('ENDPOINT', all[0] ?? '')
    this.page = { cluster, standIns, shell, programs: new PagePrograms(cluster, standIns) }
  }

  /** The answers of all blocks that have run. */
  act(act: BlockAct): readonly BlockAnswer[] {
    const run = this.started.get(act.block)?.run
    if (act.does === 'type') run?.type(act.text)
    else {
      run?.stop()
      this.calm()
      this.queue = act.does === 'catch-up' ? [...this.notRunBefore(act.block), act.block] : []
      if (act.does !== 'stop') this.start(this.queue[0] ?? act.block)
    }
    do this.calm()
    while ([...this.started.values()].some((one) => one.run.goOn()) || this.nextInQueue())
    const isSmall = this.page.programs.madeBytes < LARGEST_PICTURE
    return [...this.started].map(([block, { run: one, number, skipped }]) => {
      return {
        block,
        run: number,
        lines: one.lines,
        state: one.state,
        skipped,
        asked: isSmall && one.asked !== null,
      }
    })
  }

  /** The run so far, and when the block's commands were under way. */
  picture(block: number): {
    readonly recording: Recording
    readonly from: SimMicros
    readonly to: SimMicros
  } {
    const { recording, now } = this.page.cluster
    return { recording, ...(this.started.get(block)?.run.asked ?? { from: now, to: now }) }
  }

  private start(block: number): void {
    const { text = '', before = null } = this.blocks[block] ?? {}
    const steps: RunStep[] = []
    for (const [i, earlier] of this.blocks.slice(0, block).entries()) {
      if (earlier.runs || !this.isNew(`block ${i}`)) continue
      for (const step of readBlock(earlier.text))
        if (SETS_UP.test(step.text)) steps.push({ ...step, quiet: true })
    }
    if (before !== null && this.isNew(`wrapper ${before.wrapper}`)) steps.push(...supposed(before.text))
    const missed = this.notRunBefore(block)
    const matters = missed.some((i) => changesSomething(this.blocks[i]))
    const skipped = matters
      ? missed.map((i) => this.blocks.slice(0, i + 1).filter(({ runs }) => runs).length)
      : []
    const run = new BlockRun(this.page, [...steps, ...readBlock(text)])
    this.started.set(block, { run, number: ++this.runs, skipped })
  }

  private isNew(what: string): boolean {
    return !this.taken.has(what) && this.taken.add(what).has(what)
  }

  private notRunBefore(block: number): readonly number[] {
    return this.blocks.slice(0, block).flatMap(({ runs }, i) => (runs && !this.started.has(i) ? [i] : []))
  }

  /** What a block that is only caught up with leaves open is ended: a lock would keep the next one waiting. */
  private nextInQueue(): boolean {
    const [now = -1, next] = this.queue
    const run = this.started.get(now)?.run
    if (next === undefined || run?.isThrough !== true) return false
    run.stop()
    this.calm()
    this.queue.shift()
    this.start(next)
    return true
  }

  private calm(): void {
    const { cluster } = this.page
    const runs = [...this.started.values()].map(({ run }) => run).filter(({ state }) => state !== 'ended')
    if (runs.length === 0) return
    for (let until = cluster.now + CALM; ; cluster.step(until)) {
      if (runs.filter((run) => run.poll()).length > 0) until = cluster.now + CALM
      if (cluster.now >= until) return
    }
  }
}

function changesSomething(block: PageBlock | undefined): boolean {
  if (block === undefined) return false
  return (
    block.before !== null ||
    readBlock(block.text).some(({ kind, text }) => kind !== 'input' && !ONLY_READS.test(text))
  )
}

/** `put foo bar; stop infra2; sleep 5`: etcdctl's commands without its name, and members that start and stop. */
function supposed(lines: string): readonly RunStep[] {
  const commands = (lines.match(/(?:"[^"]*"|'[^']*'|[^;\n])+/g) ?? [])
    .map((line) => line.trim())
    .filter(Boolean)
  return commands.map((line, i) => {
    const isWhole = ASKS_ETCD.test(line) || /^(sleep |export |\w+=)/.test(line)
    const text = isWhole
      ? line
      : /^(start|stop|restart) /.test(line)
        ? `goreman run ${line}`
        : `etcdctl ${line}`
    const note = { kind: 'supposed', lines: commands.join('; ') } as const
    return { kind: 'command', text, printed: '', remarks: '', quiet: true, ...(i === 0 && { note }) }
  })
}
