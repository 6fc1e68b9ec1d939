import { defined } from '../src/base/assert.ts'
import { Rng } from '../src/base/rng.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { Simulation } from '../src/sim/cluster/simulation.ts'
import { runUntil } from '../src/sim/story/until-it-rings.ts'
import { gradeRun } from '../src/sim/story/grade-run.ts'
import { makeTask } from '../src/sim/story/make-task.ts'
import { playStory } from '../src/sim/story/play-story.ts'
import type { Input } from '../src/model/input/input.ts'
import { printPos } from '../src/model/position-text.ts'
import { endOf, type Pos } from '../src/model/position.ts'
import { pageConfig } from '../src/model/recording/config.ts'
import { encodeRecording } from '../src/model/recording/encode-recording.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../src/model/recording/recording.ts'
import { encodeText } from '../src/model/recording/text-link.ts'
import { linkedText } from '../src/model/story/guide.ts'
import { faultText } from '../src/model/story/page.ts'
import { parseRecordedLine, readRecorded } from '../src/model/story/recorded-line.ts'
import { figuresOf } from '../src/model/story/task-figures.ts'
import { taskPage } from '../src/model/story/write-page.ts'
import { Chaos, CHAOS_WEIGHTS, healingInputs } from '../src/sim/fuzz/chaos.ts'

/** A task that was made of a random run, and held against that run. */
export interface RandomTask {
  /** `story=…`, with the solution and without it. */
  readonly hash: string
  readonly forAClass: string
  readonly begins: Pos
  /** Of the author's own run, where the task begins. */
  readonly traceHash: string
}

const FAULTS_UNTIL = 1_500_000
const WORDS = 'Two members do not answer, and the others seem to run. Still nothing can be written.'

/** null where the run offers no task. Throws where one is offered that its solution does not solve, or that opens elsewhere. */
export function randomTask(seed: number): RandomTask | null {
  const recording = shortRun(seed)
  const rng = Rng.fromSeed(seed).fork('task')
  const mends = recording.inputs.findIndex(({ pos }) => pos.at === FAULTS_UNTIL)
  if (mends < 0) return null
  const cut = Math.max(0, mends - (rng.chance(1, 4) ? rng.below(4) : 0))
  const goal = rng.pick([
    'writes are answered',
    'somebody leads',
    'everybody is up to date',
    'n1 leads',
    'n2 leads',
  ])
  const offer = makeTask({
    recording,
    cut,
    waitsForAlert: false,
    alert: null,
    goal,
    covered: rng.chance(1, 2),
  })
  if (!offer.ok) throw new Error(`seed ${seed}: ${offer.error}`)
  if (offer.value.made === null) return null
  const { script, way } = offer.value.made
  const words = {
    lang: 'en',
    title: 'Who took the leader away?',
    assignment: 'Mend it.',
    words: WORDS,
  } as const
  const [id = '', atHome = ''] = [true, false].map((travels) =>
    encodeText(taskPage(script, { ...words, travels, figures: figuresOf(way) })),
  )
  // From here on only what the link holds, on a seed that is not the author's.
  const found = linkedText({ kind: 'story', id })
  const text = found.ok ? found.value.text : ''
  const played = playStory(text, { seed: seed + 1, stranger: true })
  if (!played.ok) throw new Error(`seed ${seed}: ${faultText(played.error)}`)
  const start = defined(played.value.runs[0], 'a task has a run').recording
  const { begins } = defined(played.value.task, 'it is a task')
  const traceHash = hashAt({ ...recording, inputs: recording.inputs.slice(0, cut) }, offer.value.begins)
  if (hashAt(start, begins) !== traceHash) throw new Error(`seed ${seed}: the task opens at another moment`)
  const { attempt, until } = following(start, text)
  const grade = gradeRun(text, attempt, until)
  if (!grade.ok || !grade.value.solved)
    throw new Error(`seed ${seed}: its own solution does not solve it:\n${text}`)
  return { hash: `story=${id}`, forAClass: `story=${atHome}`, begins, traceHash }
}

/** Faults and requests of the swarm, a crash, and then what mends it. Most clusters are small and have slow hearts, which is cheap. */
function shortRun(seed: number): Recording {
  const rng = Rng.fromSeed(seed).fork('run')
  const small = {
    ...pageConfig(3, '3.6'),
    heartbeatMs: 400,
    electionMs: 2000,
    workload: rng.chance(1, 4) ? 1 : 0,
  }
  const config = seed % 25 === 0 ? pageConfig(5, rng.pick(['3.4', '3.5', '3.7'] as const)) : small
  const sim = Simulation.create(seed, config)
  const chaos = new Chaos(rng, CHAOS_WEIGHTS, 400_000)
  const inputs: RecordedInput[] = []
  const act = (at: number, make: () => Input | null): void => {
    runUntil(sim, at)
    const input = make()
    if (input === null || sim.refuses(input) !== null) return
    inputs.push({ pos: sim.pos, input })
    sim.apply(input)
  }
  act(100_000, () => ({ kind: 'campaign', member: 'n1' }))
  for (let at = 200_000; at < FAULTS_UNTIL - 1; at += chaos.nextGap()) act(at, () => chaos.next(sim))
  act(FAULTS_UNTIL - 1, () => ({ kind: 'crash', member: rng.pick(sim.members).name }))
  const isNeeded = ({ kind }: Input): boolean =>
    ['restart', 'resume', 'heal'].includes(kind) || inputs.some(({ input }) => input.kind === kind)
  for (const input of healingInputs(sim).filter(isNeeded)) act(FAULTS_UNTIL, () => input)
  return { version: RECORDING_VERSION, seed, config, inputs }
}

function hashAt(recording: Recording, pos: Pos): string {
  const player = Player.start(recording)
  player.runTo(pos)
  return player.sim.hash()
}

/** The run of a reader who does what the page's solution says. */
function following(start: Recording, text: string): { readonly attempt: Recording; readonly until: Pos } {
  const lines = (/```lab solution\n([^]*?)\n```/.exec(text)?.[1] ?? '').split('\n').flatMap((line) => {
    const parsed = parseRecordedLine(line.slice('at '.length))
    return parsed.ok ? [parsed.value] : []
  })
  const anybody = [
    ...new Set(text.match(/\b[nm]\d+\b/g)),
    ...start.config.initialCluster.map(({ name }) => name),
  ]
  const own = lines.flatMap(({ pos, given }) => {
    const input = given === null ? null : readRecorded(given, anybody)
    return input?.ok === true ? [{ pos, input: input.value }] : []
  })
  return {
    attempt: { ...start, inputs: [...start.inputs, ...own] },
    until: defined(lines.at(-1), 'it ends').pos,
  }
}

/** Five members, of which three have crashed; their author has started them again. */
export function brokenAndMended(): Recording {
  const at = (seconds: number, kind: 'crash' | 'restart', member: string) => ({
    pos: endOf(seconds * 1_000_000),
    input: { kind, member },
  })
  const down = ['n1', 'n2', 'n3']
  const inputs = [
    ...down.map((name) => at(4, 'crash', name)),
    ...down.map((name, i) => at(9 + i, 'restart', name)),
  ]
  return { version: RECORDING_VERSION, seed: 12, config: pageConfig(5, '3.6'), inputs }
}

/** What a class sends back of the task that `brokenAndMended` makes: of four, one mends all, one a part, and two do something else. */
export function classLinks(text: string, students: number): readonly string[] {
  const played = playStory(text, { seed: 1 })
  if (!played.ok) throw new Error(faultText(played.error))
  const start = defined(played.value.runs[0], 'a task has a run').recording
  const { begins } = defined(played.value.task, 'it is a task')
  return Array.from({ length: students }, (_, i) => {
    const rng = Rng.fromSeed(i)
    const restarts = ['n1', 'n2', 'n3'].map((member): Input => ({ kind: 'restart', member }))
    const other: Input = { kind: 'crash', member: 'n4' }
    const done = rng.pick([restarts, restarts, restarts, restarts.slice(1), restarts.slice(2), [other]])
    let at = begins.at
    const own = done.map((input) => ({ pos: endOf((at += rng.between(1, 6000) * 1000)), input }))
    const config = i % 27 === 26 ? { ...start.config, checkQuorum: false } : start.config
    const r = encodeRecording({ ...start, config, inputs: [...start.inputs, ...own] })
    const link = `https://etcdscope.example/#v=1&story=${encodeText(text)}&t=${printPos(endOf(at + 10_000_000))}&r=${r}`
    return `student ${i + 1} ${i % 40 === 12 ? link.slice(0, -40) : link}`
  })
}

/** The page of that task. */
export function classTask(): string {
  const goal = 'writes are answered and everybody is up to date'
  const offer = makeTask({
    recording: brokenAndMended(),
    cut: 3,
    waitsForAlert: false,
    alert: null,
    goal,
    covered: false,
  })
  const { script } = defined(offer.ok ? offer.value.made : null, 'it makes a task')
  const words = {
    title: 'Three are gone',
    assignment: 'Get writes answered, and every member up to date.',
    words: WORDS,
  }
  return taskPage(script, { ...words, lang: 'en', travels: true, figures: null })
}
