import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { CHECKERS } from '../src/sim/cluster/checkers/index.ts'
import { CommittedLog } from '../src/sim/cluster/checkers/committed-log.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { stateOf } from './state-of.ts'
import { Alerts } from '../src/model/metrics/alerts.ts'
import { Scrapes } from '../src/model/metrics/scrapes.ts'
import { endOf, type Pos } from '../src/model/position.ts'
import { defaultConfig } from '../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../src/model/recording/recording.ts'
import { MINORS } from '../src/model/releases/release-name.ts'
import { Outcomes } from '../src/model/explain/outcomes.ts'
import { RunWatch } from '../src/worker/watch-run.ts'
import { openedOf, recorded } from './recordings/play.ts'

const RECORDINGS = recorded().filter((_, place) => place % 40 === 0)

type Cloned = Record<string, unknown> & { clone(of?: unknown): Cloned }

/** Whatever is asked of it, it is itself: a value that every copy can be made of, and found in. */
const MARK: unknown = new Proxy(() => MARK, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => 1 : MARK),
})

/** What no clone takes over, and why. */
const MADE_ANEW: readonly string[] = [
  // Of one step, and empty behind it.
  'Cluster.unreachable',
  'Cluster.dying',
  // Made of the members, who are clones themselves.
  'Cluster.hosts',
  'Cluster.byName',
  'Cluster.byId',
  // Made of the configuration.
  'LedStretches.window',
]

test('every field of whatever has a clone is in its clone', () => {
  // Some classes are those of one release.
  const runs = MINORS.map((release) => {
    const config = defaultConfig(3, release)
    const run = new Watched({ version: RECORDING_VERSION, seed: 1, config, inputs: [] })
    run.runTo(endOf(5_000_000))
    return run
  })
  const all = reachable([...runs, new CommittedLog(), new Alerts()])
  const found = new Map<string, Cloned>()
  for (const thing of all) if (isCloned(thing)) found.set(thing.constructor.name, thing)
  found.delete(Watched.name)
  expect([...found.keys()].sort()).toEqual(classesWithClone())
  expect([...found.values()].flatMap(forgotten).sort()).toEqual([...MADE_ANEW].sort())
})

test('a clone and its original never notice each other, and go on alike', () => {
  for (const { recording } of RECORDINGS) {
    const { end, ...opened } = openedOf(recording)
    const original = new Watched(opened)
    original.runTo({ at: Math.floor(end.at / 2), seq: 0 })
    const clone = original.clone()
    const then = clone.state()
    expect(then).toEqual(original.state())
    original.runTo(end)
    expect(clone.state()).toEqual(then)
    const last = original.state()
    clone.runTo(end)
    expect(clone.state()).toEqual(last)
    expect(original.state()).toEqual(last)
  }
})

/** A run, and all that looks on. */
class Watched {
  constructor(
    recording: Recording,
    private readonly player = Player.start(recording),
    private readonly watch = RunWatch.start(recording, CHECKERS),
    private readonly scrapes = new Scrapes(recording.config),
    private readonly outcomes = new Outcomes(),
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

  clone(): Watched {
    const { player, watch, scrapes, outcomes } = this
    return new Watched(player.recording, player.clone(), watch.clone(), scrapes.clone(), outcomes.clone())
  }

  state(): unknown {
    return stateOf([this.player.sim, this.watch.episodes, this.scrapes, this.outcomes])
  }
}

/** Fields whose value a clone does not have, whatever it is. */
function forgotten(thing: Cloned): readonly string[] {
  return Object.keys(thing)
    .filter((name) => {
      const was = thing[name]
      const survives = (mark: unknown): boolean => {
        thing[name] = mark
        try {
          return isMarked(thing.clone(MARK)[name], mark)
        } catch {
          return false
        } finally {
          thing[name] = was
        }
      }
      return typeof was === 'boolean' ? ![true, false].every(survives) : !marksLike(was).some(survives)
    })
    .map((name) => `${thing.constructor.name}.${name}`)
}

function marksLike(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [4321]
  if (typeof value === 'bigint') return [4321n]
  if (typeof value === 'string') return ['marked']
  if (Array.isArray(value)) return [[MARK]]
  if (value instanceof Map) return [new Map([[MARK, MARK]])]
  if (value instanceof Set) return [new Set([MARK])]
  if (typeof value !== 'object' || value === null) return [MARK]
  return [MARK, { ...value }, Object.fromEntries(Object.keys(value).map((name) => [name, MARK]))]
}

/** The mark itself, or a copy of it with the same parts. */
function isMarked(value: unknown, mark: unknown): boolean {
  if (value === mark || value === MARK) return true
  if (typeof value !== 'object' || value === null) return false
  const parts = value instanceof Map || value instanceof Set ? [...value.keys()] : Object.values(value)
  return parts.length > 0 && parts.every((part) => part === MARK)
}

function isCloned(thing: object): thing is Cloned {
  return 'clone' in thing && Object.getPrototypeOf(thing) !== Object.prototype
}

function reachable(roots: readonly object[]): ReadonlySet<object> {
  const found = new Set<object>()
  const next: unknown[] = [...roots]
  while (next.length > 0) {
    const thing = next.pop()
    if (typeof thing !== 'object' || thing === null || found.has(thing)) continue
    found.add(thing)
    if (thing instanceof Map) next.push(...thing.keys(), ...thing.values())
    else if (thing instanceof Set) next.push(...thing)
    else if (!ArrayBuffer.isView(thing)) next.push(...(Object.values(thing) as unknown[]))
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
