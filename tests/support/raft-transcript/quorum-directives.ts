import { idToDecimal, idToHex, type Id64 } from '../../../src/base/id64.ts'
import { ok, err, type Result } from '../../../src/base/result.ts'
import { jointCommittedIndex, jointVoters, jointVoteResult } from '../../../src/etcd/raft/quorum/joint.ts'
import type { AckedIndexer, MajorityConfig } from '../../../src/etcd/raft/quorum/majority.ts'
import { parseAllOrFirstError, findDirectiveArgument, parseIdArgument, parseUint } from './arguments.ts'
import type { DataDrivenDirective } from './transcript-file.ts'

/** Runs a `committed` or `vote` directive, which evaluates a majority or joint configuration. */
export function runQuorumDirective(directive: DataDrivenDirective): Result<string> {
  const incoming = parseAllOrFirstError(
    findDirectiveArgument(directive, 'cfg')?.values ?? [],
    parseIdArgument,
  )
  if (!incoming.ok) return incoming
  // The argument `cfgj=zero` is an empty outgoing voter set.
  const outgoingText = findDirectiveArgument(directive, 'cfgj')?.values ?? []
  const outgoing = parseAllOrFirstError(outgoingText[0] === 'zero' ? [] : outgoingText, parseIdArgument)
  if (!outgoing.ok) return outgoing
  const sorted = (ids: readonly Id64[]): MajorityConfig => [...new Set(ids)].sort()
  const config = [sorted(incoming.value), sorted(outgoing.value)] as const
  const values = findDirectiveArgument(directive, directive.name === 'vote' ? 'votes' : 'idx')?.values ?? []
  const voters = jointVoters(config)
  if (values.length !== voters.length) return ok(mismatchError(voters, values))
  // Values are assigned to the voters in order of first mention.
  const named = [...new Set([...incoming.value, ...outgoing.value])]

  if (directive.name === 'vote') {
    const votes = parseVoterValues(values, named, vote)
    return votes.ok ? ok(`${jointVoteResult(config, votes.value, true)}\n`) : votes
  }
  const acked = parseVoterValues(values, named, ackedIndex)
  if (!acked.ok) return acked
  const lookup: AckedIndexer = (id) => acked.value.get(id)
  const index = jointCommittedIndex(config, lookup, true)
  return ok(`${describeAckedIndexes(voters, lookup)}${index === Infinity ? '∞' : index}\n`)
}

function vote(text: string): Result<boolean> {
  return text === 'y' || text === 'n' ? ok(text === 'y') : err(`not a vote: "${text}"`)
}

/** Parses an acknowledged index. 0 is rejected, because "no index" is written as `_`. */
function ackedIndex(text: string): Result<number> {
  const index = parseUint(text)
  return index.ok && index.value === 0 ? err('cannot use 0 as idx') : index
}

/** Formats the error for a wrong number of values as Go prints it. Votes are 2 for yes, 1 for no and 0 for missing. */
function mismatchError(voters: MajorityConfig, values: readonly string[]): string {
  const ids = voters.map((id) => `${idToDecimal(id)}:{}`)
  const numbers = values.map((text) => ({ _: '0', n: '1', y: '2' })[text] ?? text)
  return `error: mismatched input (explicit or _) for voters map[${ids.join(' ')}]: [${numbers.join(' ')}]\n`
}

/** Parses one value per voter, in the order in which the voters were named. `_` means no value. */
function parseVoterValues<T>(
  texts: readonly string[],
  ids: readonly Id64[],
  parse: (text: string) => Result<T>,
): Result<ReadonlyMap<Id64, T>> {
  const values = new Map<Id64, T>()
  for (const [i, text] of texts.entries()) {
    if (text === '_') continue
    const value = parse(text)
    if (!value.ok) return value
    values.set(ids[i] as Id64, value.value)
  }
  return ok(values)
}

/** Draws one line per voter, with a bar as long as the number of voters behind it. */
function describeAckedIndexes(ids: MajorityConfig, acked: AckedIndexer): string {
  if (ids.length === 0) return '<empty majority quorum>'
  const width = ids.length
  let text = `${' '.repeat(width)}    idx\n`
  for (const id of ids) {
    const index = acked(id)
    const behind = ids.filter((other) => (acked(other) ?? 0) < (index ?? 0)).length
    const bar =
      index === undefined ? `?${' '.repeat(width)}` : `${'x'.repeat(behind)}>${' '.repeat(width - behind)}`
    text += `${bar} ${String(index ?? 0).padStart(5)}    (id=${idToHex(id)})\n`
  }
  return text
}
