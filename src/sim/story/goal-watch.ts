import { comparePos, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { Facts } from '../../model/story/fact.ts'
import type { StoryNow } from '../../model/story/now.ts'
import type { Outline } from '../../model/story/outline.ts'
import { Player } from '../cluster/player.ts'
import type { DueLine, Grade } from '../../model/story/story.ts'
import { Budget, STORY_COSTS, type Costs } from './budget.ts'
import { Others } from './others.ts'
import { RunReader } from './run-reader.ts'
import { TypedLines } from './typed-lines.ts'

/** A reader takes more time than a story does. */
const RUN_COSTS: Costs = { ...STORY_COSTS, steps: 3 * STORY_COSTS.steps }

/** What a reader has to bring about. It is shown every moment from where he begins, and may remember. */
export interface Aim {
  look(now: StoryNow): void
  readonly areReached: boolean
  /** Which of its parts are reached by now. */
  readonly parts: readonly boolean[]
}

const NO_PAGE = { later: [], solvedPlaces: new Map() }

/** Plays a reader's run beside the one that is shown, and tells when the goal was reached. Goes only forward. Throws `BudgetSpent`. */
export class GoalWatch {
  /** What the page's words in braces say at the moment that solves it. */
  facts: Facts = {}
  /** The first moment at which most parts of the goal were true. */
  closest: Grade['closest'] = null
  /** What somebody else had to do, and the run lacks: it is not judged beyond. */
  missing: DueLine | null = null
  readonly others: Others
  private most = -1
  private readonly typed = new TypedLines()
  /** So many of the recording's typed lines were heard. */
  private heard: number
  private readonly reader: RunReader
  private readonly since: number
  private player: Player
  private solved: Pos | null = null

  /** `aim`: made for this run. */
  constructor(
    recording: Recording,
    begins: Pos,
    private readonly aim: Aim,
    private readonly page: Pick<Outline, 'later' | 'solvedPlaces'> = NO_PAGE,
    private readonly budget = new Budget(RUN_COSTS),
  ) {
    this.player = Player.start(recording)
    this.reader = new RunReader(this.player.sim)
    this.player.runTo(begins, (sim) => {
      budget.spend(sim)
      this.reader.read(sim)
    })
    this.others = new Others(page, begins.at)
    this.heard = (recording.typed ?? []).filter(({ pos }) => pos.at < begins.at).length
    this.since = this.player.sim.trace.length - 1
    this.ask()
  }

  /** The first moment up to `until` at which the goal was reached. */
  solvedAt(until: Pos): Pos | null {
    const { player } = this
    while (this.solved === null) {
      const next = player.nextPos()
      const line = player.recording.typed?.[this.heard]
      const isLine = line !== undefined && (next === null || comparePos(line.pos, next) < 0)
      const coming = isLine ? line.pos : next
      if (this.others.dueAt <= Math.min(coming?.at ?? Infinity, until.at)) {
        this.budget.spendLine(player.sim)
        this.missing = this.others.missingIn(player.recording, player.sim)
        if (this.missing === null) continue
        break
      }
      if (coming === null || comparePos(coming, until) > 0) break
      if (isLine) {
        this.heard++
        player.runTo(line.pos)
        this.budget.spendLine(player.sim)
        this.typed.hear(line.text, player.sim)
        this.ask()
        continue
      }
      const input = player.step()
      this.ask()
      if (input === null) this.budget.spend(player.sim)
      else this.budget.spendLine(player.sim)
    }
    return this.solved !== null && comparePos(this.solved, until) <= 0 ? this.solved : null
  }

  /** So many Inputs of the run were done by the latest moment that was asked about, or by the one that solved it. */
  get inputsDone(): number {
    return this.player.inputsDone
  }

  /** Which parts of the goal are true at the latest moment that was asked about; once it is solved, all are. */
  get parts(): readonly boolean[] {
    return this.aim.parts
  }

  /** Goes on in a run that has the same past; false when it has another one. */
  follow(recording: Recording): boolean {
    const { recording: mine, sim, inputsDone } = this.player
    if (recording === mine) return true
    const { typed = [] } = recording
    const isSame =
      recording.seed === mine.seed &&
      JSON.stringify(recording.config) === JSON.stringify(mine.config) &&
      JSON.stringify(recording.inputs.slice(0, inputsDone)) ===
        JSON.stringify(mine.inputs.slice(0, inputsDone)) &&
      JSON.stringify(typed.slice(0, this.heard)) === JSON.stringify(mine.typed?.slice(0, this.heard) ?? []) &&
      [...recording.inputs.slice(inputsDone), ...typed.slice(this.heard)].every(
        ({ pos }) => comparePos(pos, sim.pos) >= 0,
      ) &&
      [...this.others.done].every((place) => place < inputsDone)
    if (isSame) this.player = this.player.fork(recording, sim.pos)
    return isSame
  }

  private ask(): void {
    const { sim } = this.player
    const m = this.reader.read(sim)
    const now = {
      m,
      since: this.since,
      leaderless: this.reader.leaderless,
      began: () => null,
      typed: (command: string) => this.typed.newest(command),
    }
    this.aim.look(now)
    const { parts } = this.aim
    const met = parts.filter(Boolean).length
    if (met > this.most) [this.most, this.closest] = [met, { pos: sim.pos, parts }]
    if (!this.aim.areReached) return
    this.solved = sim.pos
    this.facts = Object.fromEntries([...this.page.solvedPlaces].map(([text, read]) => [text, read(now)]))
  }
}
