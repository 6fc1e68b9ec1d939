import type { AlertName } from '../../model/metrics/alert-rules.ts'
import { newMembersOf } from '../../model/input/input-parse.ts'
import { inputText } from '../../model/input/input-text.ts'
import { printMicros } from '../../model/position-text.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import { defaultConfig, type ClusterConfig } from '../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import { applyAssignment, applySetting, refusesConfig } from '../../model/recording/settings.ts'
import { NEWEST, type Release } from '../../model/releases/releases.ts'
import type { LabAction, LabLine } from '../../model/script/lab-script.ts'
import type { Beside } from '../../model/story/beside.ts'
import type { Condition } from '../../model/story/condition.ts'
import type { RunFact } from '../../model/story/fact.ts'
import { Goals } from '../../model/story/goals.ts'
import type { Lit } from '../../model/story/lit.ts'
import type { StoryNow } from '../../model/story/now.ts'
import { laterOf, type Outline, type Route, type SaidOutline, type Step } from '../../model/story/outline.ts'
import { BrokenStory } from '../../model/story/page.ts'
import { readRecorded, type RecordedLine } from '../../model/story/recorded-line.ts'
import type { ParsedLine } from '../../model/story/script-line.ts'
import type { PlayedLine } from '../../model/story/story.ts'
import { LabRunner } from '../script/lab-runner.ts'
import { Player } from '../cluster/player.ts'
import type { Simulation } from '../cluster/simulation.ts'
import { BudgetSpent, type Budget } from './budget.ts'
import { differencesOf } from './differences.ts'
import { litAt } from './lit-at.ts'
import { playBeside } from './play-beside.ts'
import { RunReader } from './run-reader.ts'
import { Standing } from './standing.ts'
import { TypedLines } from './typed-lines.ts'
import { untilItRings } from './until-it-rings.ts'

/** What is not true within this time breaks a story. */
const PATIENCE: SimMicros = 60_000_000
/** So long after an attempt its goal may still come; an alert's cause takes longer to go away. */
const AFTERWARDS: SimMicros = 3_000_000
const AFTER_AN_ALERT: SimMicros = 45_000_000
const EXIT_BAD_ARGUMENTS = 128

export interface HowTold {
  readonly seed: number
  /** The etcd that the members run where the story names none; without it the newest. */
  readonly release?: Release
  /** Settings on top of the story's own. */
  readonly settings?: Readonly<Record<string, string>>
  readonly budget: Budget
  /** Number of a line that is left out. */
  readonly without?: number
  /** Only to find out since which line this has been true. */
  readonly follow?: Condition
  /** Where what is said is written down, too. */
  readonly told?: ToldMoments
}

/** What was said so far, by its place in the outline: of a story that breaks it is as much as was true. */
export type ToldMoments = Map<number, ToldMoment>

export interface ToldMoment {
  readonly pos: Pos
  readonly facts: Readonly<Record<string, RunFact | null>>
  readonly lit: readonly Lit[]
  readonly checks: readonly string[]
  readonly beside: Beside | null
  readonly fades: Pos | null
}

export interface PlayedRoute {
  readonly recording: Recording
  readonly lines: readonly PlayedLine[]
  /** By their places in `outline.said`. */
  readonly told: ReadonlyMap<number, ToldMoment>
  /** Where a solution begins, and how many Inputs there are by then. */
  readonly begun: { readonly pos: Pos; readonly inputs: number }
  /** The end of it; of a drill, when the alert rings. */
  readonly ends: Pos
}

/** Plays a route from its beginning, and holds every condition against it. Throws `BrokenStory` at the first fault. */
export function playRoute(
  outline: Outline,
  route: Route,
  alert: AlertName | null,
  how: HowTold,
): PlayedRoute {
  return new RoutePlay(outline, route, alert, how).play()
}

interface Second {
  readonly config: ClusterConfig
  readonly keys: readonly string[]
}

class RoutePlay {
  private readonly steps: readonly Step[]
  private readonly sets: readonly ParsedLine[]
  private readonly sim: Simulation
  private readonly runner: LabRunner
  private readonly reader: RunReader
  private readonly recording: Recording
  private readonly typed = new TypedLines()
  private readonly told = new Map<number, ToldMoment>()
  private readonly lines: PlayedLine[] = []
  private readonly goals: Goals
  private now: StoryNow
  private since = -1
  /** What is played beside this run, once it has a `lab beside` of its own. */
  private second: Second | null = null
  /** What others will do while the reader works, the earliest first. */
  private later: { readonly at: SimMicros; readonly line: LabLine }[] = []
  /** The condition that the next `wait until` waits for, and whether it was false since the last one. */
  private watched: { readonly condition: Condition; wasFalse: boolean } | null = null
  private checks: string[] = []
  /** The conditions among them, and how long what was said last holds. */
  private asked: Condition[] = []
  private standing: Standing | null = null
  private stopPos: Pos
  private begun: PlayedRoute['begun']
  /** Whom recorded lines may name: members, and those that were asked for. */
  private readonly named = new Set<string>()
  private isTelling: boolean
  private current = 0
  private followed: { readonly since: number } | null = null

  constructor(
    private readonly outline: Outline,
    private readonly route: Route,
    private readonly alert: AlertName | null,
    private readonly how: HowTold,
  ) {
    this.steps = route.steps
    this.sets = this.steps.flatMap((step) =>
      step.kind === 'line' && step.action.does === 'set' ? [step] : [],
    )
    const config = configOf(
      this.sets.filter(({ line }) => line !== how.without),
      how,
    )
    this.recording = { version: RECORDING_VERSION, seed: how.seed, config, inputs: [] }
    const { sim } = Player.start(this.recording)
    this.sim = sim
    this.reader = new RunReader(sim)
    this.runner = new LabRunner(sim, () => this.look())
    this.goals = new Goals(outline)
    this.isTelling = false
    this.now = this.read()
    this.stopPos = sim.pos
    this.begun = { pos: sim.pos, inputs: 0 }
    while (sim.nextAt() === 0) sim.step()
    this.within(lineOf(outline, route.steps[route.from]), () => this.look())
  }

  play(): PlayedRoute {
    const { steps, route } = this
    this.watchFrom(0)
    for (const [i, step] of steps.entries()) {
      if (i === route.from) this.within(lineOf(this.outline, step), () => this.begin())
      if (step.kind !== 'said') this.current = step.line
      if (step.kind === 'said') this.within(this.current, () => this.say(step.said, i))
      else if (step.kind === 'beside') {
        if (i >= route.from) this.within(step.line, () => this.beside(step))
      } else if (step.line !== this.how.without) this.within(step.line, () => this.line(step, i))
    }
    this.within(lineOf(this.outline, steps.at(-1)), () => this.end())
    const { recording, lines, told, runner, begun } = this
    return { recording: { ...recording, inputs: runner.inputs }, lines, told, begun, ends: this.sim.pos }
  }

  /** What comes now is told here for the first time. */
  private begin(): void {
    const { role } = this.route
    if (role === 'solution' || role === 'near-miss') {
      if (this.alert !== null) this.ring()
      const [goal] = this.outline.goals
      if (goal?.action.does === 'goal' && goal.action.condition.test(this.now))
        throw new BrokenStory(
          goal.line,
          `${quoted(goal.action.condition.text)} is true before anybody has done anything`,
        )
      this.goals.look(this.now)
      this.later = laterOf(this.outline).map(({ after, line }) => ({ at: this.sim.pos.at + after, line }))
    }
    this.begun = { pos: this.sim.pos, inputs: this.runner.inputs.length }
    this.isTelling = true
  }

  private end(): void {
    const { role } = this.route
    const { sim, runner, goals, outline } = this
    if (role === 'told' && this.alert !== null) this.ring()
    if (role !== 'solution' && role !== 'near-miss') return runner.finish()
    runner.finish()
    for (let next = this.later[0]; next !== undefined && !goals.areReached; next = this.later[0]) {
      runner.runUntil(() => goals.areReached, next.at)
      this.later.shift()
      runner.runLine(next.line)
    }
    const end = sim.pos.at + (this.alert === null ? AFTERWARDS : AFTER_AN_ALERT)
    runner.runUntil(() => goals.areReached, end)
    const goal = outline.goals[goals.reached]
    if (role === 'solution' && goal?.action.does === 'goal')
      throw new BrokenStory(goal.line, `the solution does not reach ${quoted(goal.action.condition.text)}`)
    const [first] = this.steps.slice(this.route.from)
    if (role === 'near-miss' && goal === undefined)
      throw new BrokenStory(first?.kind === 'line' ? first.line : 1, 'this near miss reaches the goal')
  }

  private ring(): void {
    if (this.alert === null || untilItRings(this.sim, this.alert, () => this.look()) !== null) return
    throw new BrokenStory(1, `the alert ${this.alert} does not ring`)
  }

  private line(step: Step & { readonly kind: 'line' }, i: number): void {
    const { action, text, line } = step
    while ((this.later[0]?.at ?? Infinity) <= this.sim.pos.at)
      for (const due of this.later.splice(0, 1)) this.runner.runLine(due.line)
    const from = this.sim.pos
    let printed = ''
    switch (action.does) {
      case 'set':
        break
      case 'wait':
        this.wait(action.condition, line)
        this.asked.push(action.condition)
        this.watchFrom(i + 1)
        break
      case 'check':
        this.asked.push(action.condition)
        if (i >= this.route.from) this.check(action.condition, line)
        return
      case 'lab':
        printed = this.lab(action.line, i)
        break
      case 'at':
        return this.recorded(action, step)
      default:
        return
    }
    this.lines.push({ text, line, printed, from, to: this.sim.pos })
  }

  private recorded({ pos, given }: RecordedLine, { text, line }: ParsedLine): void {
    const { sim, runner, named } = this
    if (pos.at < sim.pos.at)
      throw new BrokenStory(line, `this moment is over: the run is at ${printMicros(sim.pos.at)}`)
    runner.runTo(pos)
    const done = { text, line, printed: '', from: sim.pos }
    if (given === null) return void this.lines.push({ ...done, to: sim.pos })
    for (const { name } of sim.members) named.add(name)
    const input = readRecorded(given, [...named])
    if (!input.ok) throw new BrokenStory(line, input.error)
    for (const name of newMembersOf(input.value, [...named])) named.add(name)
    this.how.budget.spendLine(sim)
    const refusal = runner.act(input.value)
    if (refusal !== null && this.how.without === undefined) throw new BrokenStory(line, refusal)
    this.lines.push({ ...done, text: inputText(input.value), to: sim.pos })
  }

  private wait(condition: Condition, line: number): void {
    const { text, past } = condition
    if (condition.test(this.now) && this.watched?.wasFalse !== true)
      throw new BrokenStory(
        line,
        `${quoted(text)} has been true ${this.trueSince(condition)}: nothing happened that this line waits for`,
      )
    if (
      !this.runner.runUntil(() => condition.test(this.now), this.sim.pos.at + PATIENCE) &&
      !condition.test(this.now)
    )
      throw new BrokenStory(
        line,
        past === null
          ? `a minute went by, and ${quoted(text)} was never true: ${condition.instead(this.now)}`
          : `a minute went by, and ${past}`,
      )
    this.checks.push(text)
  }

  private check(condition: Condition, line: number): void {
    const { text } = condition
    if (!condition.test(this.now))
      throw new BrokenStory(line, `${quoted(text)} is not true here: ${condition.instead(this.now)}`)
    this.checks.push(text)
  }

  /** Returns what the line has printed. */
  private lab(parsed: LabLine, i: number): string {
    const { runner, route, how } = this
    const next = this.steps[i + 1]
    const waited = next?.kind === 'line' && /^wait until /.test(next.text)
    const line = waited ? inBackground(parsed) : parsed
    how.budget.spendLine(this.sim)
    const started = this.typed.start(line, this.sim.pos.at)
    const { refused, exit, stderr, stdout } = runner.runLine(line)
    started.end(exit, stdout, stderr)
    this.look()
    // Without the line that decides, others may make no sense: that proves nothing.
    if (how.without !== undefined) return ''
    if (refused !== undefined) throw new BrokenStory(parsed.no, refused.replace(/^line \d+: /, ''))
    const { kind } = line.action
    const isDone = kind === 'input' && exit === 0 && / already$/.test(stdout.trim())
    if (isDone && route.role !== 'solution' && route.role !== 'near-miss')
      throw new BrokenStory(parsed.no, stdout.trim())
    if (exit === EXIT_BAD_ARGUMENTS || (exit !== 0 && kind === 'wait-until'))
      throw new BrokenStory(parsed.no, stderr.trim())
    if (kind === 'wait' || kind === 'wait-until') this.watchFrom(i + 1)
    return stdout + stderr
  }

  private say(place: number, i: number): void {
    const said = this.outline.said[place] as SaidOutline
    const facts = Object.fromEntries([...said.places].map(([text, read]) => [text, read(this.now)]))
    const empty = Object.keys(facts).find((text) => facts[text] === null)
    if (empty !== undefined && i >= this.route.from)
      throw new BrokenStory(said.line, `{${empty}} says nothing here: the run has none yet`)
    const { pos } = this.sim
    const lit = litAt(this.now, said)
    const fades = this.standing === null ? null : (this.standing.fades ?? pos)
    const moment = { pos, facts, lit, checks: this.checks, beside: this.besideNow(), fades }
    if (i >= this.route.from) {
      this.told.set(place, moment)
      this.how.told?.set(place, moment)
    }
    this.checks = []
    this.since = this.sim.trace.length - 1
    this.stopPos = pos
    this.now = this.read()
    // What an answer says as things stand is said of the same moment, and the stop's own sentence stays the one before.
    if (this.outline.stops.some((stop) => stop.said === place) || said.last !== null) {
      const places = said.say.flatMap(({ kind, text }) =>
        kind === 'place' ? (said.places.get(text) ?? []) : [],
      )
      this.standing = new Standing(this.sim, this.now, this.asked, places)
    }
    this.asked = []
    this.watchFrom(i + 1)
  }

  /** The run beside as it stands now. */
  private secondNow({ config }: Second): { readonly recording: Recording; readonly now: StoryNow } {
    const recording = { ...this.recording, config, inputs: [...this.runner.inputs] }
    const how = { until: this.sim.pos, since: this.stopPos, like: this.now, budget: this.how.budget }
    return { recording, now: playBeside(recording, how) }
  }

  private besideNow(): Beside | null {
    if (this.second === null) return null
    const { recording, now } = this.secondNow(this.second)
    const [own, other] = [this.now.m, now.m]
    return {
      recording,
      keys: this.second.keys,
      differences: differencesOf([own, other]),
      broken: [own.broken.length > 0, other.broken.length > 0],
    }
  }

  private beside(step: Step & { readonly kind: 'beside' }): void {
    const own = step.lines.filter(({ action }) => action.does === 'set')
    const isOwn = (set: ParsedLine): boolean => own.some((one) => keyOf(one) === keyOf(set))
    const config = configOf(
      [...this.sets.filter((set) => !isOwn(set)), ...own.filter((set) => !/=$/.test(set.text))],
      this.how,
    )
    this.second = { config, keys: own.map(keyOf) }
    const { now } = this.secondNow(this.second)
    for (const { action, line } of step.lines) {
      if (action.does === 'set') continue
      if (action.does !== 'check')
        throw new BrokenStory(line, 'a block beside the run has only lines with "set" and "check"')
      const { text } = action.condition
      if (!action.condition.test(now))
        throw new BrokenStory(
          line,
          `${quoted(text)} is not true in the run beside: ${action.condition.instead(now)}`,
        )
      this.checks.push(`beside: ${text}`)
    }
  }

  /** From here on it is noticed whether what the next `wait until` waits for was false. */
  private watchFrom(i: number): void {
    this.watched = null
    for (const step of this.steps.slice(i)) {
      if (step.kind !== 'line') return
      if (step.action.does !== 'wait' || step.line === this.how.without) continue
      const { condition } = step.action
      this.watched = { condition, wasFalse: !condition.test(this.now) }
      return
    }
  }

  /** After every step. */
  private look(): void {
    this.how.budget.spend(this.sim)
    this.now = this.read()
    this.standing?.look(this.sim, this.now)
    const { watched } = this
    if (watched !== null && !watched.wasFalse) watched.wasFalse = !watched.condition.test(this.now)
    if (this.isTelling) this.goals.look(this.now)
    const { follow } = this.how
    if (follow !== undefined)
      this.followed = follow.test(this.now) ? (this.followed ?? { since: this.current }) : null
  }

  private read(): StoryNow {
    const { typed, since, reader } = this
    const m = reader.read(this.sim)
    return {
      m,
      since,
      leaderless: reader.leaderless,
      began: (line) => typed.began(line),
      typed: (command) => typed.newest(command),
    }
  }

  /** `since line 4`: plays the route once more to see when it came true. */
  private trueSince(condition: Condition): string {
    const { outline, route, alert, how } = this
    if (how.follow !== undefined) return ''
    const again = new RoutePlay(outline, route, alert, { ...how, follow: condition })
    try {
      again.play()
    } catch (error) {
      // It breaks where this one has broken.
      if (!(error instanceof BrokenStory)) throw error
    }
    const line = again.followed?.since ?? 0
    return line === 0 ? 'from the beginning' : `since line ${line}`
  }

  private within(line: number, act: () => void): void {
    try {
      act()
    } catch (error) {
      throw error instanceof BudgetSpent ? new BrokenStory(line, error.message) : error
    }
  }
}

/** The cluster that the `set` lines ask for. */
function configOf(sets: readonly ParsedLine[], { release = NEWEST, settings = {} }: HowTold): ClusterConfig {
  let config = defaultConfig(3, release)
  for (const { action, line } of sets) {
    if (action.does !== 'set') continue
    const made = applyAssignment(config, action.assignment)
    if (!made.ok) throw new BrokenStory(line, made.error)
    config = made.value
  }
  for (const [key, value] of Object.entries(settings)) {
    const made = applySetting(config, key, value)
    if (!made.ok) throw new BrokenStory(1, made.error)
    config = made.value
  }
  const refusal = refusesConfig(config)
  if (refusal !== null) throw new BrokenStory(sets.at(-1)?.line ?? 1, refusal)
  return config
}

function lineOf({ said }: Outline, step: Step | undefined): number {
  return (step?.kind === 'said' ? said[step.said] : step)?.line ?? 1
}

function keyOf({ text }: ParsedLine): string {
  return text.replace(/^set\s+/, '').split('=')[0] ?? ''
}

function inBackground(line: LabLine): LabLine {
  const action: LabAction =
    line.action.kind === 'etcdctl' ? { ...line.action, background: true } : line.action
  return { ...line, action }
}

/** A condition may have quotes of its own. */
function quoted(text: string): string {
  return text.includes('"') ? `“${text}”` : `"${text}"`
}
