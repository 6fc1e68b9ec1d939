import { assertNever, defined } from '../../base/assert.ts'
import { receiveReply, renew, timeOut } from './clients.ts'
import {
  receiveMessage,
  receiveSnapshot,
  reportSnapshot,
  syncDone,
  takeRequest,
  tickServer,
  wakeServer,
} from '../../etcd/server/server.ts'
import { dataDirsOf } from '../../model/data-dirs/data-dirs.ts'
import type { Cluster } from './cluster.ts'
import { ignoreStranger, isStranger, turnAway } from './dial.ts'
import { drive } from './member-host.ts'
import type { SimMember } from './member.ts'
import { answerSnapshot, dropFlight } from './network.ts'
import { stopProcess } from './process-end.ts'
import { startProcess } from './process-life.ts'
import { askedNow, reconnect } from './reconnect.ts'
import { findRequest } from './requests.ts'
import { parkForClient } from './stalled-clients.ts'
import { stopWhenFree } from './stopping.ts'
import type { Task } from './task.ts'
import { tear } from './torn-write.ts'
import { runWorkload } from './workload.ts'

/** Does what was scheduled: one step, already begun. */
export function runTask(cluster: Cluster, task: Task): void {
  if (parkForClient(cluster, task)) return
  switch (task.kind) {
    case 'tick':
      return tick(cluster, cluster.member(task.member))
    case 'arrive':
      return arrive(cluster, task, task.flight)
    case 'die':
      return dropFlight(cluster, task.flight, cluster.flights.get(task.flight)?.why ?? 'down')
    case 'disk-done':
      return diskDone(cluster, cluster.member(task.member), task)
    case 'start': {
      const member = cluster.member(task.member)
      // An Input of the first instant may have been faster.
      const alone = dataDirsOf(cluster.config)?.alone === member.name
      return member.status === 'down' ? startProcess(cluster, member, alone) : undefined
    }
    case 'client-timeout':
      return timeOut(cluster, task.request)
    case 'client-renewal':
      return renew(cluster, task.request)
    case 'client-reconnect':
      return reconnect(cluster, task.request)
    case 'relay-lost':
      return relayLost(cluster, cluster.member(task.member), task)
    case 'server-timer':
      return woken(cluster, cluster.member(task.member), task)
    case 'snap-report':
      return snapReport(cluster, cluster.member(task.member), task)
    case 'stop':
      return stopping(cluster, cluster.member(task.member), task)
    case 'tear':
      return tear(cluster, cluster.member(task.member))
    case 'workload':
      return runWorkload(cluster)
    default:
      return assertNever(task)
  }
}

function tick(cluster: Cluster, member: SimMember): void {
  member.nextTickAt = cluster.at + member.tickMicros
  cluster.scheduleTick(member)
  drive(cluster, member, tickServer)
}

function arrive(cluster: Cluster, task: Task, id: number): void {
  const flight = defined(cluster.flights.get(id), 'what arrives was in flight')
  const { sentId: sent, type, from, to, message, request } = flight
  const member = cluster.find(to)
  if (member !== undefined && (member.status === 'down' || member.incarnation !== flight.incarnation)) {
    return dropFlight(cluster, id, 'down')
  }
  if (member?.status === 'paused') return park(member, task)
  if (member?.closes === true && message === null && findRequest(cluster, request)?.opened.accepted !== true)
    return dropFlight(cluster, id, 'down')
  if (message !== null && member !== undefined && isStranger(cluster, from, member)) {
    return ignoreStranger(cluster, member, cluster.member(from), id)
  }
  cluster.flights.delete(id)
  const { at, seq, cause } = cluster
  cluster.tell({ id: cluster.nextId, at, seq, cause, kind: 'received', msg: id, sent, type, from, to })
  if (member === undefined) return receiveReply(cluster, flight)
  if (message !== null && member.server?.membership.isRemoved(message.from) === true) {
    // A proposal that is passed on keeps the id of who made it. Who only brings it is not turned away.
    const sender = cluster.find(from)
    if (sender?.id === message.from) turnAway(cluster, member, sender)
    return
  }
  const { db } = flight
  if (message !== null && db !== null) {
    let kept = true
    drive(cluster, member, (server, host) => {
      kept = receiveSnapshot(server, message, db, host)
    })
    return answerSnapshot(cluster, flight, kept)
  }
  drive(cluster, member, (server, host) => {
    if (message !== null) return receiveMessage(server, message, host)
    const open = findRequest(cluster, request)
    // The client may have given up while its request was on the way.
    if (open?.opened.state !== 'waiting') return
    const via = cluster.find(from)?.id ?? null
    takeRequest(server, { request, what: askedNow(open.opened), via, token: open.opened.token }, host)
  })
}

/** It is handed on once more, to whoever leads then. */
function relayLost(cluster: Cluster, member: SimMember, task: Extract<Task, { kind: 'relay-lost' }>): void {
  if (member.status === 'paused') return park(member, task)
  const open = findRequest(cluster, task.request)
  if (open?.opened.state !== 'waiting') return
  const { what, token } = open.opened
  const asked = { request: task.request, what, via: null, token }
  drive(cluster, member, (server, host) => takeRequest(server, asked, host))
}

function diskDone(cluster: Cluster, member: SimMember, task: Task): void {
  if (member.status === 'paused') return park(member, task)
  member.sync = null
  drive(cluster, member, syncDone)
}

function woken(cluster: Cluster, member: SimMember, task: Extract<Task, { kind: 'server-timer' }>): void {
  if (member.status === 'paused') return park(member, task)
  drive(cluster, member, (server, host) => wakeServer(server, task.timer, host))
  if (task.timer === 'stop') stopProcess(cluster, member, 'removed')
}

function stopping(cluster: Cluster, member: SimMember, task: Extract<Task, { kind: 'stop' }>): void {
  if (member.status === 'paused') return park(member, task)
  stopWhenFree(cluster, member, task)
}

function snapReport(cluster: Cluster, member: SimMember, task: Extract<Task, { kind: 'snap-report' }>): void {
  if (member.status === 'paused') return park(member, task)
  drive(cluster, member, (server, host) => reportSnapshot(server, task.peer, task.arrived, host))
}

/** A paused process does not see it; it waits in the kernel. */
function park(member: SimMember, task: Task): void {
  member.parked = [...member.parked, task]
}
