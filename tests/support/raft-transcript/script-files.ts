import { readdirSync, readFileSync } from 'node:fs'

import { runTranscript } from './run-transcript.ts'

/** The scripts under `folder`, as sorted relative paths. */
export function textFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.txt'))
    .sort()
}

/** Runs a script and returns where our output differs from the recorded output, or '' if nowhere. */
export function diffOf(file: string): string {
  const { failures, broken } = runTranscript(readFileSync(file, 'utf8'))
  const diffs = failures.map(({ directive, diff }) => `${directive.line}: ${directive.name}\n${diff}`)
  return diffs.join('') + (broken === null ? '' : `broken at ${broken.line}: ${broken.reason}`)
}
