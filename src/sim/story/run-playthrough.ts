import { memberNamesAddedByInput } from '../../model/input/input-parse.ts'
import { formatInputAsCommand } from '../../model/input/input-line.ts'
import { formatSimTime, type Pos, type SimMicros, posAtEndOfInstant } from '../../model/position.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import type { EtcdRelease } from '../../model/releases/releases.ts'
import type { NamedMotion } from '../../story/page/motion.ts'
import { usesCurrentRevision, type LabScriptLine } from '../../story/script/lab-script.ts'
import type { RecordedSession } from '../../story/recorded-session.ts'
import type { StoryCondition } from '../../story/conditions/parse-condition.ts'
import { ExerciseGoalTracker } from './goal-tracker.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import {
  type StoryOutline,
  type StoryPlaythrough,
  type CaptionOutline,
  type PlaythroughItem,
  isOnPlayground,
} from '../../story/page/outline.ts'
import { scheduledExerciseActions } from '../../story/page/exercise-outline.ts'
import { StoryError, type StoryErrorInfo } from '../../story/page/page.ts'
import { validateRecordedLineInput, type RecordedInputLine } from '../../story/recorded-line.ts'
import type { ParsedStoryLine } from '../../story/page/script-line.ts'
import type { PlayedScriptLine } from '../../story/story.ts'
import { LabScriptRunner } from '../script/lab-runner.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { CommandOutcomes } from './command-outcomes.ts'
import { takesTime } from './plain-timing.ts'
import {
  adviseOnNeedlessWait,
  explainNeverHealthy,
  explainNeverTrue,
  quoteCondition as quoted,
} from './remedies.ts'
import { WaitTracker } from './wait-tracker.ts'
import { WorkBudgetExceededError, type WorkBudget } from './budget.ts'
import { reserveRevisions, playPlaygroundPast, STEP_GAP_MICROS, asReadersLine } from './playground-run.ts'
import { CaptionRecorder, type EvaluatedStoryCaption } from './step-captions.ts'
import { PlainDirector, withReadersClient } from './plain-director.ts'
import { ComparisonRun, type OwnRun } from './play-comparison.ts'
import { SessionReplay } from './session-replay.ts'
import { StoryRunObserver } from './run-observer.ts'
import { StoryCommandHistory } from './command-history.ts'
import { configFromSetLines, asBackgroundLabLine } from './playthrough-config.ts'

/** Time limit for a `wait until` condition, after which the story fails. */
const WAIT_TIMEOUT: SimMicros = 60_000_000
/** Time after an attempt within which its goal may still be reached. */
const GOAL_GRACE: SimMicros = 3_000_000
const RECORDED_ERROR = 'a recorded run cannot be changed: use "replay", "wait" and "check"'

export interface PlaythroughOptions {
  readonly seed: number
  /** etcd release to use if the story sets none. Defaults to the newest. */
  readonly release?: EtcdRelease
  /** Settings that override the story's own. */
  readonly settings?: Readonly<Record<string, string>>
  readonly budget: WorkBudget
  /** The session to replay, in place of a new cluster. */
  readonly session?: RecordedSession | undefined
  /** Number of a line to skip. */
  readonly skipLine?: number
  /** An extra map that also receives each caption's state. */
  readonly captions?: EvaluatedCaptionsByIndex
}

/** The state of each caption played so far, by index in the outline. After an error, it holds those before it. */
export type EvaluatedCaptionsByIndex = Map<number, EvaluatedStoryCaption>

export interface PlaythroughResult {
  readonly recording: Recording
  readonly lines: readonly PlayedScriptLine[]
  /** The state of each caption, by its index in the outline. */
  readonly captions: ReadonlyMap<number, EvaluatedStoryCaption>
  /** Position at which the playthrough's own part, such as a solution, begins, and the number of inputs before it. */
  readonly begun: { readonly pos: Pos; readonly inputs: number }
  /** Position at which the playthrough ends. */
  readonly ends: Pos
  /** The first command that did not end as the story expects. A reader can still play such a story. */
  readonly mistake: StoryErrorInfo | null
  readonly warnings: readonly StoryErrorInfo[]
}

/** Runs one playthrough of a story from the start and verifies every condition. Throws at the first error. */
export function runStoryPlaythrough(
  outline: StoryOutline,
  playthrough: StoryPlaythrough,
  options: PlaythroughOptions,
): PlaythroughResult {
  return new PlaythroughPlayer(outline, playthrough, options).play()
}

/** Runs the items of one playthrough in order, and records its lines and captions. */
class PlaythroughPlayer {
  private readonly outline: StoryOutline
  private readonly playthrough: StoryPlaythrough
  private readonly options: PlaythroughOptions
  private readonly items: readonly PlaythroughItem[]
  private readonly setLines: readonly ParsedStoryLine[]
  private readonly sim: Simulation
  private readonly runner: LabScriptRunner
  private readonly replay: SessionReplay | null
  private readonly observer: StoryRunObserver
  private readonly recording: Recording
  private readonly commands = new StoryCommandHistory()
  private readonly captions = new Map<number, EvaluatedStoryCaption>()
  private readonly recorder: CaptionRecorder
  private readonly director: PlainDirector | null
  /** The configuration that the `set` lines change, if it is not the default one. */
  private readonly base: ClusterConfig | undefined
  private readonly lines: PlayedScriptLine[] = []
  private readonly goals: ExerciseGoalTracker
  private now: StoryEvalContext
  /** Set once the playthrough has reached a `lab beside` block. */
  private comparison: ComparisonRun | null = null
  /** Scheduled `after` actions that run while the user works, earliest first. */
  private scheduled: { readonly at: SimMicros; readonly line: LabScriptLine }[] = []
  private readonly waits: WaitTracker
  private begun: PlaythroughResult['begun']
  /** Member names that recorded lines may use: existing members and those requested to be added. */
  private readonly memberNames = new Set<string>()
  /** The revision at which a `lab playground` run was opened. */
  private startRevision: number | null = null
  private hasBegun: boolean
  private currentLine = 0
  private readonly outcomes: CommandOutcomes
  private readonly warnings: StoryErrorInfo[] = []

  constructor(outline: StoryOutline, playthrough: StoryPlaythrough, options: PlaythroughOptions) {
    this.outline = outline
    this.playthrough = playthrough
    this.options = options
    this.items = playthrough.items
    this.waits = new WaitTracker(this.items, options.skipLine)
    this.setLines = this.items.flatMap((item) =>
      item.kind === 'line' && item.action.kind === 'set' ? [item] : [],
    )
    this.base = isOnPlayground(playthrough) ? DEFAULT_RECORDING.config : undefined
    const config = configFromSetLines(
      this.setLines.filter(({ line }) => line !== options.skipLine),
      { ...options, base: this.base },
    )
    const { session, seed } = options
    this.replay = session === undefined ? null : new SessionReplay(session, () => this.afterStep())
    this.recording = this.replay?.recording ?? { version: RECORDING_VERSION, seed, config, inputs: [] }
    const { sim } = this.replay ?? RecordingPlayer.start(this.recording)
    this.sim = sim
    this.recorder = new CaptionRecorder(sim)
    this.observer = new StoryRunObserver()
    this.runner = new LabScriptRunner(sim, () => this.afterStep())
    this.director = outline.isPlain
      ? new PlainDirector(outline, playthrough, this.runner, this.recorder, options.budget)
      : null
    this.outcomes = new CommandOutcomes(this.runner, this.observer)
    this.goals = new ExerciseGoalTracker(outline)
    this.hasBegun = false
    this.now = this.readContext()
    this.begun = { pos: sim.pos, inputs: 0 }
    while (sim.nextAt() === 0) sim.step()
    this.blameLine(lineOf(outline, playthrough.items[playthrough.from]), () => this.afterStep())
  }

  play(): PlaythroughResult {
    const { items, playthrough, outline, director } = this
    this.waits.trackNext(0, this.now)
    for (const [i, item] of items.entries()) {
      if (i === playthrough.from) this.blameLine(lineOf(this.outline, item), () => this.beginOwnPart())
      if (item.kind !== 'caption') this.currentLine = item.line
      if (this.endsAsScript && i === items.length - 1)
        this.blameLine(this.currentLine, () => this.runner.finishScript())
      this.blameLine(this.currentLine, () => director?.prepare(i, () => this.readContext()))
      if (item.kind === 'caption') this.blameLine(this.currentLine, () => this.recordCaption(item.caption, i))
      else if (item.kind === 'playground') this.blameLine(item.line, () => this.openPlayground(item.line))
      else if (item.kind === 'beside') {
        if (i >= playthrough.from) this.blameLine(item.line, () => this.playComparison(item))
      } else if (item.line !== this.options.skipLine)
        this.blameLine(item.line, () => this.outcomes.track(item, () => this.playLine(item, i)))
    }
    const end = this.sim.pos
    this.blameLine(lineOf(this.outline, items.at(-1)), () => this.finish())
    const mistake = this.findMistake(end)
    if (outline.isScript && mistake !== null) this.warnings.push(mistake)
    const findings = { mistake: outline.isScript ? null : mistake, warnings: this.warnings }
    const { recording, lines, captions, runner, begun } = this
    if (this.startRevision !== null)
      reserveRevisions(captions, this.startRevision + 1, this.now.moment.leader?.revision ?? 0)
    director?.direct(captions, this.now)
    const inputs = this.replay === null ? runner.inputs : recording.inputs
    return { recording: { ...recording, inputs }, lines, captions, begun, ends: this.sim.pos, ...findings }
  }

  /** Whether the commands end before the last caption, as at the end of `run`. */
  private get endsAsScript(): boolean {
    return this.outline.isScript && this.items.at(-1)?.kind === 'caption'
  }

  private findMistake(end: Pos): StoryErrorInfo | null {
    const { role, from } = this.playthrough
    // An attempt at an exercise is judged by its goal alone.
    if (role === 'solution' || role === 'near-miss') return null
    return this.outcomes.findMistake(this.outline, end, lineOf(this.outline, this.items[from]))
  }

  private openPlayground(line: number): void {
    if (this.replay !== null) throw new StoryError(line, RECORDED_ERROR)
    playPlaygroundPast(this.runner, this.recording)
    this.recorder.begin()
    this.now = this.readContext()
    this.startRevision = this.now.moment.leader?.revision ?? 1
    this.waits.trackNext(1, this.now)
  }

  /** Marks the start of the part of the playthrough that earlier playthroughs have not played. */
  private beginOwnPart(): void {
    const { role } = this.playthrough
    if (role === 'solution' || role === 'near-miss') {
      const [goal] = this.outline.goals
      if (goal?.action.kind === 'goal' && goal.action.condition.test(this.now))
        throw new StoryError(goal.line, `${quoted(goal.action.condition.text)} is already true at the start`)
      this.goals.update(this.now)
      this.scheduled = scheduledExerciseActions(this.outline).map(({ after, line }) => ({
        at: this.sim.pos.at + after,
        line,
      }))
    }
    this.begun = { pos: this.sim.pos, inputs: this.runner.inputs.length }
    this.hasBegun = true
  }

  private finish(): void {
    const { role } = this.playthrough
    const { sim, runner, goals, outline } = this
    if (!this.endsAsScript) runner.finish()
    if (outline.isPlain) this.outcomes.awaitReplies()
    if (role !== 'solution' && role !== 'near-miss') return
    for (let next = this.scheduled[0]; next !== undefined && !goals.areReached; next = this.scheduled[0]) {
      runner.runUntil(() => goals.areReached, next.at)
      this.scheduled.shift()
      runner.runLine(next.line)
    }
    const end = sim.pos.at + GOAL_GRACE
    runner.runUntil(() => goals.areReached, end)
    const goal = outline.goals[goals.reached]
    if (role === 'solution' && goal?.action.kind === 'goal')
      throw new StoryError(goal.line, `the solution does not reach ${quoted(goal.action.condition.text)}`)
    const [first] = this.items.slice(this.playthrough.from)
    if (role === 'near-miss' && goal === undefined)
      throw new StoryError(first?.kind === 'line' ? first.line : 1, 'this near miss reaches the goal')
  }

  private playLine(item: PlaythroughItem & { readonly kind: 'line' }, i: number): void {
    const { action, text, line } = item
    while ((this.scheduled[0]?.at ?? Infinity) <= this.sim.pos.at)
      for (const due of this.scheduled.splice(0, 1)) this.runner.runLine(due.line)
    if (takesTime(item)) this.recorder.startLine()
    if (takesTime(item) || action.kind === 'play' || action.kind === 'replay')
      this.waits.startLine(item, i, this.now)
    const isAtStepStart =
      (this.outline.isPlain || isOnPlayground(this.playthrough)) &&
      this.sim.pos.at === this.recorder.startPos.at
    if (isAtStepStart && action.kind === 'lab' && !this.outline.isScript)
      this.runner.runTo(posAtEndOfInstant(this.sim.pos.at + STEP_GAP_MICROS))
    const from = this.sim.pos
    let printed = ''
    if (this.replay !== null && action.kind !== 'wait' && action.kind !== 'check')
      return this.replayLine(this.replay, item, i)
    switch (action.kind) {
      case 'replay':
        throw new StoryError(line, '"replay" needs a recording in the front matter')
      case 'set':
        break
      case 'wait':
        this.waitUntil(action.condition, line)
        this.waits.trackNext(i + 1, this.now)
        break
      case 'check':
        if (i >= this.playthrough.from) this.verifyCheck(action.condition, line)
        return
      case 'lab':
        if (usesCurrentRevision(action.line) && !this.outline.isScript) this.outcomes.awaitReplies()
        printed = this.runLabLine(action.line, i)
        break
      case 'play':
        this.playToMotion(action.motion, action.isThrough, line)
        break
      case 'why':
        this.options.budget.spendTraceScan(this.sim)
        return this.recorder.explain(action.motion, line)
      case 'fast-forward':
        return this.recorder.fastForward()
      case 'at':
        return this.applyRecordedInput(action, item, i)
      default:
        return
    }
    this.lines.push({ text, line, printed, from, to: this.sim.pos })
  }

  private replayLine(replay: SessionReplay, { action, line }: ParsedStoryLine, i: number): void {
    const lab = action.kind === 'lab' ? action.line.action : null
    if (lab?.kind === 'wait') replay.runUntil(() => false, this.sim.pos.at + lab.micros)
    else if (action.kind !== 'replay') throw new StoryError(line, RECORDED_ERROR)
    else if (
      replay.replayCommand(action.prefix, action.isBackground || this.isWaitedFor(i) ? 'from' : 'to') === null
    )
      throw new StoryError(line, `no further command of the recording starts with "${action.prefix}"`)
    this.waits.trackNext(i + 1, this.now)
  }

  /** Returns whether the line after item `i` is `wait until` or `play`, so that the item only starts its command. */
  private isWaitedFor(i: number): boolean {
    const { isScript } = this.outline
    if (!isScript && this.director?.leavesPending(i) === true) return true
    const next = this.items[i + 1]
    if (next?.kind !== 'line' || (isScript && next.action.kind === 'lab')) return false
    return /^(wait until|play) /.test(next.text)
  }

  private applyRecordedInput(at: RecordedInputLine, { text, line }: ParsedStoryLine, i: number): void {
    const { pos, rawInput, command } = at
    const { sim, runner, memberNames } = this
    if (pos.at < sim.pos.at)
      throw new StoryError(line, `this moment has passed: the run is at ${formatSimTime(sim.pos.at)}`)
    runner.runTo(pos)
    const done = { text: command?.text ?? text, line, printed: '', from: sim.pos }
    if (command !== undefined) this.runLabLine(asBackgroundLabLine(command), i)
    if (rawInput === null) return void this.lines.push({ ...done, to: sim.pos })
    for (const { name } of sim.members) memberNames.add(name)
    const input = validateRecordedLineInput(rawInput, [...memberNames])
    if (!input.ok) throw new StoryError(line, input.error)
    for (const name of memberNamesAddedByInput(input.value, [...memberNames])) memberNames.add(name)
    this.options.budget.spendLine(sim)
    const error = runner.act(input.value)
    if (error !== null && this.options.skipLine === undefined) throw new StoryError(line, error)
    this.lines.push({ ...done, text: formatInputAsCommand(input.value), to: sim.pos })
  }

  private waitUntil(condition: StoryCondition, line: number): void {
    const { text } = condition
    if (condition.test(this.now) && !this.waits.wasFalse && !this.isSetup(line)) {
      const remedy = adviseOnNeedlessWait(this.waits.findCause(condition))
      this.warnings.push({
        line,
        text: `${quoted(text)} is already true, so this line waits for nothing. ${remedy}`,
      })
    }
    if (
      !(this.replay ?? this.runner).runUntil(
        () => condition.test(this.now),
        this.sim.pos.at + WAIT_TIMEOUT,
      ) &&
      !condition.test(this.now)
    )
      throw new StoryError(line, explainNeverTrue(condition, this.now, this.sim))
    // The motions of an instant play only if the step goes beyond it.
    this.replay?.runUntil(() => false, this.sim.pos.at + 1)
    this.recorder.addCheck(text)
  }

  /** A plain story's setup only has to reach a state, such as a certain leader, which may hold already. */
  private isSetup(line: number): boolean {
    return this.outline.isPlain && line <= (this.outline.setupEnd ?? 0)
  }

  private playToMotion(motion: NamedMotion, isThrough: boolean, line: number): void {
    const { sim, runner, recorder } = this
    this.options.budget.spendTraceScan(sim)
    runner.runUntil(() => recorder.findMotion(motion) !== undefined, sim.pos.at + WAIT_TIMEOUT)
    const event = recorder.findMotion(motion)
    if (event === undefined) throw new StoryError(line, `a minute passed, and there was no ${motion.name}`)
    // An input at the event's own instant would end its hold.
    if (sim.pos.at === event.at) runner.runTo(posAtEndOfInstant(event.at + STEP_GAP_MICROS))
    if (isThrough) recorder.endWithin(event, motion)
    else recorder.endBefore(event)
  }

  private verifyCheck(condition: StoryCondition, line: number): void {
    const { text } = condition
    if (!condition.test(this.now))
      throw new StoryError(line, `${quoted(text)} is not true here: ${condition.describeActual(this.now)}`)
    this.recorder.addCheck(text)
  }

  /** Runs a lab-script line and returns its output. */
  private runLabLine(parsed: LabScriptLine, i: number): string {
    const { runner, playthrough, options } = this
    const sent = this.outline.isPlain && !this.outline.isScript ? withReadersClient(parsed) : parsed
    const own = isOnPlayground(playthrough) ? asReadersLine(sent, this.sim) : sent
    const line = this.isWaitedFor(i) ? asBackgroundLabLine(own) : own
    options.budget.spendLine(this.sim)
    const started = this.commands.start(line, this.sim.pos.at)
    const { refused, redundant, exit, stderr, stdout } = runner.runLine(line)
    started.end(exit, stdout, stderr)
    this.afterStep()
    // With the `# decides` line skipped, other lines may become invalid, which proves nothing.
    if (options.skipLine !== undefined) return ''
    const { kind } = line.action
    const isMistake = kind === 'input' && (redundant === 'running-already' || redundant === 'leads-already')
    const isAttempt = playthrough.role === 'solution' || playthrough.role === 'near-miss'
    let error = refused
    if (isMistake && !isAttempt && !this.isSetup(parsed.lineNumber)) error ??= stdout.trim()
    if (exit !== 0 && kind.startsWith('wait-'))
      error ??= (line.text.endsWith('healthy') ? explainNeverHealthy(this.sim) : null) ?? stderr.trim()
    if (error !== null && !this.outline.isScript) throw new StoryError(parsed.lineNumber, error)
    // As in `run`, a script goes on after a line has failed.
    if (error !== null) this.warnings.push({ line: parsed.lineNumber, text: error })
    if (kind.startsWith('wait')) this.waits.trackNext(i + 1, this.now)
    return stdout + stderr
  }

  private recordCaption(index: number, i: number): void {
    const caption = this.outline.captions[index] as CaptionOutline
    const values = Object.fromEntries([...caption.placeholders].map(([text, read]) => [text, read(this.now)]))
    const empty = Object.keys(values).find((text) => values[text] === null)
    if (empty !== undefined && i >= this.playthrough.from)
      throw new StoryError(caption.line, `{${empty}} has no value at this point of the run`)
    if (caption.shown.view === 'bytes') this.options.budget.spendLine(this.sim)
    const moment = {
      values,
      ...this.recorder.evaluate(caption, this.now),
      beside: this.comparison?.compare(this.captureOwnRun()) ?? null,
      ...(this.replay && {
        idle: this.replay.listIdleStretches(this.recorder.since, this.recorder.startPos.at),
      }),
    }
    if (i >= this.playthrough.from) {
      this.captions.set(index, moment)
      this.options.captions?.set(index, moment)
    }
    this.recorder.startNextCaption()
    this.now = this.readContext()
    this.waits.trackNext(i + 1, this.now)
  }

  private captureOwnRun(): OwnRun {
    const recording = { ...this.recording, inputs: [...this.runner.inputs] }
    return { recording, now: this.now, since: this.recorder.startPos }
  }

  private playComparison(item: PlaythroughItem & { readonly kind: 'beside' }): void {
    if (this.replay !== null) throw new StoryError(item.line, RECORDED_ERROR)
    this.comparison = new ComparisonRun(this.setLines, item.lines, { ...this.options, base: this.base })
    const now = this.comparison.play(this.captureOwnRun())
    for (const { action, line } of item.lines) {
      if (action.kind === 'set') continue
      if (action.kind !== 'check')
        throw new StoryError(line, 'a block beside the run has only lines with "set" and "check"')
      const { text } = action.condition
      if (!action.condition.test(now))
        throw new StoryError(
          line,
          `${quoted(text)} is not true in the side-by-side run: ${action.condition.describeActual(now)}`,
        )
      this.recorder.addCheck(`beside: ${text}`)
    }
  }

  /** Updates the budget, the context and the tracked conditions. Called after every simulation step. */
  private afterStep(): void {
    this.options.budget.spend(this.sim)
    this.now = this.readContext()
    this.waits.update(this.now)
    if (!this.hasBegun) return
    this.goals.update(this.now)
    const deadEnd = this.outline.deadEnds[this.goals.deadEnd ?? -1]
    if (deadEnd !== undefined && this.playthrough.role === 'solution')
      throw new StoryError(deadEnd.line, 'a solution passes through this dead end')
  }

  private readContext(): StoryEvalContext {
    const { commands, recorder, observer, replay } = this
    const moment = observer.read(this.sim)
    return {
      moment,
      since: recorder.since,
      leaderless: observer.leaderless,
      began: (line) => replay?.findCommand(line)?.from ?? commands.startedAt(line),
      typed: (command) => replay?.findCommand(command) ?? commands.newest(command),
    }
  }

  /** Runs `act`, and reports an exceeded budget at `line`. Other errors yield to an earlier failed command. */
  private blameLine(line: number, act: () => void): void {
    try {
      act()
    } catch (error) {
      if (error instanceof WorkBudgetExceededError) throw new StoryError(line, error.message)
      if (!(error instanceof StoryError)) throw error
      const cause = this.findMistake(this.sim.pos) ?? error.info
      const recording = { ...this.recording, inputs: this.replay?.recording.inputs ?? this.runner.inputs }
      throw new StoryError(cause.line, cause.text, { recording, pos: this.sim.pos })
    }
  }
}

function lineOf({ captions }: StoryOutline, item: PlaythroughItem | undefined): number {
  return (item?.kind === 'caption' ? captions[item.caption] : item)?.line ?? 1
}
