import { LabScriptRunner } from '../../src/sim/script/lab-runner.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { ID_NONE } from '../../src/base/id64.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { parseLabScriptHeader } from '../../src/story/script/script-header.ts'
import { parseLabScript } from '../../src/story/script/lab-script.ts'
import { clientPortOf, RealCluster } from './real-cluster.mjs'

const DEFAULT_SEED_COUNT = 3
const MAX_ATTEMPTS = 5
/** A pseudo-key for membership changes, on which the outcome of every later command may depend. */
const MEMBERSHIP_KEY = 'members'
/** An ID that no member or lease has, so a command that names it changes nothing. */
export const UNKNOWN_ID = 'bad'
const OUTCOME_PATTERN =
  /context deadline exceeded|request timed out|unhealthy cluster|not enough started members|has been compacted|future revision|proposal dropped|no leader|already exists|not found|too many learner|learner|FAILURE|SUCCESS/

/**
 * Returns the simulated runs of a story, for `compareRealAndSimClusters`. Call it before starting any real cluster: it blocks the
 * event loop, which proxies the traffic between real servers.
 */
export function simulateStory(story, release) {
  const { members, script, own = null, seedCount = DEFAULT_SEED_COUNT } = story
  return own === null
    ? Array.from({ length: seedCount }, (_, i) => simulateScript(script, members, release, i + 1))
    : [simulateScript(own.script, members, release, own.seed)]
}

/**
 * Plays a story on real servers, repeatedly if necessary, and returns the differences from `simulated` that occurred every time.
 * A difference that occurs only sometimes depends on timing. With `exact`, those in `mayDiffer` count too.
 * @param {{ strace?: string | null, exact?: boolean }} options
 * @returns {Promise<string[]>}
 */
export async function compareRealAndSimClusters(build, story, simulated, options) {
  const { strace = null, exact = false } = options
  let persistent = /** @type {string[] | null} */ (null)
  for (let attempt = 1; attempt <= MAX_ATTEMPTS && persistent?.length !== 0; attempt++) {
    try {
      const real = await new RealCluster(build, story.members, strace).play(story.script)
      const { differs, mayDiffer } = findDifferences(story, real, simulated)
      const found = exact ? [...differs, ...mayDiffer] : differs
      persistent = persistent?.filter((line) => found.includes(line)) ?? found
    } catch (error) {
      // Timing can also derail a script: a member cannot start if its `member add` was refused.
      if (attempt === MAX_ATTEMPTS && persistent === null) throw error
    }
  }
  return persistent ?? []
}

/** Returns the message of a failed comparison. The differences come first, because CI's summary keeps only the first lines. */
export function describeDifferences(differs, script) {
  return `real etcd (there) differs from the simulation (here):\n${differs.join('\n')}\n\nScript:\n${script}`
}

/**
 * Returns the client commands with different outcomes on real servers (`there`) and in the simulation (`here`), and the
 * members that exited on only one side. Real timing varies, so the simulation runs several seeds, and a command agrees
 * if any seed matches.
 *
 * The simulation drops messages on a cut link, whereas TCP retransmits them once it is restored, so a timed-out write
 * may still apply on real servers. Differences that depend on such a write go in `mayDiffer`.
 *
 * For a guide story, `own` is the script and seed of the run that users see, and only that run is compared.
 */
function findDifferences({ own = null }, there, here) {
  // In a guide story, the output of a watch must match too.
  const ended = (row) =>
    own !== null && /etcdctl watch /.test(row.line)
      ? `${summarizeOutcome(row)}: ${JSON.stringify(row.stdout)}`
      : summarizeOutcome(row)
  /** @type {string[][]} */
  const [rows, mayDiffer] = [[], []]
  /** Keys targeted by a write whose outcome is unknown. */
  const uncertainKeys = new Set()
  for (const [i, row] of there.rows.entries()) {
    const [real, ours] = [ended(row), here.map(({ rows }) => ended(rows[i]))]
    const keys = affectedKeys(row.line)
    // Any write changes the revisions, so commands that name one depend on all keys.
    const isUncertain =
      uncertainKeys.has(MEMBERSHIP_KEY) ||
      keys.some((key) => uncertainKeys.has(key)) ||
      (uncertainKeys.size > 0 && /--rev|compact/.test(row.line))
    const line = `${row.line}\n    there: ${real}\n    here: ${[...new Set(ours)].join(' | ')}`
    if (!ours.includes(real)) (isUncertain ? mayDiffer : rows).push(line)
    const isWrite = / (put|del|txn|member)\b/.test(row.line)
    if (isWrite && (isUncertain || [real, ...ours].includes('timed out')))
      for (const key of keys) uncertainKeys.add(key)
  }
  const died = there.died
    .filter(({ name }) => here.every((one) => !one.died.includes(name)))
    .map(({ name, words }) => `${name} died there: ${words.slice(0, 200)}`)
  const simulatedOnlyExits = here[0].died
    .filter(
      (name) => here.every((one) => one.died.includes(name)) && !there.died.some((one) => one.name === name),
    )
    .map((name) => `${name} died here only`)
  const exitDifferences = [...died, ...simulatedOnlyExits]
  return uncertainKeys.has(MEMBERSHIP_KEY)
    ? { differs: rows, mayDiffer: [...mayDiffer, ...exitDifferences] }
    : { differs: [...rows, ...exitDifferences], mayDiffer }
}

/** Returns the keys that a command line reads or writes. */
function affectedKeys(line) {
  if (/ member /.test(line))
    return / list/.test(line) || line.includes(` ${UNKNOWN_ID} `) ? [] : [MEMBERSHIP_KEY]
  const compared = /ver\("(\w+)"\)/.exec(line)?.[1]
  return compared === undefined ? (/ (?:put|get|del) (\w+)/.exec(line)?.slice(1) ?? []) : [compared, 'b']
}

/**
 * Runs a script on a simulated cluster. Returns one row per etcdctl command, the members that exited abnormally, and
 * all inputs.
 */
export function simulateScript(script, members, release, seed) {
  const header = parseLabScriptHeader(`set release=${release}\n${script}`, defaultClusterConfig(members))
  const lines = parseLabScript(script)
  if (!header.ok) throw new Error(header.error)
  if (!lines.ok) throw new Error(lines.error)
  const sim = Simulation.create(seed, header.value.config)
  const readings = new Map()
  const runner = new LabScriptRunner(sim)
  const results = runner.runScript(lines.value, (no) => readings.set(no, readLeadership(sim)))
  const rows = lines.value.flatMap(({ lineNumber, text, action }, i) =>
    action.kind === 'etcdctl'
      ? [{ ...results[i], metrics: leadershipMetrics(readings.get(lineNumber), text) }]
      : [],
  )
  const died = sim.trace
    .since(0)
    .flatMap((event) => (event.kind === 'stopped' && event.why !== 'clean' ? [event.member] : []))
  return { rows, died, inputs: runner.inputs }
}

/** Returns, for each member that responds, the values that a real server would report as its leadership gauges. */
function readLeadership(sim) {
  return sim.members.flatMap(({ name, status, server }) =>
    status === 'running' ? [{ name, leads: server.isLeader, hasLeader: server.lead !== ID_NONE }] : [],
  )
}

/**
 * Returns the leadership metrics of the first member that an `endpoint status` command names, or null for other
 * commands.
 */
function leadershipMetrics(readings, line) {
  const port = Number(/endpoint status.* --endpoints=[\d.]+:(\d+)/.exec(line)?.[1])
  return readings.find(({ name }) => clientPortOf(name) === port) ?? null
}

/**
 * Summarizes the first member's view: whether it considers itself leader, whether its term is behind the second
 * member's, and its metrics.
 */
function describeLeadership(stdout, metrics) {
  if (metrics == null) return / true, /.test(stdout) ? 'leads' : 'follows'
  const [own, other] = [...stdout.matchAll(/, (true|false), (?:true|false), (\d+), /g)]
  return [
    own?.[1] === 'true' ? 'leads' : 'follows',
    ...(Number(own?.[2]) < Number(other?.[2]) ? ['in an old term'] : []),
    `is_leader ${Number(metrics.leads)}, has_leader ${Number(metrics.hasLeader)}`,
  ].join(', ')
}

/** Summarizes a command's outcome, leaving out what varies between runs: ids, times and sizes. */
function summarizeOutcome({ line, stdout, stderr, exit, metrics }) {
  const kind = OUTCOME_PATTERN.exec(`${stdout}${stderr}`)?.[0]
  if (exit === 0 && /etcdctl get /.test(line)) return stdout.trim().replaceAll('\n', ' ') || 'nothing'
  // A real restore logs the member list, which `OUTCOME_PATTERN` would match.
  if (exit === 0 && /snapshot restore/.test(line)) return 'ok'
  // The client logs the attempts that it has retried.
  if (exit === 0 && / user list/.test(line)) return 'ok'
  if (exit === 0 && /endpoint status/.test(line)) return describeLeadership(stdout, metrics)
  if (exit === 0 && /lease timetolive/.test(line)) return /already expired/.test(stdout) ? 'gone' : 'there'
  if (/lease keep-alive/.test(line) && stdout !== '')
    return /expired or revoked/.test(stdout) ? 'lost' : 'kept'
  if (/ watch .*--rev/.test(line) && stdout !== '') return 'has events'
  // The command was still running when the script interrupted it or its time limit expired.
  const isOpen = exit === 130 || exit === 124
  if (isOpen || kind === 'context deadline exceeded' || kind === 'request timed out') return 'timed out'
  return kind ?? (exit === 0 ? 'ok' : `exit ${exit}: ${stderr.trim().split('\n').at(-1).slice(-80)}`)
}
