import { ok, err, type Result } from '../../base/result.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { validateSetArguments } from '../../model/recording/setting-names.ts'
import { applyKeyValueSetting } from '../../model/recording/settings.ts'
import { splitLabCommands } from './lab-commands.ts'
import { labWordToLiteral, tokenizeLabLine, validateScriptLength } from './lab-words.ts'

/** The cluster size of a script that sets none. The playground has five members. */
export const SCRIPT_MEMBER_COUNT = 3

/** The cluster config and seed defined by a lab script's leading `set` lines, and the number of lines they span. */
export interface LabScriptHeader {
  readonly config: ClusterConfig
  /** The value of a `set seed=12` line, if there is one. */
  readonly seed: number | undefined
  readonly lines: number
}

/** Parses the assignment `seed=12`. Returns null for any other setting. */
export function parseSeedAssignment(assignment: string): Result<number> | null {
  if (!assignment.startsWith('seed=')) return null
  const seed = /^seed=\d+$/.test(assignment) ? Number(assignment.slice('seed='.length)) : NaN
  return Number.isSafeInteger(seed) ? ok(seed) : err('a seed is a whole number, like this: set seed=12')
}

/** Applies a lab script's leading `set` lines to `config`. Use `validateClusterConfig` to check the combined result. */
export function parseLabScriptHeader(script: string, config: ClusterConfig): Result<LabScriptHeader> {
  const tooLong = validateScriptLength(script)
  if (tooLong !== null) return err(tooLong)
  let current = config
  let seed: number | undefined
  for (const { text, lineNumber } of splitLabCommands(script)) {
    const words = tokenizeLabLine(text)
    const [verb, ...args] = words.ok
      ? words.value.map((token) => (token.kind === 'word' ? labWordToLiteral(token.word) : token.text))
      : ['?']
    // A valid `export` changes nothing, and the script's parser rejects any other.
    if (verb === undefined || verb === 'export') continue
    if (verb !== 'set') return ok({ config: current, seed, lines: lineNumber - 1 })
    const error = validateSetArguments(args.map((arg) => arg ?? '$'))
    const next =
      error === null
        ? (parseSeedAssignment(args.join()) ?? applyKeyValueSetting(current, args.join()))
        : err(error)
    if (!next.ok) return err(`line ${lineNumber}: ${next.error}`)
    if (typeof next.value === 'number') seed = next.value
    else current = next.value
  }
  return ok({ config: current, seed, lines: script.split('\n').length })
}
