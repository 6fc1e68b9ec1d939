import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { INVARIANT_CHECKERS } from '../src/sim/cluster/checkers/index.ts'
import { CommittedLog } from '../src/sim/cluster/checkers/committed-log.ts'
import { RecordingPlayer } from '../src/sim/cluster/player.ts'
import { deepSnapshotObject } from './state-snapshot.ts'
import { AlertEvaluator } from '../src/model/metrics/alerts.ts'
import { MetricsScraper } from '../src/model/metrics/metrics-scraper.ts'
import { posAtEndOfInstant, type Pos } from '../src/model/position.ts'
import { defaultClusterConfig } from '../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../src/model/recording/recording.ts'
import { MINOR_VERSIONS } from '../src/model/releases/release-name.ts'
import { WriteOutcomeIndex } from '../src/model/explain/write-outcomes.ts'
import { RunAnalyzer } from '../src/worker/run-analyzer.ts'
import { parseGoldenRecording, readGoldenRecordings } from './recordings/play.ts'
import { Rehearsal } from '../src/worker/plan/rehearsal.ts'
import { SymptomTracker } from '../src/worker/panels/drill.ts'

const RECORDINGS = readGoldenRecordings().filter((_, index) => index % 40 === 0)

type Cloneable = Record<string, unknown> & { clone(of?: unknown): Cloneable }

/**
 * A sentinel that returns itself for every property and call, so that it survives any way of copying and can be found
 * in the copy.
 */
const SENTINEL: unknown = new Proxy(() => SENTINEL, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => 1 : SENTINEL),
})

/** Fields that `clone` deliberately does not copy, grouped by reason. */
const UNCOPIED_FIELDS: readonly string[] = [
  // Used only within a step, and empty afterward.
  'SimClusterState.unreachable',
  'SimClusterState.pendingExits',
  // Rebuilt from the cloned members.
  'SimClusterState.hosts',
  'SimClusterState.byName',
  'SimClusterState.byId',
  // Derived from the config.
  'LeaderIntervalTracker.window',
]

test('every class with a clone method copies all of its fields', () => {
  // Some classes are used only by one release, so run them all.
  const runs = MINOR_VERSIONS.map((release) => {
    const config = defaultClusterConfig(3, release)
    const run = new ObservedRun({ version: RECORDING_VERSION, seed: 1, config, inputs: [] })
    run.runTo(posAtEndOfInstant(5_000_000))
    return run
  })
  const all = reachable([
    ...runs,
    new CommittedLog(),
    new AlertEvaluator(),
    new SymptomTracker(),
    new Rehearsal(
      RecordingPlayer.start({
        version: RECORDING_VERSION,
        seed: 1,
        config: defaultClusterConfig(3),
        inputs: [],
      }).sim,
    ),
  ])
  const found = new Map<string, Cloneable>()
  for (const object of all) if (isCloneable(object)) found.set(object.constructor.name, object)
  found.delete(ObservedRun.name)
  expect([...found.keys()].sort()).toEqual(classesWithClone())
  expect([...found.values()].flatMap(findUncopiedFields).sort()).toEqual([...UNCOPIED_FIELDS].sort())
})

test('a clone is independent of its original and continues identically', () => {
  for (const { recording } of RECORDINGS) {
    const { end, ...opened } = parseGoldenRecording(recording)
    const original = new ObservedRun(opened)
    original.runTo({ at: Math.floor(end.at / 2), seq: 0 })
    const clone = original.clone()
    const stateAtClone = clone.state()
    expect(stateAtClone).toEqual(original.state())
    original.runTo(end)
    expect(clone.state()).toEqual(stateAtClone)
    const last = original.state()
    clone.runTo(end)
    expect(clone.state()).toEqual(last)
    expect(original.state()).toEqual(last)
  }
})

/** A run together with all of its observers. */
class ObservedRun {
  constructor(
    recording: Recording,
    private readonly player = RecordingPlayer.start(recording),
    private readonly watch = RunAnalyzer.start(recording, INVARIANT_CHECKERS),
    private readonly scrapes = new MetricsScraper(recording.config),
    private readonly outcomes = new WriteOutcomeIndex(),
  ) {}

  runTo(pos: Pos): void {
    this.player.runTo(pos, (sim) => {
      for (const event of sim.trace.since(this.watch.traced)) {
        this.scrapes.observe(event)
        this.outcomes.observe(event)
      }
      this.watch.observe(sim)
    })
  }

  clone(): ObservedRun {
    const { player, watch, scrapes, outcomes } = this
    return new ObservedRun(player.recording, player.clone(), watch.clone(), scrapes.clone(), outcomes.clone())
  }

  state(): unknown {
    return deepSnapshotObject([this.player.sim, this.watch.episodes, this.scrapes, this.outcomes])
  }
}

/** Returns the fields of an object that its `clone` method fails to copy. */
function findUncopiedFields(object: Cloneable): readonly string[] {
  return Object.keys(object)
    .filter((name) => {
      const was = object[name]
      const survives = (mark: unknown): boolean => {
        object[name] = mark
        try {
          return isMarked(object.clone(SENTINEL)[name], mark)
        } catch {
          return false
        } finally {
          object[name] = was
        }
      }
      return typeof was === 'boolean' ? ![true, false].every(survives) : !marksLike(was).some(survives)
    })
    .map((name) => `${object.constructor.name}.${name}`)
}

function marksLike(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [4321]
  if (typeof value === 'bigint') return [4321n]
  if (typeof value === 'string') return ['marked']
  if (Array.isArray(value)) return [[SENTINEL]]
  if (value instanceof Map) return [new Map([[SENTINEL, SENTINEL]])]
  if (value instanceof Set) return [new Set([SENTINEL])]
  if (typeof value !== 'object' || value === null) return [SENTINEL]
  return [SENTINEL, { ...value }, Object.fromEntries(Object.keys(value).map((name) => [name, SENTINEL]))]
}

/** Returns whether `value` is the sentinel, or a copy that contains only the sentinel. */
function isMarked(value: unknown, mark: unknown): boolean {
  if (value === mark || value === SENTINEL) return true
  if (typeof value !== 'object' || value === null) return false
  const parts = value instanceof Map || value instanceof Set ? [...value.keys()] : Object.values(value)
  return parts.length > 0 && parts.every((part) => part === SENTINEL)
}

function isCloneable(object: object): object is Cloneable {
  return 'clone' in object && Object.getPrototypeOf(object) !== Object.prototype
}

function reachable(roots: readonly object[]): ReadonlySet<object> {
  const found = new Set<object>()
  const next: unknown[] = [...roots]
  while (next.length > 0) {
    const object = next.pop()
    if (typeof object !== 'object' || object === null || found.has(object)) continue
    found.add(object)
    if (object instanceof Map) next.push(...object.keys(), ...object.values())
    else if (object instanceof Set) next.push(...object)
    else if (!ArrayBuffer.isView(object)) next.push(...(Object.values(object) as unknown[]))
  }
  return found
}

function classesWithClone(): readonly string[] {
  return readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => readFileSync(`src/${path}`, 'utf8').split(/^(?=(?:export )?class )/m))
    .filter((text) => /^ {2}clone\(/m.test(text))
    .flatMap((text) => /^(?:export )?class (\w+)/.exec(text)?.[1] ?? [])
    .sort()
}
