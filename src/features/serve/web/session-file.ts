import { recordingToJson } from '../../../model/recording/recording-json.ts'
import { RECORDING_LIMITS } from '../../../model/recording/recording-limits.ts'
import { parseRecording } from '../../../model/recording/recording-parse.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { PLAYGROUND_ROUTE } from '../../../web/session/route.ts'
import type { Session } from '../../../web/session/session.ts'
import { downloadBlob } from '../../../web/ui/kit/download-blob.ts'
import { serveTexts } from '../i18n/serve-texts.ts'

/** A session up to this size is simulated to its end when it opens, which takes a few seconds at most. */
const MAX_PREVIEWED = { inputs: 3000, micros: 20 * 60_000_000 }
const LEAD_IN_MICROS = 5000

export function downloadSession(recording: Recording): void {
  const json = JSON.stringify(recordingToJson(recording))
  downloadBlob(new Blob([json], { type: 'application/json' }), 'etcdscope-session.json')
}

/** Plays a recording file in the playground from its first request, beside its request list. The run stays out of the address bar. */
export async function openSessionFile(session: Session, file: File): Promise<void> {
  const json = await readJson(file)
  const { lang, motion } = session.store.getState().view
  if (json === undefined) return session.showNotice('error', serveTexts(lang).badFile)
  const recording = parseRecording(json)
  if (!recording.ok) return session.showError({ why: 'bad-recording', problem: recording.error })
  session.navigate(PLAYGROUND_ROUTE)
  await session.load(recording.value, null, { isPrivate: true })
  session.setView({ panel: 'task' })
  const { inputs, end } = recording.value
  // The timeline shows only the part that has been played.
  if (end !== undefined && inputs.length <= MAX_PREVIEWED.inputs && end.at <= MAX_PREVIEWED.micros)
    await session.seek(end)
  await session.seek({ at: Math.max(0, (inputs[0]?.pos.at ?? 0) - LEAD_IN_MICROS), seq: 0 })
  if (motion === 'full') session.play('auto')
}

/** Returns undefined if the file is too large or is not JSON. */
async function readJson(file: File): Promise<unknown> {
  try {
    return file.size > RECORDING_LIMITS.bytes ? undefined : (JSON.parse(await file.text()) as unknown)
  } catch {
    return undefined
  }
}
