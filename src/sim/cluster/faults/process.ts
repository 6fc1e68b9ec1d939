import { hasWal } from '../../../etcd/server/start/recover.ts'
import { crashProcess } from '../process-end.ts'
import { pauseProcess, resumeProcess, startProcess } from '../process-life.ts'
import { beginStop } from '../stopping.ts'
import { setClock } from '../set-clock.ts'
import { noMember, runsAlready, type Faults } from './fault.ts'
import { launch } from './launch.ts'

/** What happens to processes. */
export const processFaults = {
  launch,

  /** The process dies at once, and what no fsync had covered is gone. */
  crash: {
    refuses(cluster, { member }) {
      return (
        noMember(cluster, member) ??
        (cluster.member(member).status === 'down' ? { why: 'down-already', member } : null)
      )
    },
    apply(cluster, { member }) {
      crashProcess(cluster, cluster.member(member))
    },
  },

  /** A new process on the disk of a member that is down. */
  restart: {
    refuses(cluster, { member: name, forceNewCluster }) {
      const missing = noMember(cluster, name)
      if (missing !== null) return missing
      const member = cluster.member(name)
      if (member.unstarted) return { why: 'never-started', member: name }
      const runs = runsAlready(cluster, name)
      if (runs !== null) return runs
      return forceNewCluster && !hasWal(member.disk) ? { why: 'no-wal', member: name } : null
    },
    apply(cluster, { member: name, quotaBytes, forceNewCluster, release, flags }) {
      const member = cluster.member(name)
      if (flags !== undefined) member.flags = flags
      if (release !== undefined) member.release = release
      if (quotaBytes !== undefined) member.quotaBytes = quotaBytes
      // It drops what the others may have committed: nothing is promised any more.
      cluster.tampered ||= forceNewCluster === true
      startProcess(cluster, member, forceNewCluster)
    },
  },

  /** A process on whatever lies on the disk. On an empty one a member that was added at run time joins the cluster that is there. */
  start: {
    refuses(cluster, { member }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { standing, disk } = cluster.member(member)
      if (standing === 'removed' && !hasWal(disk)) return { why: 'was-removed', member }
      return runsAlready(cluster, member)
    },
    apply(cluster, { member }) {
      startProcess(cluster, cluster.member(member))
    },
  },

  /** Its clock is faster or slower than everybody else's: its ticks from the next one on, and all that it waits for. */
  clock: {
    refuses(cluster, { member }) {
      return noMember(cluster, member)
    },
    apply(cluster, { member, percent }) {
      setClock(cluster, cluster.member(member), percent)
    },
  },

  /** SIGTERM: a leader hands its office over first, then what is applied is written down and the process ends. */
  stop: {
    refuses(cluster, { member }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { status } = cluster.member(member)
      return status === 'running' ? null : { why: status, member }
    },
    apply(cluster, { member }) {
      beginStop(cluster, cluster.member(member))
    },
  },

  /** What an operator does to one member after the other. */
  upgrade: {
    refuses(cluster, { member: name }) {
      const missing = noMember(cluster, name)
      if (missing !== null) return missing
      const { unstarted, status, standing } = cluster.member(name)
      if (unstarted) return { why: 'never-started', member: name }
      if (standing === 'removed') return { why: 'was-removed', member: name }
      return status === 'paused' ? { why: 'paused', member: name } : null
    },
    apply(cluster, { member: name, release }) {
      const member = cluster.member(name)
      member.release = release
      if (member.status === 'down') return startProcess(cluster, member)
      member.isReplaced = true
      beginStop(cluster, member)
    },
  },

  /** As SIGSTOP: timers stop, messages wait in the kernel. */
  pause: {
    refuses(cluster, { member }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { status } = cluster.member(member)
      return status === 'running'
        ? null
        : status === 'paused'
          ? { why: 'paused-already', member }
          : { why: 'down', member }
    },
    apply(cluster, { member }) {
      pauseProcess(cluster, cluster.member(member))
    },
  },

  /** As SIGCONT: what waited is seen now, in order. */
  resume: {
    refuses(cluster, { member }) {
      const missing = noMember(cluster, member)
      if (missing !== null) return missing
      const { status } = cluster.member(member)
      return status === 'paused' ? null : { why: status === 'down' ? 'down' : 'not-paused', member }
    },
    apply(cluster, { member }) {
      resumeProcess(cluster, cluster.member(member))
    },
  },
} satisfies Partial<Faults>
