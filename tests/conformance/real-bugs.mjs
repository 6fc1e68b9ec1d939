import { setTimeout as sleep } from 'node:timers/promises'

import { RealCluster } from './real-cluster.mjs'

/** Number of consecutive aborted attempts to tolerate. */
const MAX_ABORTED = 10

/**
 * Recipes that reproduce the bugs of `src/model/releases/bugs.ts` on real servers. `force` receives a running cluster
 * led by n1 and returns `[whether the bug occurred, a description]`. It throws if the attempt was inconclusive. `disks`
 * marks recipes that need strace.
 */
export const BUG_REPRO_RECIPES = {
  'txn-drops-reads': {
    members: 3,
    async force(cluster) {
      await mustRun(cluster, 'put color red', 'put color green', 'compact 3')
      await cluster.run(String.raw`printf '\nput color blue\nget color --rev=2\n\n\n' | etcdctl txn`)
      await sleep(500)
      const colors = await readLocalValues(cluster, 'color')
      return [new Set(colors).size > 1, `the members have ${colors.join(', ')}`]
    },
  },

  'read-index-reuses-id': {
    members: 3,
    async force(cluster) {
      await mustRun(cluster, 'put k old')
      // Raise the latency gradually, because a sudden jump would cost n1 its leadership.
      for (let millis = 500; millis <= 5000; millis += 500)
        await cluster.run(`latency n2 -> n1 ${millis}ms\nlatency n3 -> n1 ${millis}ms\nwait 550ms`)
      await cluster.run(`wait 4500ms
etcdctl get k --command-timeout=25s --endpoints=127.0.0.1:32379 &
wait 8s
cut n1 -> n2
cut n1 -> n3
wait 2200ms`)
      await mustRun(cluster, 'put k new --command-timeout=4s --endpoints=127.0.0.1:22379')
      const read = await tryEtcdctl(cluster, 'get k --print-value-only --command-timeout=4s')
      return [read === 'old', `after the put of new, n1 says ${read || 'nothing'}`]
    },
  },

  'removed-leader-serves-reads': {
    members: 2,
    async force(cluster) {
      await mustRun(cluster, 'put k old')
      // The latency keeps n1 from hearing that n2 rejects it, which would stop it at once.
      await cluster.run('wait until healthy\nlatency n2 -> n1 300ms')
      // n1 stops a second after its removal, too soon for n2 to be elected. Any answer without n2 shows the bug.
      await mustRun(cluster, 'member remove $n1')
      await cluster.run('partition n1 | n2')
      const read = await tryEtcdctl(cluster, 'get k --print-value-only --command-timeout=300ms')
      if (read !== 'old') await mustRun(cluster, 'get k --consistency=s --command-timeout=300ms')
      return [read === 'old', `removed and isolated, n1 says ${read || 'nothing'}`]
    },
  },

  'applies-before-save': {
    members: 1,
    disks: true,
    async force(cluster) {
      await mustRun(cluster, 'put before 1')
      await cluster.holdDisk('n1', 3000, 'write,pwrite64')
      const answer = await tryEtcdctl(cluster, 'put color red --command-timeout=2s')
      await cluster.run('crash n1\nrestart n1\nwait until leader')
      const [color] = await readLocalValues(cluster, 'color')
      return [
        answer === 'OK' && color === 'nothing',
        `${answer || 'no answer'}, and after the crash ${color}`,
      ]
    },
  },

  'forgets-compacted-revision': {
    members: 1,
    async force(cluster) {
      // Compaction deletes rows in batches of 1000.
      await putMany(cluster, 'color', 999)
      await mustRun(cluster, 'del color')
      await sleep(300)
      const revision = async () =>
        Number((await cluster.post('n1', 'maintenance/status', {})).header.revision)
      const before = await revision()
      await cluster.post('n1', 'kv/compaction', { revision: before })
      await cluster.run('wait 30ms\ncrash n1\nrestart n1\nwait until leader\nwait 300ms')
      const after = await revision()
      return [after < before, `revision ${before}, and after the crash ${after}`]
    },
  },

  'saves-index-before-rows': {
    members: 3,
    async force(cluster) {
      const put = (key, value) => ({ request_put: { key: btoa(key), value: btoa(value) } })
      for (let i = 0; i < 40; i++) {
        const success = Array.from({ length: 100 }, (_, j) => put(`k${i}-${j}`, 'v'.repeat(200)))
        await cluster.post('n1', 'kv/txn', { success })
      }
      // A transaction with slow comparisons, during which other writes make the backend commit.
      const all = { key: btoa('k'), range_end: btoa('l'), target: 'VERSION', result: 'GREATER', version: '0' }
      const slow = { compare: Array.from({ length: 40 }, () => all), success: [put('color', 'red')] }
      for (let i = 0; i < 12; i++)
        void sleep(i < 8 ? 0 : 20).then(() => putMany(cluster, 'x', 1).catch(() => null))
      await sleep(1)
      await cluster.post('n1', 'kv/txn', slow)
      await cluster.run('crash n1\nrestart n1\nwait until leader\nwait 4s')
      await mustRun(cluster, 'get x')
      const colors = await readLocalValues(cluster, 'color')
      return [colors[0] === 'nothing' && colors.includes('red'), `the members have ${colors.join(', ')}`]
    },
  },

  'watches-from-the-start': {
    members: 3,
    flags: (cluster) => ['--snapshot-count=10', ...catchUpEntriesFlags(cluster)],
    async force(cluster) {
      await mustRun(cluster, 'put color red')
      // Watch through the gateway, because etcdctl's watch ends when its member has no leader.
      const events = await cluster.watch('n3', { key: btoa('color') })
      await mustRun(cluster, 'put color green', 'put color blue')
      await cluster.run('wait 500ms\npartition n1 n2 | n3')
      cluster.breakLines('n3')
      await putMany(cluster, 'other', catchUpEntriesFlags(cluster).length > 0 ? 60 : 5060)
      await cluster.run('wait 500ms\nheal')
      await mustRun(cluster, 'put color last')
      for (let i = 0; i < 300 && !events.includes('last'); i++) await sleep(100)
      if (!events.includes('last') || !cluster.logOf('n3').includes('applying snapshot'))
        throw new Error('n3 got no snapshot')
      return [events.length > new Set(events).size, `the watch heard ${events.join(', ')}`]
    },
  },

  'stale-leader-revokes-leases': {
    members: 3,
    disks: true,
    async force(cluster) {
      await mustRun(cluster, 'lease grant 5', 'put lock mine --lease=$lease')
      await cluster.run(`etcdctl lease keep-alive $lease --endpoints=127.0.0.1:22379 &
wait 500ms
slow-disk n1 10s
etcdctl put x 1 &
wait 1s
slow-disk n1 4ms
wait 5s`)
      const lock = () => mustRun(cluster, 'get lock --print-value-only --endpoints=127.0.0.1:22379')
      if ((await lock()) === '') throw new Error('the lease ran out before the disk answered')
      await sleep(8000)
      const held = await lock()
      return [held === '', `it was renewed all the time, and the lock is ${held || 'gone'}`]
    },
  },

  'compacts-last-tombstone': {
    members: 1,
    async force(cluster) {
      await mustRun(cluster, 'put color red', 'del color', 'compact 3 --physical')
      const events = await cluster.watch('n1', { key: btoa('color'), start_revision: 3 })
      await sleep(500)
      await mustRun(cluster, 'put color blue')
      await sleep(500)
      if (!events.includes('blue')) throw new Error('the watch heard nothing at all')
      return [!events.includes('DELETE'), `the watch heard ${events.join(', ')}`]
    },
  },

  'leaves-index-behind': {
    members: 1,
    flags: () => ['--snapshot-count=2'],
    async force(cluster) {
      await mustRun(cluster, 'put color red', ...Array.from({ length: 4 }, () => 'alarm list'))
      await cluster.run('wait 500ms\ncrash n1\nrestart n1\nwait 4s')
      if (cluster.logOf('n1').includes('failed to recover v3 backend from snapshot')) return [true, 'it dies']
      await mustRun(cluster, 'get color')
      return [false, 'it starts again']
    },
  },
}

/**
 * Runs a recipe until the bug occurs, at most `tries` times. An attempt that throws is retried.
 * @returns {Promise<{ seen: boolean, report: string }>}
 */
export async function reproduceBug(recipe, build, tries, strace) {
  let report = ''
  for (let attempt = 1; attempt <= tries; attempt++) {
    const [seen, what] = await attemptWithRetries(recipe, build, strace)
    report = `etcd ${build.version}, try ${attempt}: ${what}`
    if (seen) return { seen, report }
  }
  return { seen: false, report }
}

async function attemptWithRetries(recipe, build, strace) {
  for (let i = 0; i < MAX_ABORTED; i++) {
    const result = await attemptOnce(recipe, build, strace).catch(() => null)
    if (result !== null) return result
  }
  return attemptOnce(recipe, build, strace)
}

async function attemptOnce({ members, flags, force }, build, strace) {
  const cluster = new RealCluster(build, members, strace)
  try {
    await cluster.start(flags?.(cluster))
    await cluster.run('wait until leader\nwait 1s\ntransfer n1\nwait 500ms')
    const { header, leader } = await cluster.post('n1', 'maintenance/status', {})
    if (leader !== header.member_id) throw new Error('n1 is not the leader')
    return await force(cluster)
  } finally {
    await cluster.close()
  }
}

/**
 * Returns the flag that limits snapshot catch-up entries to 5. Older releases have no such flag and always keep 5000.
 */
function catchUpEntriesFlags(cluster) {
  const flags = ['--snapshot-catchup-entries=5', '--experimental-snapshot-catchup-entries=5']
  return flags.filter((flag) => cluster.takes(flag)).slice(0, 1)
}

/** Runs an etcdctl command and returns its trimmed stdout, which is empty if it failed. */
async function tryEtcdctl(cluster, command) {
  const [{ stdout }] = await cluster.run(`etcdctl ${command}`)
  return stdout.trim()
}

/** Runs etcdctl commands and returns the stdout of the last. Throws if any fails, which aborts the attempt. */
async function mustRun(cluster, ...commands) {
  const rows = await cluster.run(commands.map((command) => `etcdctl ${command}`).join('\n'))
  const failed = rows.find(({ exit }) => exit !== 0)
  if (failed !== undefined) throw new Error(`${failed.line}: ${failed.stderr.trim().slice(-80)}`)
  return rows.at(-1).stdout.trim()
}

/** Returns each member's local value for `key`, using serializable reads. */
async function readLocalValues(cluster, key) {
  const responses = cluster.names.map((name) =>
    cluster.post(name, 'kv/range', { key: btoa(key), serializable: true }),
  )
  return (await Promise.all(responses)).map(({ kvs }) => (kvs === undefined ? 'nothing' : atob(kvs[0].value)))
}

async function putMany(cluster, key, count) {
  let left = count
  const writer = async () => {
    while (left-- > 0) await cluster.post('n1', 'kv/put', { key: btoa(key), value: btoa('v') })
  }
  await Promise.all(Array.from({ length: 16 }, writer))
}
