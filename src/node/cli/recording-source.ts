import { existsSync } from 'node:fs'

import { ok, err, type Result } from '../../base/result.ts'
import { formatUserError } from '../../model/errors/user-error-text.ts'
import { parseRecordingText } from '../../model/recording/recording-parse.ts'
import { limitToCut } from '../../model/recording/recording.ts'
import { readTextFile } from '../read-text-file.ts'
import { findLinkedRun, type LinkedRun } from './link-run.ts'

/** Loads a recording from a CLI argument: the path of a JSON file, a link, or the bare value of its `r` parameter. */
export function loadRecordingArg(text: string): Result<LinkedRun> {
  const hash = existsSync(text) ? null : findHash(text)
  const loaded = hash === null ? readRecordingFile(text) : findLinkedRun(hash)
  if (!loaded.ok) return loaded
  const { cut, ...recording } = loaded.value.recording
  if (cut === undefined) return loaded
  const { at, notes = [] } = loaded.value
  const note = formatUserError({ why: 'recording-cut', cut })
  return ok({ recording, at: limitToCut(at, cut), notes: [...notes, note] })
}

/** Returns the URL hash that an argument stands for, or null if it is no link. A site's bare URL opens the playground. */
function findHash(text: string): string | null {
  if (text.includes('#')) return text.slice(text.indexOf('#'))
  if (/^(v=1&|r=)/.test(text)) return text
  if (/^[\w-]{40,}$/.test(text)) return `r=${text}`
  return /^https?:\/\/[^=%]*(?:\/|\.html)$/.test(text) ? '' : null
}

function readRecordingFile(path: string): Result<LinkedRun> {
  const text = readTextFile(path)
  if (!text.ok) return text
  const recording = parseRecordingText(text.value)
  return recording.ok ? ok({ recording: recording.value, at: null }) : err(`${path}: ${recording.error}`)
}
