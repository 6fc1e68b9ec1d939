import { encodeUtf8 } from '../../base/bytes.ts'
import { RPC_ERRORS } from '../../etcd/server/rpc/errors.ts'
import { putCost } from '../../etcd/server/rpc/quota.ts'
import { abridge } from '../../model/events/abridge.ts'
import { isQuotaNear, type QuotaView, type QuotaWrite } from '../../model/frames/storage.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Name } from '../../model/name.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** The requests that make a refusal out of date. */
const REMEDIES: ReadonlySet<ClientRequest['verb']> = new Set(['compaction', 'defragment', 'alarm-disarm'])

/** Builds the view of a member's quota. While the member is down, its alarm is the one in its `file`. */
export function buildQuotaView(
  sim: Simulation,
  { name, server, quotaBytes }: SimMember,
  file: { readonly bytes: number; readonly hasAlarm: boolean },
): QuotaView {
  const bytes = server?.options.quotaBytes ?? quotaBytes ?? sim.config.quotaBytes
  const write = findLatestWrite(sim)
  const isApplied = write?.response?.kind === 'put' && write.response.header.revision <= (server?.kv.rev ?? 0)
  const isShown = write !== undefined && (isRefused(write) || (isApplied && isQuotaNear(bytes, file.bytes)))
  return {
    bytes,
    hasAlarm: server?.api.alarms.some(({ alarm }) => alarm === 'NOSPACE') ?? file.hasAlarm,
    write: isShown ? describeWrite(write, name) : null,
  }
}

function isRefused({ error }: SimRequest): boolean {
  return error === RPC_ERRORS.noSpace
}

/** Returns the user's latest put that has ended or request that the quota has refused, unless the user has since begun to make room. */
export function findLatestWrite({ clients }: Simulation): SimRequest | undefined {
  const counts = (one: SimRequest): boolean =>
    one.isForeground &&
    (REMEDIES.has(one.what.verb) || isRefused(one) || (one.what.verb === 'put' && one.state !== 'waiting'))
  const latest = [...clients]
    .flatMap(({ requests }) => requests.findLast(counts) ?? [])
    .sort((a, b) => a.request - b.request)
    .at(-1)
  return latest !== undefined && !REMEDIES.has(latest.what.verb) ? latest : undefined
}

function describeWrite({ what, error, to }: SimRequest, member: Name): QuotaWrite {
  const costBytes =
    what.verb === 'put' && to === member
      ? putCost({ key: encodeUtf8(what.key), value: encodeUtf8(what.value) })
      : null
  return { what: abridge(what), error, costBytes }
}
