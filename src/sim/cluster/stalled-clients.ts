import { defined } from '../../base/assert.ts'
import type { Name } from '../../model/name.ts'
import type { SimClient } from './client.ts'
import type { SimClusterState } from './cluster.ts'
import { findClientRequest } from './requests.ts'
import type { SimTask } from './task.ts'

/** Stalls a client's process, or resumes it and reschedules the tasks that came due in the meantime. */
export function setClientStalled(cluster: SimClusterState, name: Name, stalled: boolean): void {
  const client = defined(cluster.clients.get(name), 'a stalled client has sent a request before')
  const { deferredTasks } = client
  if ((deferredTasks !== null) === stalled) return
  storeClient(cluster, { ...client, deferredTasks: stalled ? [] : null })
  for (const task of deferredTasks ?? []) cluster.reschedule(task, cluster.at)
}

/** Defers a task if it belongs to a stalled client. Returns true if it did. */
export function deferIfClientStalled(cluster: SimClusterState, task: SimTask): boolean {
  const name = taskOwner(cluster, task)
  const client = name === null ? undefined : cluster.clients.get(name)
  if (client === undefined || client.deferredTasks === null) return false
  storeClient(cluster, { ...client, deferredTasks: [...client.deferredTasks, task] })
  return true
}

/** Returns the name of the client or message receiver that would run a task, or null for a member's own task. */
function taskOwner(cluster: SimClusterState, task: SimTask): Name | null {
  switch (task.kind) {
    case 'arrive':
      return task.to
    case 'client-timeout':
    case 'client-renewal':
    case 'client-reconnect':
      return findClientRequest(cluster, task.request)?.client ?? null
    case 'workload':
      return cluster.config.workloadClient
    default:
      return null
  }
}

function storeClient(cluster: SimClusterState, client: SimClient): void {
  cluster.clients = new Map(cluster.clients).set(client.name, client)
}
