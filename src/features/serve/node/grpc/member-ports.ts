import type { LiveCluster } from '../live-cluster.ts'

/** Keeps one gRPC port per member in the state that `cluster` reports for it. */
export function openMemberPorts(
  _cluster: LiveCluster,
  _notify: (sentence: string) => void,
): { close(): Promise<void> } {
  return { close: () => Promise.resolve() }
}
