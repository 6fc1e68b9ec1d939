import { defined } from '../../base/assert.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimClient } from './client.ts'
import type { Cluster } from './cluster.ts'
import { findRequest } from './requests.ts'
import type { Task } from './task.ts'

/** A client's process stands still, or goes on with everything that has fallen due meanwhile. */
export function stallClient(cluster: Cluster, name: Name, stalled: boolean): void {
  const client = defined(cluster.clients.get(name), 'a client that stalls has asked for something')
  const { parked } = client
  if ((parked !== null) === stalled) return
  keep(cluster, { ...client, parked: stalled ? [] : null })
  for (const task of parked ?? []) cluster.reschedule(task, cluster.at)
}

/** Whether a task is that of a client who stands still; it then waits with him. */
export function parkForClient(cluster: Cluster, task: Task): boolean {
  const name = ownerOf(cluster, task)
  const client = name === null ? undefined : cluster.clients.get(name)
  if (client === undefined || client.parked === null) return false
  keep(cluster, { ...client, parked: [...client.parked, task] })
  return true
}

/** Whose process would have to do it; null for a machine's. */
function ownerOf(cluster: Cluster, task: Task): Name | null {
  switch (task.kind) {
    case 'arrive':
      return task.to
    case 'client-timeout':
    case 'client-renewal':
    case 'client-reconnect':
      return findRequest(cluster, task.request)?.client ?? null
    case 'workload':
      return cluster.config.workloadClient
    default:
      return null
  }
}

function keep(cluster: Cluster, client: SimClient): void {
  cluster.clients = new Map(cluster.clients).set(client.name, client)
}
