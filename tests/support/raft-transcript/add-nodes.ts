import { ok, err, type Result } from '../../../src/base/result.ts'
import { encodeUtf8 } from '../../../src/base/bytes.ts'
import type { Snapshot } from '../../../src/etcd/pb/raftpb.ts'
import { EMPTY_CONF_STATE } from '../../../src/etcd/raft/storage.ts'
import {
  parseAllOrFirstError,
  findDirectiveArgument,
  positionalArgs,
  parseBoolArgument,
  parseIdArgument,
  parseUint,
} from './arguments.ts'
import {
  DEFAULT_RAFT_TEST_NODE_OPTIONS,
  type RaftErrorText,
  type InteractionEnv,
  type RaftTestNodeOptions,
} from './interaction-env.ts'
import type { DataDrivenDirective } from './transcript-file.ts'

type Writable<T> = { -readonly [K in keyof T]: T[K] }

const FLAGS = {
  prevote: 'preVote',
  checkquorum: 'checkQuorum',
  'async-storage-writes': 'asyncStorageWrites',
  'disable-conf-change-validation': 'disableConfChangeValidation',
  'step-down-on-removal': 'stepDownOnRemoval',
} as const
const NUMBERS = {
  inflight: 'maxInflightMsgs',
  'max-committed-size-per-ready': 'maxCommittedSizePerReady',
} as const
const BOOTSTRAP = ['voters', 'learners', 'index', 'content']

/**
 * Handles `add-nodes 3 voters=(1,2,3) index=2 …`, which adds identical nodes. With an index they start from a snapshot
 * at term 1, and without one they have an empty configuration.
 */
export function handleAddNodesDirective(
  env: InteractionEnv,
  directive: DataDrivenDirective,
): Result<RaftErrorText> {
  const count = parseUint(positionalArgs(directive)[0] ?? '')
  if (!count.ok) return count
  const snapshot = parseBootstrapSnapshot(directive)
  if (!snapshot.ok) return snapshot
  const options = parseNodeOptions(directive, snapshot.value)
  return options.ok ? ok(env.addNodes(count.value, options.value, snapshot.value)) : options
}

function parseBootstrapSnapshot(directive: DataDrivenDirective): Result<Snapshot | null> {
  const voters = parseAllOrFirstError(
    findDirectiveArgument(directive, 'voters')?.values ?? [],
    parseIdArgument,
  )
  const learners = parseAllOrFirstError(
    findDirectiveArgument(directive, 'learners')?.values ?? [],
    parseIdArgument,
  )
  const index = parseUint(findDirectiveArgument(directive, 'index')?.values[0] ?? '0')
  if (!voters.ok) return voters
  if (!learners.ok) return learners
  if (!index.ok) return index
  const content = findDirectiveArgument(directive, 'content')?.values[0]
  if (voters.value.length + learners.value.length + index.value === 0 && content === undefined)
    return ok(null)
  const confState = { ...EMPTY_CONF_STATE, voters: voters.value, learners: learners.value }
  const data = content === undefined ? null : encodeUtf8(content)
  return ok({ data, metadata: { confState, index: index.value, term: 1 } })
}

function parseNodeOptions(
  directive: DataDrivenDirective,
  snapshot: Snapshot | null,
): Result<RaftTestNodeOptions> {
  const options: Writable<RaftTestNodeOptions> = {
    ...DEFAULT_RAFT_TEST_NODE_OPTIONS,
    applied: snapshot?.metadata.index ?? 0,
  }
  for (const { key, values } of directive.args.filter((arg) => arg.values.length > 0)) {
    const text = values[0] as string
    if (key === 'read-only') {
      if (text !== 'safe' && text !== 'lease-based') return err(`invalid read-only option "${text}"`)
      options.readOnlyLeaseBased = text === 'lease-based'
    } else if (isKeyOf(FLAGS, key)) {
      const flag = parseBoolArgument(text)
      if (!flag.ok) return flag
      options[FLAGS[key]] = flag.value
    } else if (isKeyOf(NUMBERS, key)) {
      const number = parseUint(text)
      if (!number.ok) return number
      options[NUMBERS[key]] = number.value
    } else if (!BOOTSTRAP.includes(key)) {
      return err(`add-nodes has no argument "${key}"`)
    }
  }
  return ok(options)
}

function isKeyOf<T extends object>(table: T, key: string): key is Extract<keyof T, string> {
  return Object.hasOwn(table, key)
}
