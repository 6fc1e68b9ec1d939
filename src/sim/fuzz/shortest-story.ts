import { fewest } from '../../base/fewest.ts'
import { LabRunner } from '../script/lab-runner.ts'
import type { Violation } from '../cluster/checkers/checker.ts'
import { Simulation } from '../cluster/simulation.ts'
import { defaultConfig } from '../../model/recording/config.ts'
import { parseLabScript } from '../../model/script/lab-script.ts'
import { endOf, type Pos, type SimMicros } from '../../model/position.ts'
import { durationText } from '../../model/position-text.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import { openingOf } from '../../model/script/script-opening.ts'
import { refusesConfig } from '../../model/recording/settings.ts'
import { ClientHistory } from './client-history.ts'
import { settingLines } from '../../model/recording/setting-lines.ts'
import { labSteps, type LabStep } from './lab-steps.ts'
import { CheckerWatch } from './watch-run.ts'

/** What a script without settings of its own runs on, as `run --script` has it. */
const BY_DEFAULT = defaultConfig(3)

/** A script that breaks a promise, played. */
export interface FailingScript {
  readonly script: string
  readonly recording: Recording
  /** Of the violation. */
  readonly at: SimMicros
}

/** A line of the script, '' for none, and the time that passes before it. */
interface Line {
  readonly wait: SimMicros | 'until leader'
  readonly text: string
}
type Lines = readonly Line[]

/** How long after the promise broke in the long run a shorter one may still break it. */
const LATER: SimMicros = 1_000_000
/** Virtual time that all tries together may take. With less a story may stay a little longer. */
const PLAYED_MOST: SimMicros = 8_000_000_000
/** So many of the last steps are tried alone. */
const TAILS = [4, 8, 16, 32]
const UNITS: readonly SimMicros[] = [1_000_000, 100_000, 10_000, 1000]

/**
 * The fewest lines of lab script that still break the promise, with waits as round as they can be; null when lab script cannot say
 * what breaks it. Always the same for the same recording.
 */
export function shortestStory(
  recording: Recording,
  claim: string,
  brokenAt: SimMicros,
): FailingScript | null {
  const { seed, config } = recording
  const end = brokenAt + LATER
  const tell = (lines: Lines): FailingScript | null => storyOf(seed, textOf(lines), claim, endOf(2 * end))
  let played = 0
  const breaks = (lines: Lines): boolean => {
    if (played > PLAYED_MOST) return false
    const story = tell(lines)
    played += story?.at ?? end
    return story !== null
  }
  const settings = settingLines(config, BY_DEFAULT).map((text) => ({ wait: 0, text }))
  const steps = labSteps(recording, brokenAt)
  const tails = TAILS.map((count) => tailOf(steps, count, end))
  const found = [...tails, timed(steps, 0, end)].map((lines) => [...settings, ...lines]).find(breaks)
  if (found === undefined) return null
  return tell(withFewest(withRoundWaits(withFewest(found, breaks), breaks), breaks))
}

/** The script, played until it breaks the promise; null when it has not at `until`. */
export function storyOf(seed: number, script: string, claim: string, until: Pos): FailingScript | null {
  const played = playScript(seed, script, claim, until)
  const broken = played?.violations.find((one) => one.claim === claim)
  return played === null || broken === undefined
    ? null
    : { script, at: broken.at, recording: played.recording }
}

interface Played {
  readonly violations: readonly Violation[]
  readonly recording: Recording
}

/** Plays a script as `run --script` does, until it breaks the promise `claim`, or to `until`; null when it is none. */
export function playScript(seed: number, script: string, claim: string | null, until: Pos): Played | null {
  const lines = parseLabScript(script)
  const opening = openingOf(script, BY_DEFAULT)
  if (!lines.ok || !opening.ok || refusesConfig(opening.value.config) !== null) return null
  const { config } = opening.value
  const sim = Simulation.create(seed, config)
  const history = new ClientHistory()
  const watch = new CheckerWatch(sim, true, history)
  const end = { ...until }
  const look = (): void => {
    watch.observe(sim)
    if (watch.violations.some((one) => one.claim === claim)) Object.assign(end, sim.pos)
  }
  const runner = new LabRunner(sim, look, end)
  runner.runScript(lines.value)
  const unexplained = history.violation()
  const { inputs } = runner
  return {
    violations: unexplained === null ? watch.violations : [...watch.violations, unexplained],
    recording: { version: RECORDING_VERSION, seed, config, inputs },
  }
}

/** The last steps on a new cluster, with the leader that they found. */
function tailOf(steps: readonly LabStep[], count: number, end: SimMicros): Lines {
  const [first, ...others] = steps.slice(-count)
  if (first === undefined) return []
  const transfer = first.leader === null ? '' : `transfer ${first.leader}`
  const begins = [
    { wait: 'until leader', text: transfer },
    { wait: 1_000_000, text: first.line },
  ] as const
  return [...begins, ...timed(others, first.at, end)]
}

/** Steps with the waits before them, the first from `start` on, and one until `end`. */
function timed(steps: readonly LabStep[], start: SimMicros, end: SimMicros): Lines {
  const times = [start, ...steps.map(({ at }) => at)]
  return [...steps, { at: end, line: '' }].map(({ at, line }, i) => ({
    wait: Math.max(0, at - (times[i] ?? at)),
    text: line,
  }))
}

function textOf(lines: Lines): string {
  const texts = lines.flatMap(({ wait, text }) => [
    wait === 0 ? '' : `wait ${wait === 'until leader' ? wait : durationText(wait)}`,
    text,
  ])
  return texts.map((text) => (text === '' ? '' : `${text}\n`)).join('')
}

/** What is left out leaves its wait behind, which joins the next. */
function withFewest(lines: Lines, breaks: (lines: Lines) => boolean): Lines {
  const only = (some: Lines): Lines => {
    const told: Line[] = []
    let waited = 0
    for (const one of lines) {
      const isLast = one === lines.at(-1)
      if (one.wait === 'until leader') waited = 0
      const wait = one.wait === 'until leader' ? one.wait : waited + one.wait
      if (some.includes(one) || isLast || wait === 'until leader') {
        told.push({ wait, text: some.includes(one) ? one.text : '' })
        waited = 0
      } else waited = wait
    }
    return told
  }
  return only(
    fewest(
      lines.filter(({ text }) => text !== ''),
      (some) => breaks(only(some)),
    ),
  )
}

function withRoundWaits(lines: Lines, breaks: (lines: Lines) => boolean): Lines {
  return lines.reduce((told, { wait, text }, i) => {
    if (wait === 0) return told
    const rounded = wait === 'until leader' ? [] : UNITS.map((unit) => Math.round(wait / unit) * unit)
    const waits = [0, 'until leader', ...rounded.filter((round) => round > 0)] as const
    return waits.map((other) => told.with(i, { wait: other, text })).find(breaks) ?? told
  }, lines)
}
