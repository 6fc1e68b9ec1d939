import { hexOf, id64 } from '../../base/id64.ts'
import { factsOf } from '../../model/releases/releases.ts'
import type { CommandSpec } from './command-spec.ts'
import { parseGoInt } from './go-int.ts'
import { memberListOf, type Invocation } from './invocation.ts'
import { badPeerUrls } from './peer-urls.ts'
import type { FlagSpec } from './pflag.ts'
import { memberCells } from './print-simple.ts'
import {
  EXIT_BAD_FEATURE,
  EXIT_ERROR,
  ExitError,
  type Effect,
  type Program,
  type Resumed,
  Panic,
} from './program.ts'

const PEER_URLS: FlagSpec = {
  name: 'peer-urls',
  type: 'text',
  zero: '""',
  help: 'comma separated peer URLs for the new member.',
}

export const MEMBER: CommandSpec = {
  use: 'member <subcommand>',
  short: 'Membership related commands',
  group: 'Cluster maintenance commands',
  subs: [
    {
      use: 'member add <memberName> [options]',
      short: 'Adds a member into the cluster',
      flags: [
        { name: 'learner', type: 'truth', help: 'indicates if the new member is raft learner' },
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
          zero: '"l"',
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

function* memberAdd(line: Invocation): Program {
  const [name, extra] = line.args
  if (name === undefined) return line.badArgs('member name not provided')
  if (extra !== undefined) {
    const ev = line.args.length === 2 && extra.includes('://') ? `, did you mean --peer-urls=${extra}` : ''
    return line.badArgs(`too many arguments${ev}`)
  }
  const peerURLs = yield* peerUrlsOf(line)
  const response = yield* line.ask({ verb: 'member-add', name, peerURLs, learner: line.on('learner') })
  line.print(response, { subject: name })
  return 0
}

function* memberRemove(line: Invocation): Program {
  const id = memberOf(line)
  line.print(yield* line.ask({ verb: 'member-remove', id }), { subject: id })
  return 0
}

function* memberUpdate(line: Invocation): Program {
  const id = memberOf(line)
  const peerURLs = yield* peerUrlsOf(line)
  line.print(yield* line.ask({ verb: 'member-update', id, peerURLs }), { subject: id })
  return 0
}

function* memberPromote(line: Invocation): Program {
  const id = memberOf(line)
  const response = yield* line.ask({ verb: 'member-promote', id })
  if (line.format !== 'simple' && factsOf(line.shell.release).has('panics-at-promotion'))
    throw new Panic('runtime error: invalid memory address or nil pointer dereference')
  line.print(response, { subject: id })
  return 0
}

const COLUMNS = ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER']

function* memberList(line: Invocation): Program {
  const consistency = line.flags.get('consistency') ?? 'l'
  if (consistency !== 'l' && consistency !== 's') {
    // etcdctl names the flag of `get`, which nobody has given.
    throw new ExitError(EXIT_BAD_FEATURE, 'unknown consistency flag "l"')
  }
  const response = yield* line.ask(memberListOf(line, consistency === 's'))
  if (line.format === 'table' && response.kind === 'member-list') {
    line.table(COLUMNS, response.members.map(memberCells))
  } else line.print(response)
  return 0
}

function memberOf(line: Invocation): string {
  const [text] = line.args
  if (text === undefined || line.args.length > 1) return line.badArgs('member ID is not provided')
  const id = parseGoInt(text, 16, 'ParseUint')
  if (typeof id !== 'bigint') return line.badArgs(`bad member ID arg (${id.error}), expecting ID in Hex`)
  return hexOf(id64(id))
}

function* peerUrlsOf(line: Invocation): Generator<Effect, readonly string[], Resumed> {
  const text = line.text('peer-urls')
  if (text === '') return line.badArgs('member peer urls not provided')
  yield* line.connect()
  const urls = text.split(',')
  const problem = badPeerUrls(urls)
  if (problem !== null) throw new ExitError(EXIT_ERROR, problem)
  return urls
}
