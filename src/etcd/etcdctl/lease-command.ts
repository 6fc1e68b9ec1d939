import { idToHex, id64, type Id64 } from '../../base/id64.ts'
import type { EtcdctlCommandSpec } from './command-spec.ts'
import { parseGoInt } from './go-values.ts'
import { type EtcdctlInvocation, clampToSafeInteger } from './invocation.ts'
import type { FlagSpec } from './pflag.ts'
import {
  callRpc,
  EXIT_BAD_CONNECTION,
  EXIT_ERROR,
  ExitError,
  waitForStreamOrStdin,
  openRpcStream,
  type CommandCoroutine,
} from './program.ts'

const ONCE: FlagSpec = {
  name: 'once',
  type: 'bool',
  help: 'Resets the keep-alive time to its original value and exits immediately',
}

export const LEASE_COMMAND: EtcdctlCommandSpec = {
  use: 'lease <subcommand>',
  short: 'Lease related commands',
  group: 'Key-value commands',
  subcommands: [
    { use: 'lease grant <ttl>', short: 'Creates leases', run: leaseGrant },
    {
      use: 'lease keep-alive [options] <leaseID>',
      short: 'Keeps leases alive (renew)',
      flags: [
        { ...ONCE, until: '3.4' },
        { ...ONCE, help: ONCE.help.replace('exits', 'cobrautl.Exits'), since: '3.5' },
      ],
      run: leaseKeepAlive,
    },
    { use: 'lease list', short: 'List all active leases', run: leaseList },
    { use: 'lease revoke <leaseID>', short: 'Revokes leases', run: leaseRevoke },
    {
      use: 'lease timetolive <leaseID> [options]',
      short: 'Get lease information',
      flags: [{ name: 'keys', type: 'bool', help: 'Get keys attached to this lease' }],
      run: leaseTimeToLive,
    },
  ],
}

const SECOND = 1_000_000

function* leaseGrant(cmd: EtcdctlInvocation): CommandCoroutine {
  const [text] = cmd.args
  if (text === undefined || cmd.args.length > 1) cmd.badArgs('lease grant command needs TTL argument')
  const ttl = parseGoInt(text ?? '', 10)
  if (typeof ttl !== 'bigint') return cmd.badArgs(`bad TTL (${ttl.error})`)
  cmd.checkClientConfig()
  const reply = yield* callRpc(cmd.buildCall({ verb: 'lease-grant', ttl: clampToSafeInteger(ttl), id: '0' }))
  if (!reply.ok) throw new ExitError(EXIT_ERROR, `failed to grant lease (${reply.error})`)
  cmd.print(reply.response)
  return 0
}

function* leaseRevoke(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length !== 1) cmd.badArgs('lease revoke command needs 1 argument')
  const id = parseLeaseIdArg(cmd)
  cmd.checkClientConfig()
  const reply = yield* callRpc(cmd.buildCall({ verb: 'lease-revoke', id: idToHex(id) }))
  if (!reply.ok) throw new ExitError(EXIT_ERROR, `failed to revoke lease (${reply.error})`)
  cmd.print(reply.response, { subject: id })
  return 0
}

function* leaseTimeToLive(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length !== 1) cmd.badArgs('lease timetolive command needs lease ID as argument')
  const id = parseLeaseIdArg(cmd)
  const keys = cmd.boolFlag('keys')
  cmd.checkClientConfig()
  const reply = yield* callRpc(
    cmd.buildCallWithoutDeadline({ verb: 'lease-timetolive', id: idToHex(id), keys }),
  )
  if (!reply.ok) throw new ExitError(EXIT_BAD_CONNECTION, reply.error)
  cmd.print(reply.response, { leaseKeys: keys })
  return 0
}

function* leaseList(cmd: EtcdctlInvocation): CommandCoroutine {
  cmd.checkClientConfig()
  const reply = yield* callRpc(cmd.buildCallWithoutDeadline({ verb: 'lease-list' }))
  if (!reply.ok) throw new ExitError(EXIT_BAD_CONNECTION, reply.error)
  cmd.print(reply.response)
  return 0
}

function* leaseKeepAlive(cmd: EtcdctlInvocation): CommandCoroutine {
  if (cmd.args.length !== 1) cmd.badArgs('lease keep-alive command needs lease ID as argument')
  const id = parseLeaseIdArg(cmd)
  cmd.checkClientConfig()
  if (cmd.boolFlag('once')) return yield* keepAliveOnce(cmd, id)
  yield* openRpcStream(cmd.buildCall({ verb: 'lease-keep-alive', id: idToHex(id), once: false }))
  // clientv3 gives up on a lease if no keep-alive response arrives in time.
  let timeout = cmd.durationFlag('dial-timeout', '2s') + SECOND
  for (;;) {
    const event = yield* waitForStreamOrStdin(false, timeout)
    if (event.kind !== 'item' || event.response.kind !== 'lease-keep-alive' || event.response.ttl <= 0) break
    cmd.print(event.response)
    timeout = event.response.ttl * SECOND
  }
  // Only the simple printer prints this message.
  if (cmd.format === 'simple') cmd.shell.out(`lease ${id} expired or revoked.\n`)
  return 0
}

function* keepAliveOnce(cmd: EtcdctlInvocation, id: Id64): CommandCoroutine {
  const reply = yield* callRpc(
    cmd.buildCallWithoutDeadline({ verb: 'lease-keep-alive', id: idToHex(id), once: true }),
  )
  if (!reply.ok) throw new ExitError(EXIT_BAD_CONNECTION, reply.error)
  if (reply.response.kind === 'lease-keep-alive' && reply.response.ttl <= 0) {
    throw new ExitError(EXIT_BAD_CONNECTION, 'etcdserver: requested lease not found')
  }
  cmd.print(reply.response)
  return 0
}

function parseLeaseIdArg(cmd: EtcdctlInvocation): Id64 {
  const id = parseGoInt(cmd.args[0] ?? '', 16)
  if (typeof id !== 'bigint') return cmd.badArgs(`bad lease ID arg (${id.error}), expecting ID in Hex`)
  return id64(id)
}
