import { ok, refuse, type Result } from '../../base/result.ts'
import type { ClusterConfig } from '../recording/config.ts'
import { plainText, splitWords } from './lab-words.ts'
import { applyAssignment } from '../recording/settings.ts'

/** The cluster that a lab script asks for with the `set` lines that open it, and how many lines of its text that are. */
export interface ScriptOpening {
  readonly config: ClusterConfig
  readonly lines: number
}

/** `config`, changed as the script's first lines say. What it means together is judged by `refusesConfig`. */
export function openingOf(script: string, config: ClusterConfig): Result<ScriptOpening> {
  const lines = script.split('\n')
  let made = config
  for (const [i, line] of lines.entries()) {
    const words = splitWords(line)
    const [verb, assignment] = words.ok
      ? words.value.map((token) => (token.kind === 'word' ? plainText(token.word) : token.text))
      : ['?']
    if (verb === undefined) continue
    if (verb !== 'set') return ok({ config: made, lines: i })
    const next = applyAssignment(made, assignment ?? '')
    if (!next.ok) return refuse(`line ${i + 1}: ${next.error}`)
    made = next.value
  }
  return ok({ config: made, lines: lines.length })
}
