import type { Simulation } from '../../sim/cluster/simulation.ts'
import { buildStatusResponse } from '../../etcd/server/rpc/maintenance.ts'
import type { MemberStatusList } from '../../model/panels/members.ts'

/**
 * Returns the `member list` and `endpoint status` fields that frames do not carry. A member that is down or paused has
 * no status.
 */
export function buildMemberStatusList(sim: Simulation): MemberStatusList {
  const source = sim.leader()?.server ?? sim.members.find(({ server }) => server !== null)?.server
  return {
    members: sim.members.map(({ name, id, server, status: process }) => {
      const response = server === null || process === 'paused' ? null : buildStatusResponse(server)
      return {
        name,
        clientURLs: source?.membership.member(id)?.clientURLs ?? [],
        status:
          response?.kind !== 'status'
            ? null
            : {
                version: response.version,
                dbSize: response.dbSize,
                raftTerm: response.raftTerm,
                errors: response.errors,
              },
      }
    }),
  }
}
