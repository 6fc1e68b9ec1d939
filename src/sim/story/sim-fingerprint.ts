import { computeLinkFingerprint, type ShareLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Returns the fingerprint that the page computes when it shows a simulation's current state. */
export function computeSimFingerprint(sim: Simulation): ShareLinkFingerprint {
  const terms = sim.members.map(({ status, server }) =>
    status === 'running' ? (server?.node.currentTerm ?? 0) : 0,
  )
  return computeLinkFingerprint({
    cluster: { leader: sim.leader()?.name ?? null, term: Math.max(0, ...terms) },
    members: sim.members.map(({ server, diskState }) => ({
      commit: server?.node.committed ?? diskState?.hardState.commit ?? 0,
    })),
  })
}
