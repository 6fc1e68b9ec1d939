import { readdirSync, readFileSync } from 'node:fs'

import { runRaftTranscript } from './run-transcript.ts'

/** Returns the sorted relative paths of the `.txt` scripts under `folder`. */
export function listRaftTranscriptFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.txt'))
    .sort()
}

/** Runs a script and returns where our output differs from the recorded output, or '' if nowhere. */
export function runRaftTranscriptAndDiff(file: string): string {
  const { failures, scriptError } = runRaftTranscript(readFileSync(file, 'utf8'))
  const diffs = failures.map(({ directive, diff }) => `${directive.line}: ${directive.name}\n${diff}`)
  return diffs.join('') + (scriptError === null ? '' : `broken at ${scriptError.line}: ${scriptError.reason}`)
}
