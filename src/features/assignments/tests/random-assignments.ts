import { defined } from '../../../base/assert.ts'
import { Rng } from '../../../base/rng.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import { Simulation } from '../../../sim/cluster/simulation.ts'
import { gradeExerciseRun } from '../../../sim/story/grade-run.ts'
import { makeAssignment } from '../worker/make-assignment.ts'
import { playStory } from '../../../sim/story/play-story.ts'
import type { Input } from '../../../model/input/input.ts'
import { formatPos } from '../../../model/position-text.ts'
import { posAtEndOfInstant, type Pos } from '../../../model/position.ts'
import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { encodeRecording } from '../../../model/recording/encode-recording.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../../../model/recording/recording.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { decodeStoryFromUrl } from '../../../model/story/guide.ts'
import { formatStoryError } from '../../../model/story/page.ts'
import { parseRecordedInputLine, validateRecordedLineInput } from '../../../model/story/recorded-line.ts'
import { toSolutionStats } from '../model/solution-stats.ts'
import { formatAssignmentMarkdown } from '../model/write-page.ts'
import { ChaosGenerator, CHAOS_WEIGHTS, inputsToHealAllFaults } from '../../../../tests/support/fuzz/chaos.ts'

/** An assignment generated from a random run and verified against that run. */
export interface RandomAssignment {
  /** URL hashes (`story=…`) of the assignment, with and without its solution. */
  readonly hash: string
  readonly hashWithoutSolution: string
  readonly begins: Pos
  /** Trace hash of the author's run at the point where the assignment starts. */
  readonly traceHash: string
}

const FAULTS_UNTIL = 1_500_000
const DESCRIPTION = 'Two members do not answer, and the others seem to run. Still nothing can be written.'

/**
 * Generates an assignment from a random run, or returns null if the run yields none. Throws if its solution does not
 * solve it, or if it starts in a different state.
 */
export function randomAssignment(seed: number): RandomAssignment | null {
  const recording = shortRun(seed)
  const rng = Rng.fromSeed(seed).fork('task')
  const recoveryIndex = recording.inputs.findIndex(({ pos }) => pos.at === FAULTS_UNTIL)
  if (recoveryIndex < 0) return null
  const setupLength = Math.max(0, recoveryIndex - (rng.chance(1, 4) ? rng.below(4) : 0))
  const goal = rng.pick([
    'writes are answered',
    'somebody leads',
    'everybody is up to date',
    'n1 leads',
    'n2 leads',
  ])
  const offer = makeAssignment({
    recording,
    setupLength,
    goal,
  })
  if (!offer.ok) throw new Error(`seed ${seed}: ${offer.error}`)
  if (offer.value.result === null) return null
  const { script, summary } = offer.value.result
  const words = {
    title: 'Who took the leader away?',
    assignment: 'Fix it.',
    description: DESCRIPTION,
  } as const
  const [id = '', idWithoutSolution = ''] = [true, false].map((includesSolution) =>
    compressTextForUrl(
      formatAssignmentMarkdown(script, { ...words, includesSolution, stats: toSolutionStats(summary) }),
    ),
  )
  // From here on, use only the link's contents, with a different seed from the author's.
  const found = decodeStoryFromUrl({ kind: 'story', id })
  const text = found.ok ? found.value.text : ''
  const played = playStory(text, { seed: seed + 1, untrusted: true })
  if (!played.ok) throw new Error(`seed ${seed}: ${formatStoryError(played.error)}`)
  const start = defined(played.value.runs[0], 'a task has a run').recording
  const { begins } = defined(played.value.task, 'it is a task')
  const traceHash = hashAt(
    { ...recording, inputs: recording.inputs.slice(0, setupLength) },
    offer.value.begins,
  )
  if (hashAt(start, begins) !== traceHash) throw new Error(`seed ${seed}: the task opens at another moment`)
  const { attempt, until } = followSolution(start, text)
  const grade = gradeExerciseRun(text, attempt, until)
  if (!grade.ok || !grade.value.solved)
    throw new Error(`seed ${seed}: its own solution does not solve it:\n${text}`)
  return { hash: `story=${id}`, hashWithoutSolution: `story=${idWithoutSolution}`, begins, traceHash }
}

/**
 * Generates a short run: random faults and requests, a crash, then the recovery. Most clusters are small with slow
 * heartbeats, which is cheap to simulate.
 */
function shortRun(seed: number): Recording {
  const rng = Rng.fromSeed(seed).fork('run')
  const small = {
    ...defaultAppClusterConfig(3, '3.6'),
    heartbeatMs: 400,
    electionMs: 2000,
    workload: rng.chance(1, 4) ? 1 : 0,
  }
  const config =
    seed % 25 === 0 ? defaultAppClusterConfig(5, rng.pick(['3.4', '3.5', '3.7'] as const)) : small
  const sim = Simulation.create(seed, config)
  const chaos = new ChaosGenerator(rng, CHAOS_WEIGHTS, 400_000)
  const inputs: RecordedInput[] = []
  const act = (at: number, make: () => Input | null): void => {
    while ((sim.nextAt() ?? Infinity) <= at) sim.step()
    sim.advanceTo(at)
    const input = make()
    if (input === null || sim.validate(input) !== null) return
    inputs.push({ pos: sim.pos, input })
    sim.apply(input)
  }
  act(100_000, () => ({ kind: 'campaign', member: 'n1' }))
  for (let at = 200_000; at < FAULTS_UNTIL - 1; at += chaos.nextGap()) act(at, () => chaos.next(sim))
  act(FAULTS_UNTIL - 1, () => ({ kind: 'crash', member: rng.pick(sim.members).name }))
  const isNeeded = ({ kind }: Input): boolean =>
    ['restart', 'resume', 'heal'].includes(kind) || inputs.some(({ input }) => input.kind === kind)
  for (const input of inputsToHealAllFaults(sim).filter(isNeeded)) act(FAULTS_UNTIL, () => input)
  return { version: RECORDING_VERSION, seed, config, inputs }
}

function hashAt(recording: Recording, pos: Pos): string {
  const player = RecordingPlayer.start(recording)
  player.runTo(pos)
  return player.sim.hash()
}

/** Returns the run of a user who follows the assignment's solution. */
function followSolution(
  start: Recording,
  text: string,
): { readonly attempt: Recording; readonly until: Pos } {
  const lines = (/```lab solution\n([^]*?)\n```/.exec(text)?.[1] ?? '').split('\n').flatMap((line) => {
    const parsed = parseRecordedInputLine(line.slice('at '.length))
    return parsed.ok ? [parsed.value] : []
  })
  const memberNames = [
    ...new Set(text.match(/\b[nm]\d+\b/g)),
    ...start.config.initialCluster.map(({ name }) => name),
  ]
  const userInputs = lines.flatMap(({ pos, rawInput }) => {
    const input = rawInput === null ? null : validateRecordedLineInput(rawInput, memberNames)
    return input?.ok === true ? [{ pos, input: input.value }] : []
  })
  return {
    attempt: { ...start, inputs: [...start.inputs, ...userInputs] },
    until: defined(lines.at(-1), 'it ends').pos,
  }
}

/** Returns a run of five members in which three crash and the author then restarts them. */
export function crashAndRestartRecording(): Recording {
  const at = (seconds: number, kind: 'crash' | 'restart', member: string) => ({
    pos: posAtEndOfInstant(seconds * 1_000_000),
    input: { kind, member },
  })
  const down = ['n1', 'n2', 'n3']
  const inputs = [
    ...down.map((name) => at(4, 'crash', name)),
    ...down.map((name, i) => at(9 + i, 'restart', name)),
  ]
  return { version: RECORDING_VERSION, seed: 12, config: defaultAppClusterConfig(5, '3.6'), inputs }
}

/**
 * Returns students' submission links for the `crashAndRestartRecording` assignment: a mix of full fixes, partial fixes
 * and wrong actions, with a few invalid links.
 */
export function sampleSubmissionLinks(text: string, students: number): readonly string[] {
  const played = playStory(text, { seed: 1 })
  if (!played.ok) throw new Error(formatStoryError(played.error))
  const start = defined(played.value.runs[0], 'a task has a run').recording
  const { begins } = defined(played.value.task, 'it is a task')
  return Array.from({ length: students }, (_, i) => {
    const rng = Rng.fromSeed(i)
    const restarts = ['n1', 'n2', 'n3'].map((member): Input => ({ kind: 'restart', member }))
    const other: Input = { kind: 'crash', member: 'n4' }
    const done = rng.pick([restarts, restarts, restarts, restarts.slice(1), restarts.slice(2), [other]])
    let at = begins.at
    const userInputs = done.map((input) => ({
      pos: posAtEndOfInstant((at += rng.between(1, 6000) * 1000)),
      input,
    }))
    const config = i % 27 === 26 ? { ...start.config, checkQuorum: false } : start.config
    const r = encodeRecording({ ...start, config, inputs: [...start.inputs, ...userInputs] })
    const link = `https://etcdscope.example/#v=1&story=${compressTextForUrl(text)}&t=${formatPos(posAtEndOfInstant(at + 10_000_000))}&r=${r}`
    return `student ${i + 1} ${i % 40 === 12 ? link.slice(0, -40) : link}`
  })
}

/** Returns the story page of the assignment made from `crashAndRestartRecording`. */
export function sampleAssignmentPage(): string {
  const goal = 'writes are answered and everybody is up to date'
  const offer = makeAssignment({
    recording: crashAndRestartRecording(),
    setupLength: 3,
    goal,
  })
  const { script } = defined(offer.ok ? offer.value.result : null, 'it makes a task')
  const words = {
    title: 'Three are gone',
    assignment: 'Make writes succeed, and bring every member up to date.',
    description: DESCRIPTION,
  }
  return formatAssignmentMarkdown(script, { ...words, includesSolution: true, stats: null })
}
