import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'

import { decodeText } from '../../../base/decode-text.ts'
import { err, ok, type Result } from '../../../base/result.ts'
import { formatInputAsLabLine } from '../../../model/input/input-line.ts'
import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import { formatSimTime } from '../../../model/position.ts'
import { splitLabCommands } from '../../../story/script/lab-commands.ts'
import { type LabScriptLine, parseLabLine } from '../../../story/script/lab-script.ts'
import { parseIntegerFlag, type ParsedArgs, usageError, type CommandIo } from '../../../node/cli/args.ts'
import { parseCliRunPlan } from '../../../node/cli/run.ts'
import { LOOPBACK_HOST } from '../../../node/loopback.ts'
import { type RunningLine, LiveCluster } from './live-cluster.ts'
import { chooseSessionPorts, MAX_PORT } from './session-ports.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import { openMemberPorts } from './grpc/member-ports.ts'
import { startPageServer } from './page/page-server.ts'
import { INPUT_LOG_LIMITS, type InputLogLimits } from './page/input-log.ts'

const DEFAULT_PORT = 23_791
const DEFAULT_SERVE_RELEASE = '3.6'
/** The WAL is in memory, and is purged only after a snapshot. With etcd's defaults, it would soon take gigabytes. */
const DEFAULT_SERVE_SETTINGS = ['walSegmentBytes=1000000', 'snapshotCount=500', 'snapshotCatchUpEntries=500']
/**
 * Revisions live for minutes among trace events that live for seconds, which fragments V8's old space. Together, these
 * flags halve the resident memory of a long session. Neither does alone.
 */
const GARBAGE_COLLECTOR_FLAGS = ['--heap-growing-percent=60', '--compact-on-every-full-gc']
/** How long the greeting and standard input wait for the first leader. */
const STARTUP_MILLIS = 10_000
/** How long later lines wait for an `etcdctl` command. Without a quorum, some commands never end. */
const FOREGROUND_MICROS = 10_000_000
const OUTPUT_MILLIS = 100
const READY_POLL_MILLIS = 20

/**
 * Runs `etcdscope serve` until the process gets SIGINT or SIGTERM, and returns the exit code. With `--json`, standard
 * output has only one line.
 */
export async function serveCommand(args: ParsedArgs, io: CommandIo): Promise<number> {
  const options = parseServeOptions(args)
  if (!options.ok) return usageError(io, options.error)
  for (const flag of GARBAGE_COLLECTOR_FLAGS) setFlagsFromString(flag)
  const isJson = args.flags.has('json')
  const out = isJson ? io.err : io.out
  const started = await startServeSession({ ...options.value, notify: (sentence) => out(`${sentence}\n`) })
  if (!started.ok) return usageError(io, `${started.error}: choose other ports with --port`)
  const session = started.value
  const { cluster, endpoints, url } = session
  cluster.subscribe({
    onInput({ pos, input }) {
      const line = isRemoteTraffic(input) ? null : formatInputAsLabLine(input)
      if (line !== null) out(`${formatSimTime(pos.at)}  ${line}\n`)
    },
    onFailure: (error) =>
      io.err(`etcdscope: the cluster stopped because of a bug (${String(error)}). Please report it.\n`),
  })
  const signal = new Promise((resolve) => process.once('SIGINT', resolve).once('SIGTERM', resolve))
  const serving = waitUntilServing(session).then(() => {
    if (isJson) io.out(`${JSON.stringify({ endpoints, url })}\n`)
  })
  void Promise.race([serving, sleep(STARTUP_MILLIS, null, { ref: false })]).then(() => {
    if (!isJson) io.out(formatGreeting(session))
    return runStandardInput(cluster, { out, err: io.err })
  })
  await signal
  await session.close()
  process.stdin.destroy()
  return 0
}

function parseServeOptions(args: ParsedArgs): Result<Omit<ServeOptions, 'notify'>> {
  const port = parseIntegerFlag(args, 'port', 0, MAX_PORT)
  if (!port.ok) return port
  const flags = new Map<string, readonly string[]>([['release', [DEFAULT_SERVE_RELEASE]], ...args.flags])
  flags.set('set', [...DEFAULT_SERVE_SETTINGS, ...(flags.get('set') ?? [])])
  const plan = parseCliRunPlan({ ...args, flags })
  if (!plan.ok) return plan
  const { seed, config } = plan.value.recording
  return ok({ seed, config, port: port.value ?? DEFAULT_PORT })
}

async function waitUntilServing(session: ServeSession): Promise<void> {
  while (!session.isServing()) await sleep(READY_POLL_MILLIS, null, { ref: false })
}

function formatGreeting({ cluster, endpoints, url }: ServeSession): string {
  const { members, config } = cluster.sim
  return `A simulated etcd ${config.release} cluster is running. It keeps its data in memory, until you press Ctrl-C.

${members.map(({ name }, i) => `  ${name}  ${endpoints[i]}`).join('\n')}

Watch it:  ${url}
Try:       etcdctl --endpoints=${endpoints.join(',')} put city oslo

To break it, click a member on the page, or type a lab-script line here, such as "crash leader".
`
}

/**
 * Runs the lines of standard input one after another, and prints what each did. An `etcdctl` command that may never
 * end, such as a watch, moves to the background, because Ctrl-C would stop the whole cluster.
 */
async function runStandardInput(cluster: LiveCluster, io: CommandIo): Promise<void> {
  for await (const line of readCommands()) {
    if (!line.ok) {
      usageError(io, line.error)
      continue
    }
    const { action } = line.value
    const running = cluster.startLine(line.value)
    const printed = printOutput(running, io)
    if (action.kind !== 'etcdctl') await printed
    else if (!action.background) await Promise.race([printed, waitForBackground(cluster, running, io)])
  }
}

/** Yields each command of standard input as soon as its last line has arrived. */
async function* readCommands(): AsyncGenerator<Result<LabScriptLine>> {
  let lineNumber = 0
  let lines: string[] = []
  let error: string | null = null
  const parse = (): Result<LabScriptLine> =>
    error === null ? parseLabLine(lines.join('\n'), lineNumber - lines.length + 1) : err(error)
  // Latin-1 keeps the bytes, so that an invalid one costs only its own command.
  for await (const bytes of createInterface({ input: process.stdin.setEncoding('latin1') })) {
    const text = decodeText(Buffer.from(bytes, 'latin1'))
    lineNumber++
    if (text === null) error ??= `line ${lineNumber} is not UTF-8 text: save it as UTF-8`
    lines.push(text ?? bytes)
    if (splitLabCommands(lines.join('\n')).at(-1)?.isOpen === true) continue
    yield parse()
    ;[lines, error] = [[], null]
  }
  if (lines.length > 0) yield parse()
}

/** Waits until a command has ended, listens to a stream, or has run for too long. Tells the user if it is still running. */
async function waitForBackground({ sim }: LiveCluster, running: RunningLine, io: CommandIo): Promise<void> {
  for (;;) {
    await sleep(OUTPUT_MILLIS, null, { ref: false })
    const { startedAt, endedAt, streaming } = running.read()
    if (endedAt !== null) return
    if (streaming || sim.pos.at - startedAt.at > FOREGROUND_MICROS)
      return io.out('The command continues in the background. Type "interrupt" to stop it.\n')
  }
}

/** Prints a line's output as it comes, until the line ends. */
async function printOutput(running: RunningLine, io: CommandIo): Promise<void> {
  let printed = { stdout: '', stderr: '' }
  // `Promise.race` would leak a reaction in each round of a line that never ends.
  const ending = new AbortController()
  void running.ended.then(() => ending.abort())
  for (let hasEnded = false; !hasEnded;) {
    await sleep(OUTPUT_MILLIS, null, { ref: false, signal: ending.signal }).catch(() => null)
    const { stdout, stderr, endedAt } = running.read()
    io.out(stdout.slice(printed.stdout.length))
    io.err(stderr.slice(printed.stderr.length))
    printed = { stdout, stderr }
    hasEnded = endedAt !== null
  }
}

interface ServeOptions {
  readonly seed: number
  /** The cluster. Its members' client URLs are replaced by the ports that they get. */
  readonly config: ClusterConfig
  /** The first member's port, which those of the others and of the page follow, or 0 for any free ports. */
  readonly port: number
  /** Receives a sentence for the user, such as the port of an added member. */
  readonly notify: (sentence: string) => void
  /** Replaces the limits of a session that can be reloaded, for tests. */
  readonly logLimits?: InputLogLimits
}

/** A live cluster with its client ports and its page. */
export interface ServeSession {
  readonly cluster: LiveCluster
  /** `host:port` of each initial member. */
  readonly endpoints: readonly string[]
  /** The page's URL, which includes its secret token. */
  readonly url: string
  /** Returns whether every running member serves clients on its port and the cluster has a version, which takes a leader. */
  isServing(): boolean
  close(): Promise<void>
}

/** Starts a live cluster and its servers. Does not wait for a leader. Fails with a sentence if a port is not available. */
export async function startServeSession({
  seed,
  config,
  port,
  notify,
  logLimits = INPUT_LOG_LIMITS,
}: ServeOptions): Promise<Result<ServeSession>> {
  const { initialCluster: members } = config
  const ports = await chooseSessionPorts(port, members.length + 1)
  if (!ports.ok) return ports
  const endpoints = ports.value.slice(0, -1).map((one) => `${LOOPBACK_HOST}:${one}`)
  const initialCluster = members.map((member, i) => ({ ...member, clientURLs: [`http://${endpoints[i]}`] }))
  const cluster = new LiveCluster(seed, { ...config, initialCluster })
  const memberPorts = openMemberPorts(cluster, notify)
  const pageOptions = { port: ports.value.at(-1) ?? 0, memberPorts: memberPorts.ports, notify, logLimits }
  const page = await startPageServer(cluster, pageOptions)
  if (!page.ok) {
    cluster.stop()
    await memberPorts.close()
    return page
  }
  const isServing = (): boolean =>
    cluster.sim.members.every(
      ({ name, server }) =>
        server === null ||
        (memberPorts.isListening(name) &&
          cluster.portState(name) === 'open' &&
          server.clusterVersion !== null),
    )
  const close = async (): Promise<void> => {
    cluster.stop()
    await Promise.all([memberPorts.close(), page.value.close()])
  }
  return ok({ cluster, endpoints, url: page.value.url, isServing, close })
}
