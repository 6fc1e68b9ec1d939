import { encodeUtf8 } from '../../../src/base/bytes.ts'
import { idToDecimal } from '../../../src/base/id64.ts'
import { ok, err, type Result } from '../../../src/base/result.ts'
import type { ConfChangeSingle, ConfChangeType } from '../../../src/etcd/pb/raftpb.ts'
import { parseIdArgument } from './arguments.ts'
import { goQuoteBytes } from '../../../src/base/go-format.ts'

const TYPES: Readonly<Record<string, ConfChangeType>> = {
  v: 'ConfChangeAddNode',
  l: 'ConfChangeAddLearnerNode',
  r: 'ConfChangeRemoveNode',
  u: 'ConfChangeUpdateNode',
}

/**
 * Parses space-separated conf changes such as `v1 l2 r3 u4`. Error messages match the raft library's, because they are
 * part of a script's output.
 */
export function parseConfChangeWords(text: string): Result<readonly ConfChangeSingle[]> {
  const changes: ConfChangeSingle[] = []
  for (const word of text === '' ? [] : text.split(' ')) {
    if (word.length < 2) return err(`unknown token ${word}`)
    const type = TYPES[word.slice(0, 1)]
    if (type === undefined) return err(`unknown input: ${word}`)
    const nodeId = parseIdArgument(word.slice(1))
    if (!nodeId.ok) return err(parseUintError(word.slice(1)))
    changes.push({ type, nodeId: nodeId.value })
  }
  return ok(changes)
}

/** Returns Go's error message for text that is not a valid uint64. */
function parseUintError(text: string): string {
  const why = /^[0-9]+$/.test(text) ? 'value out of range' : 'invalid syntax'
  return `strconv.ParseUint: parsing ${goQuoteBytes(encodeUtf8(text))}: ${why}`
}

export function formatConfChangeWords(changes: readonly ConfChangeSingle[]): string {
  const letter = (type: ConfChangeType): string =>
    Object.keys(TYPES).find((key) => TYPES[key] === type) ?? '?'
  return changes.map(({ type, nodeId }) => `${letter(type)}${idToDecimal(nodeId)}`).join(' ')
}
