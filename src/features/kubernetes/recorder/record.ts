import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'

import { WebSocket } from 'ws'

import { posAtEndOfInstant, type SimMicros } from '../../../model/position.ts'
import type { LiveRunExtension } from '../../../model/protocol/messages.ts'
import { recordingToJson, type RecordedInput, type Recording } from '../../../model/recording/recording.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { formatStoryError } from '../../../story/page/page.ts'
import type { RecordedCommand, RecordedSession } from '../../../story/recorded-session.ts'
import { checkStory } from '../../../sim/story/check-story.ts'
import { killChildProcesses, spawnTracked } from '../../../../tests/conformance/child-processes.mjs'
import { KUBERNETES_VERSION, kubernetesBinaries } from '../../../../tests/conformance/programs.ts'
import { ControlPlane } from './control-plane.ts'
import { FIRST_LEADER_LINE, openTerminal, SCENARIOS, type Terminal } from './scenarios.ts'
import { installCodecs } from '../../../model/application.ts'
import { kubernetes } from '../worker/codec.ts'

const CLI_PATH = fileURLToPath(new URL('../../../../bin/etcdscope.js', import.meta.url))
const POLL_MILLIS = 50
const MAX_ATTEMPTS = 5

/** The messages of `serve` to its page that a recorder needs. */
type PageMessage =
  | { readonly kind: 'start'; readonly recording: Recording }
  | (LiveRunExtension & { readonly status: { readonly now: SimMicros } })

/** Records the scenarios named on the command line, or all of them, into `../recordings`. */
async function main(): Promise<void> {
  installCodecs({ kubernetes })
  process.once('exit', killChildProcesses).once('SIGINT', () => process.exit(1))
  const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SCENARIOS)
  const programs = await kubernetesBinaries.get()
  for (const name of names) {
    const scenario = SCENARIOS[name]
    if (scenario === undefined) throw new Error(`The scenarios are ${Object.keys(SCENARIOS).join(', ')}.`)
    console.log(`\n${name}`)
    const session = await recordForStory(name, () => record(programs, scenario))
    const file = new URL(`../recordings/${name}.json`, import.meta.url)
    writeFileSync(file, `${JSON.stringify(session, null, 2)}\n`)
  }
}

interface Attempt {
  readonly session: RecordedSession
  /** The components that exited although no command shows it. The picture would draw them as running. */
  readonly unseenExits: readonly string[]
}

/**
 * Records a scenario until its story holds. A real control plane is not deterministic: a race may not happen, and on a
 * busy machine the controllers lose their Leases.
 */
async function recordForStory(name: string, recordOnce: () => Promise<Attempt>): Promise<RecordedSession> {
  const story = readFileSync(new URL(`../../../../guide/en/kubernetes/${name}.md`, import.meta.url), 'utf8')
  for (let attempt = 1; ; attempt++) {
    const { session, unseenExits } = await recordOnce()
    const { fault } = checkStory(story, { seed: 1, readSession: () => session })
    if (fault !== null) console.log(`guide/en/kubernetes/${name}.md, ${formatStoryError(fault)}`)
    else if (unseenExits.length > 0)
      console.log(`${unseenExits.join(' and ')} exited, and no command shows it`)
    else return session
    if (attempt === MAX_ATTEMPTS) throw new Error(`The story held in none of ${MAX_ATTEMPTS} recordings.`)
  }
}

async function record(programs: string, scenario: (terminal: Terminal) => Promise<void>): Promise<Attempt> {
  const serve = spawnTracked(process.execPath, [CLI_PATH, 'serve', '--port', '0', '--json'], {
    stdio: ['pipe', 'pipe', 'ignore'],
  })
  const [line] = (await once(createInterface({ input: serve.stdout }), 'line')) as [string]
  const { endpoints, url } = JSON.parse(line) as { endpoints: string[]; url: string }
  const live = new LiveRecording(new URL(url))
  const plane = new ControlPlane(programs, endpoints)
  const commands: RecordedCommand[] = []
  const inject = (text: string): Promise<unknown> => (serve.stdin.write(`${text}\n`), sleep(POLL_MILLIS))
  try {
    await inject(FIRST_LEADER_LINE)
    await plane.start()
    await scenario(
      openTerminal(plane, inject, async (text, run) => {
        const from = live.now()
        const result = await run()
        commands.push({ text, ...result, from, to: live.now() })
        console.log(`$ ${text}\n${result.output}`.trim())
        return result
      }),
    )
    const session = { programs: `Kubernetes ${KUBERNETES_VERSION}`, commands, ...(await live.finish()) }
    const unseenExits = plane
      .listExited()
      .filter((component) => !commands.some(({ output }) => output.includes(`${component}.log:`)))
    return { session, unseenExits }
  } finally {
    await plane.close()
    serve.kill('SIGINT')
  }
}

/** Collects a session from the socket of `serve`, as its page does. */
class LiveRecording {
  private readonly socket: WebSocket
  private readonly inputs: RecordedInput[] = []
  private initial: Recording | null = null
  private latest: Pick<LiveRunExtension, 'until' | 'hash'> = { until: 0, hash: null }
  /** The time on this process's clock at which the simulation began, in microseconds. */
  private origin = Infinity

  constructor({ host, origin, hash }: URL) {
    this.socket = new WebSocket(`ws://${host}/live?from=0`, hash.replace('#live=', ''), { origin })
    this.socket.on('message', (data: Buffer) => this.receive(JSON.parse(data.toString()) as PageMessage))
  }

  now(): SimMicros {
    return Math.floor(1000 * performance.now() - this.origin)
  }

  async finish(): Promise<Pick<RecordedSession, 'hash' | 'recording'>> {
    const end = this.now()
    while (this.initial === null || this.latest.hash === null || this.latest.until < end)
      await sleep(POLL_MILLIS)
    this.socket.close()
    const recording = { ...this.initial, inputs: this.inputs, end: posAtEndOfInstant(this.latest.until) }
    return {
      hash: this.latest.hash,
      recording: compressTextForUrl(JSON.stringify(recordingToJson(recording))),
    }
  }

  private receive(message: PageMessage): void {
    if (message.kind === 'start') this.initial = message.recording
    else {
      this.inputs.push(...message.inputs)
      this.latest = message
      this.origin = Math.min(this.origin, 1000 * performance.now() - message.status.now)
    }
  }
}

await main()
