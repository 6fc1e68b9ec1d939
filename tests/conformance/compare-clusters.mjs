import { LabRunner } from '../../src/sim/script/lab-runner.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { Scrapes } from '../../src/model/metrics/scrapes.ts'
import { defaultConfig } from '../../src/model/recording/config.ts'
import { parseLabScript } from '../../src/model/script/lab-script.ts'
import { openingOf } from '../../src/model/script/script-opening.ts'
import { portOf, RealCluster } from './real-cluster.mjs'

const SEEDS = [1, 2, 3]
const MAX_ATTEMPTS = 5
/** In the place of a key: who is a member decides everything else. */
const MEMBERS = 'members'
const KINDS =
  /context deadline exceeded|request timed out|unhealthy cluster|not enough started members|has been compacted|future revision|proposal dropped|no leader|already exists|not found|too many learner|learner|FAILURE|SUCCESS/

/**
 * The simulated runs of a story, for `compareClusters`. Call it before any real cluster starts: it blocks the event loop, which
 * carries the traffic between real servers.
 */
export function simulate(story, release) {
  const { members, script, own = null } = story
  return own === null
    ? SEEDS.map((seed) => played(script, members, release, seed))
    : [played(own.script, members, release, own.seed)]
}

/**
 * Plays a story on real servers, repeatedly if necessary, and returns the differences from `simulated` that occurred every time.
 * A difference that occurs only sometimes depends on timing. With `exact`, those in `mayDiffer` count too.
 * @param {{ strace?: string | null, exact?: boolean }} options
 * @returns {Promise<string[]>}
 */
export async function compareClusters(build, story, simulated, options) {
  const { strace = null, exact = false } = options
  let persistent = /** @type {string[] | null} */ (null)
  for (let attempt = 1; attempt <= MAX_ATTEMPTS && persistent?.length !== 0; attempt++) {
    try {
      const real = await new RealCluster(build, story.members, strace).play(story.script)
      const { differs, mayDiffer } = differences(story, real, simulated)
      const found = exact ? [...differs, ...mayDiffer] : differs
      persistent = persistent?.filter((line) => found.includes(line)) ?? found
    } catch (error) {
      // Timing can also derail a script: a member cannot start if its `member add` was refused.
      if (attempt === MAX_ATTEMPTS && persistent === null) throw error
    }
  }
  return persistent ?? []
}

/**
 * Returns the client lines that ended differently on real servers (`there`) and ours (`here`), and the members that died on one side only. Real
 * servers answer by the clock, so ours play it on several seeds, and a line agrees when one of them ends as there.
 *
 * What was sent into a cut is lost here; between real servers TCP sends it again when the cut is mended, so a write that timed out may
 * still happen there. What hangs on such a write is in `mayDiffer`.
 *
 * `own`: of a story of the guide, the run that readers see, as a script with its seed. Then only its answers agree.
 */
function differences({ own = null }, there, here) {
  // What a watch has printed is part of a story.
  const ended = (row) =>
    own !== null && /etcdctl watch /.test(row.line)
      ? `${outcome(row)}: ${JSON.stringify(row.stdout)}`
      : outcome(row)
  /** @type {string[][]} */
  const [rows, mayDiffer] = [[], []]
  /** Keys that a write was meant for of which nobody knows whether it happened. */
  const open = new Set()
  for (const [i, row] of there.rows.entries()) {
    const [real, ours] = [ended(row), here.map(({ rows }) => ended(rows[i]))]
    const keys = keysOf(row.line)
    // Any write moves the revisions.
    const hangs =
      open.has(MEMBERS) ||
      keys.some((key) => open.has(key)) ||
      (open.size > 0 && /--rev|compact/.test(row.line))
    const line = `${row.line}\n    there: ${real}\n    here: ${[...new Set(ours)].join(' | ')}`
    if (!ours.includes(real)) (hangs ? mayDiffer : rows).push(line)
    const isWrite = / (put|del|txn|member)\b/.test(row.line)
    if (isWrite && (hangs || [real, ...ours].includes('timed out'))) for (const key of keys) open.add(key)
  }
  const died = there.died
    .filter(({ name }) => here.every((one) => !one.died.includes(name)))
    .map(({ name, words }) => `${name} died there: ${words.slice(0, 200)}`)
  const lives = here[0].died
    .filter(
      (name) => here.every((one) => one.died.includes(name)) && !there.died.some((one) => one.name === name),
    )
    .map((name) => `${name} died here only`)
  const deaths = [...died, ...lives]
  return open.has(MEMBERS)
    ? { differs: rows, mayDiffer: [...mayDiffer, ...deaths] }
    : { differs: [...rows, ...deaths], mayDiffer }
}

/** What a line reads or writes. */
function keysOf(line) {
  if (/ member /.test(line)) return [MEMBERS]
  const compared = /ver\("(\w+)"\)/.exec(line)?.[1]
  return compared === undefined ? (/ (?:put|get|del) (\w+)/.exec(line)?.slice(1) ?? []) : [compared, 'b']
}

/** A script on our cluster: one row a client line, who died by itself, and all that was done. */
export function played(script, members, release, seed) {
  const opening = openingOf(`set release=${release}\n${script}`, defaultConfig(members))
  const lines = parseLabScript(script)
  if (!opening.ok) throw new Error(opening.error)
  if (!lines.ok) throw new Error(lines.error)
  const sim = Simulation.create(seed, opening.value.config)
  const scrapes = new Scrapes(sim.config)
  const readings = new Map()
  let seen = 0
  const runner = new LabRunner(sim)
  const results = runner.runScript(lines.value, (no, { at }) => {
    for (; seen < sim.trace.length; seen++) scrapes.observe(sim.trace.at(seen))
    readings.set(no, scrapes.read(at))
  })
  const rows = lines.value.flatMap(({ no, text, action }, i) =>
    action.kind === 'etcdctl' ? [{ ...results[i], metrics: beliefIn(readings.get(no), text) }] : [],
  )
  const died = sim.trace
    .since(0)
    .flatMap((event) => (event.kind === 'stopped' && event.why !== 'clean' ? [event.member] : []))
  return { rows, died, inputs: runner.inputs }
}

/** What the metrics say of the first member that `endpoint status` asks by its address. */
function beliefIn(readings, line) {
  const port = Number(/endpoint status.* --endpoints=[\d.]+:(\d+)/.exec(line)?.[1])
  const [name, own] = [...readings].find(([one]) => portOf(one) === port) ?? []
  return own == null ? null : { leads: own.lead === name, hasLeader: own.lead !== null }
}

/** What the first member believes: whether it leads, whether the next is in a later term, and what its metrics say. */
function belief(stdout, metrics) {
  if (metrics == null) return / true, /.test(stdout) ? 'leads' : 'follows'
  const [own, other] = [...stdout.matchAll(/, (true|false), (?:true|false), (\d+), /g)]
  return [
    own?.[1] === 'true' ? 'leads' : 'follows',
    ...(Number(own?.[2]) < Number(other?.[2]) ? ['in an old term'] : []),
    `is_leader ${Number(metrics.leads)}, has_leader ${Number(metrics.hasLeader)}`,
  ].join(', ')
}

/** How a line ended, without what no two runs share: ids, times, sizes. */
function outcome({ line, stdout, stderr, exit, metrics }) {
  const kind = KINDS.exec(`${stdout}${stderr}`)?.[0]
  if (exit === 0 && /etcdctl get /.test(line)) return stdout.trim().replaceAll('\n', ' ') || 'nothing'
  if (exit === 0 && /endpoint status/.test(line)) return belief(stdout, metrics)
  if (exit === 0 && /lease timetolive/.test(line)) return /already expired/.test(stdout) ? 'gone' : 'there'
  if (/lease keep-alive/.test(line) && stdout !== '')
    return /expired or revoked/.test(stdout) ? 'lost' : 'kept'
  // Nobody ends it before the script does, with Ctrl-C.
  const isOpen = exit === 130 || exit === 124
  if (isOpen || kind === 'context deadline exceeded' || kind === 'request timed out') return 'timed out'
  return kind ?? (exit === 0 ? 'ok' : `exit ${exit}: ${stderr.trim().split('\n').at(-1).slice(-80)}`)
}
