import { chooseRun, parseHash } from '../src/web/api/url-state.ts'
import { createApi } from '../src/web/api/js-api.ts'
import type { Etcdscope } from '../src/embed/element/api.d.ts'
import { createSession } from '../src/web/session/create-session.ts'
import type { Recording } from '../src/model/recording/recording.ts'
import { parseRecording } from '../src/model/recording/recording-parse.ts'
import { spawnInProcess } from '../tests/support/in-process-worker.ts'
import type { PictureMoment } from './moments.ts'

/** Where a moment is, found without a browser by the session that the page has. */
export interface MomentAddress {
  /** The hash of an address that opens on the moment, without `#`. */
  readonly hash: string
  /** What every page that shows the moment must say of its run. */
  readonly traceHash: string
  readonly recording: Recording
  readonly at: string
}

export async function addressOf(moment: PictureMoment): Promise<MomentAddress> {
  const session = createSession({
    spawn: spawnInProcess,
    recording: runOf(moment),
    at: null,
    view: {},
    play: false,
    page: '',
  })
  const api = createApi(session)
  await api.ready()
  await goTo(api, moment)
  const { at, inFlight, members } = api.state()
  if (members.every(({ term }) => (term ?? 0) < (moment.term ?? 0)))
    throw new Error(`No member has reached term ${moment.term}`)
  if (inFlight.length < (moment.inFlight ?? 0))
    throw new Error(`${inFlight.length} messages in flight, not ${moment.inFlight ?? 0}`)
  const address = {
    hash: moment.recording === undefined ? api.link().slice(1) : '',
    traceHash: api.traceHash(),
    recording: session.recording(),
    at,
  }
  session.dispose()
  return address
}

function runOf({ recording, run = 'seed=7' }: PictureMoment): Recording {
  if (recording === undefined) return chooseRun(parseHash(run).state).recording
  const opened = parseRecording(recording())
  if (!opened.ok) throw new Error('the recording of a moment is refused')
  return opened.value
}

async function goTo(api: Etcdscope, { lines, seeks, steps, select, lens }: PictureMoment): Promise<void> {
  for (const line of lines) {
    const { exit, stderr } = await api.act(line)
    if (exit !== 0) throw new Error(`${line}: ${stderr}`)
  }
  for (const at of seeks) await api.seek(at)
  if (steps !== undefined) await api.step(steps, 'event')
  if (select !== undefined) api.show({ select })
  if (lens !== undefined) api.show({ lens })
}
