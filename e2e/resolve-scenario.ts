import { resolveRunFromUrlHash, parseUrlHash } from '../src/web/session/url/parse-url.ts'
import { createPublicApi } from '../src/web/api/js-api.ts'
import type { Etcdscope } from '../src/embed/api.d.ts'
import { createSession } from '../src/web/session/create-session.ts'
import type { Recording } from '../src/model/recording/recording.ts'
import { parseRecording } from '../src/model/recording/recording-parse.ts'
import { spawnInProcessWorker } from '../tests/support/in-process-worker.ts'
import type { VisualScenario } from './visual-scenarios.ts'
import { loadAllLanguages } from '../src/i18n/translator.ts'

/** The run and position of a visual test scenario, computed in Node with the same session code that the page uses. */
export interface ResolvedVisualScenario {
  /** URL hash that opens the scenario, without the `#`. Empty if the recording does not fit in a URL. */
  readonly hash: string
  /** Trace hash that a page must report once it shows the scenario. */
  readonly traceHash: string
  readonly recording: Recording
  readonly at: string
}

/**
 * Plays a scenario without a browser. Throws if a line fails or the result misses the scenario's minimum term or
 * message count.
 */
export async function resolveVisualScenario(scenario: VisualScenario): Promise<ResolvedVisualScenario> {
  await loadAllLanguages()
  const session = createSession({
    spawn: spawnInProcessWorker,
    recording: initialRecording(scenario),
    at: null,
    view: {},
    play: false,
    pageUrl: '',
  })
  const api = createPublicApi(session)
  await api.ready()
  await playScenario(api, scenario)
  const { at, inFlight, members } = api.state()
  if (members.every(({ term }) => (term ?? 0) < (scenario.term ?? 0)))
    throw new Error(`No member has reached term ${scenario.term}`)
  if (inFlight.length < (scenario.inFlight ?? 0))
    throw new Error(`${inFlight.length} messages in flight, not ${scenario.inFlight ?? 0}`)
  const resolved = {
    hash: scenario.recording === undefined ? api.link().slice(1) : '',
    traceHash: api.traceHash(),
    recording: session.recording(),
    at,
  }
  session.dispose()
  return resolved
}

function initialRecording({ recording, run = 'seed=7' }: VisualScenario): Recording {
  if (recording === undefined) return resolveRunFromUrlHash(parseUrlHash(run).state).recording
  const opened = parseRecording(recording())
  if (!opened.ok) throw new Error('the recording of a scenario is invalid')
  return opened.value
}

async function playScenario(
  api: Etcdscope,
  { lines, seeks, steps, select, panel, view, notation = false }: VisualScenario,
): Promise<void> {
  for (const line of lines) {
    const { exit, stderr } = await api.act(line)
    if (exit !== 0) throw new Error(`${line}: ${stderr}`)
  }
  for (const at of seeks) await api.seek(at)
  if (steps !== undefined) await api.step(steps, 'event')
  if (view !== undefined) api.show({ view, notation })
  if (select !== undefined) api.show({ select })
  if (panel !== undefined) api.show({ panel: panel })
}
