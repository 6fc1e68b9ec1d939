import { idToHex, id64 } from '../../base/id64.ts'
import { getReleaseBehavior } from '../../model/releases/releases.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import { parseGoInt } from './go-values.ts'
import { buildMemberListRequest, type EtcdctlInvocation } from './invocation.ts'
import { validateMemberUrls } from '../../model/input/member-url.ts'
import type { FlagSpec } from './pflag.ts'
import { memberTableCells } from './print-simple.ts'
import {
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  type CommandIoRequest,
  type CommandCoroutine,
  type CommandIoResult,
  PanicError,
} from './program.ts'

const PEER_URLS: FlagSpec = {
  name: 'peer-urls',
  type: 'text',
  defaultValue: '""',
  help: 'comma separated peer URLs for the new member.',
}

export const MEMBER_COMMAND: EtcdctlCommandSpec = {
  use: 'member <subcommand>',
  short: 'Membership related commands',
  group: 'Cluster maintenance commands',
  subcommands: [
    {
      use: 'member add <memberName> [options]',
      short: 'Adds a member into the cluster',
      flags: [
        { name: 'learner', type: 'bool', help: 'indicates if the new member is raft learner' },
        PEER_URLS,
      ],
      run: memberAdd,
    },
    {
      use: 'member list',
      short: 'Lists all members in the cluster',
      long: 'When --write-out is set to simple, this command prints out comma-separated member lists for each endpoint.\nThe items in the lists are ID, Status, Name, Peer Addrs, Client Addrs, Is Learner.',
      flags: [
        {
          name: 'consistency',
          type: 'text',
          defaultValue: '"l"',
          help: 'Linearizable(l) or Serializable(s)',
          since: '3.6',
        },
      ],
      run: memberList,
    },
    {
      use: 'member promote <memberID>',
      short: 'Promotes a non-voting member in the cluster',
      long: 'Promotes a non-voting learner member to a voting one in the cluster.',
      run: memberPromote,
    },
    {
      use: 'member remove <memberID>',
      short: 'Removes a member from the cluster',
      run: memberRemove,
    },
    {
      use: 'member update <memberID> [options]',
      short: 'Updates a member in the cluster',
      flags: [{ ...PEER_URLS, help: 'comma separated peer URLs for the updated member.' }],
      run: memberUpdate,
    },
  ],
}

function* memberAdd(cmd: EtcdctlInvocation): CommandCoroutine {
  const [name, extra] = cmd.args
  if (name === undefined) return cmd.badArgs('member name not provided')
  if (extra !== undefined) {
    const ev = cmd.args.length === 2 && extra.includes('://') ? `, did you mean --peer-urls=${extra}` : ''
    return cmd.badArgs(`too many arguments${ev}`)
  }
  const peerURLs = yield* parsePeerUrlsFlag(cmd)
  const response = yield* cmd.send({ verb: 'member-add', name, peerURLs, learner: cmd.boolFlag('learner') })
  cmd.print(response, { subject: name })
  return 0
}

function* memberRemove(cmd: EtcdctlInvocation): CommandCoroutine {
  const id = parseMemberIdArg(cmd)
  cmd.print(yield* cmd.send({ verb: 'member-remove', id }), { subject: id })
  return 0
}

function* memberUpdate(cmd: EtcdctlInvocation): CommandCoroutine {
  const id = parseMemberIdArg(cmd)
  const peerURLs = yield* parsePeerUrlsFlag(cmd)
  cmd.print(yield* cmd.send({ verb: 'member-update', id, peerURLs }), { subject: id })
  return 0
}

function* memberPromote(cmd: EtcdctlInvocation): CommandCoroutine {
  const id = parseMemberIdArg(cmd)
  const response = yield* cmd.send({ verb: 'member-promote', id })
  if (cmd.format !== 'simple' && getReleaseBehavior(cmd.shell.release).has('panics-at-promotion'))
    throw new PanicError('runtime error: invalid memory address or nil pointer dereference')
  cmd.print(response, { subject: id })
  return 0
}

const COLUMNS = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER']

function* memberList(cmd: EtcdctlInvocation): CommandCoroutine {
  const consistency = cmd.flags.get('consistency') ?? 'l'
  if (consistency !== 'l' && consistency !== 's') {
    // etcdctl mistakenly reports the value of `get`'s consistency flag, which is still its default.
    throw new ExitError(EXIT_BAD_FEATURE, 'unknown consistency flag "l"')
  }
  const response = yield* cmd.send(buildMemberListRequest(cmd, consistency === 's'))
  if (cmd.format === 'table' && response.kind === 'member-list') {
    cmd.printTable(COLUMNS, response.members.map(memberTableCells))
  } else cmd.print(response)
  return 0
}

function parseMemberIdArg(cmd: EtcdctlInvocation): string {
  const [text] = cmd.args
  if (text === undefined || cmd.args.length > 1) return cmd.badArgs('member ID is not provided')
  const id = parseGoInt(text, 16, 'ParseUint')
  if (typeof id !== 'bigint') return cmd.badArgs(`bad member ID arg (${id.error}), expecting ID in Hex`)
  return idToHex(id64(id))
}

function* parsePeerUrlsFlag(
  cmd: EtcdctlInvocation,
): Generator<CommandIoRequest, readonly string[], CommandIoResult> {
  const text = cmd.stringFlag('peer-urls')
  if (text === '') return cmd.badArgs('member peer urls not provided')
  yield* cmd.connect()
  const urls = text.split(',')
  const problem = validateMemberUrls(urls)
  if (problem !== null) throw new ExitError(EXIT_ERROR, problem)
  return urls
}
