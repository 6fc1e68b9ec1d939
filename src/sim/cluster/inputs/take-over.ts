import { withNormalTimeouts } from '../../../model/recording/config.ts'
import { hasUnsettledStoryWrite, inheritStoryWrites } from '../clients/write-fates.ts'
import type { SimClusterState } from '../cluster-state.ts'
import { rescheduleTick } from '../process-lifecycle.ts'
import type { SimInputHandlers } from './input-handler.ts'
import { setClockSpeed } from './process.ts'

/** Returns true if a `take-over` input would change anything. */
export function needsTakeOver(cluster: SimClusterState): boolean {
  const { config, links, members } = cluster
  return (
    hasUnsettledStoryWrite(cluster) ||
    withNormalTimeouts(config) !== config ||
    links.isStaged ||
    members.some(({ clock }) => clock.percent !== 100)
  )
}

export const takeOverHandlers = {
  /** DIFF(etcd): `--heartbeat-interval` and `--election-timeout` take a restart. */
  'take-over': {
    validate: () => null,
    apply(cluster) {
      inheritStoryWrites(cluster)
      cluster.links.clearStaging()
      cluster.config = withNormalTimeouts(cluster.config)
      for (const member of cluster.members) {
        member.server?.setTimeouts(cluster.config)
        if (member.tickMicros === cluster.config.heartbeatMs * 1000) continue
        setClockSpeed(cluster, member, 100)
        rescheduleTick(cluster, member)
      }
    },
  },
} satisfies Partial<SimInputHandlers>
