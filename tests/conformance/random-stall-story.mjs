import { clientPortOf } from './real-cluster.mjs'
import { Rng } from '../../src/base/rng.ts'
import { UNKNOWN_ID } from './compare-clusters.mjs'

/** A command for each kind of request. One that times out may still be applied, so none writes what another reads. */
const EVERY_REQUEST = [
  'etcdctl lease keep-alive $lease --once',
  'etcdctl lease keep-alive $lease',
  'etcdctl lease timetolive $lease',
  'etcdctl lease list',
  'etcdctl lease grant 60',
  `etcdctl lease revoke ${UNKNOWN_ID}`,
  'etcdctl put other 1',
  'etcdctl del another',
  'etcdctl get fixed',
  'etcdctl get fixed --consistency=s',
  'etcdctl watch fixed --rev=1',
  'etcdctl compaction 1',
  'etcdctl member list',
  `etcdctl member remove ${UNKNOWN_ID}`,
  `etcdctl member promote ${UNKNOWN_ID}`,
  `etcdctl move-leader ${UNKNOWN_ID}`,
  'etcdctl alarm list',
  'etcdctl user list',
  'etcdctl endpoint hashkv',
  'etcdctl snapshot save stalled.db',
]
const [WRITE_TXN, READ_TXN] = ['put third 1', 'get fixed'].map(
  (op) => String.raw`printf '\n${op}\n\n\n' | etcdctl txn`,
)

/**
 * Generates a random lab script in which a member, usually the leader n1, stalls for longer than the election timeout
 * because of a slow disk, a paused process or high inbound latency. Meanwhile it gets every kind of request, and
 * clients keep using the other members.
 */
export function randomLeaderStallScript(seed) {
  const rng = Rng.fromSeed(seed).fork('stuck')
  const members = rng.pick([3, 3, 3, 5])
  const stuck = rng.pick(['n1', 'n1', 'n1', 'n2'])
  const others = Array.from({ length: members }, (_, i) => `n${i + 1}`).filter((name) => name !== stuck)
  const at = (...names) => `--endpoints=${names.map((name) => `127.0.0.1:${clientPortOf(name)}`).join()}`
  const randomEndpoint = () => at(rng.pick([stuck, ...others.slice(0, 2)]))
  const late = (millis) => others.map((name) => `latency ${name} -> ${stuck} ${millis}ms`)
  const faults = {
    // A slow disk has an effect only if there is a write.
    disk: [
      [`slow-disk ${stuck} 12s`, `as c5 etcdctl put x 1 --command-timeout=3s ${at(stuck)} &`],
      [`slow-disk ${stuck} 4ms`, 'wait 10s'],
    ],
    pause: [[`pause ${stuck}`], [`resume ${stuck}`]],
    late: [late(rng.pick([1500, 2500, 4000])), late(1)],
  }
  // CI's four seeds cover every fault, and a release gets another one in each round.
  const fault = ['disk', 'pause', 'disk', 'late'][(seed + Math.floor((seed - 1) / 4)) % 4] ?? 'disk'
  const [begins, ends] = faults[fault]
  // Run commands in the background with fixed waits, so that the real and simulated clusters stay on the same schedule.
  const request = (what, where) => [`as c1 etcdctl ${what} --command-timeout=2s ${where} &`, 'wait 1200ms']
  const statusQuery = [
    `as c6 etcdctl endpoint status --command-timeout=2s ${at(stuck, 'n3')} &`,
    'wait 500ms',
  ]
  const requests = Array.from({ length: rng.between(2, 3) }, (_, i) =>
    request(rng.pick([`put color new${i}`, 'get color', 'get color --consistency=s']), randomEndpoint()),
  )
  const commands = [
    // etcdctl sets no timeout for a transaction, so a write ends at the server's 7 s. Sent last, it would time out
    // within 200 ms of the arrival of the last message that is delayed by 4 s. Sent first, it has over 2 s to spare.
    ...(fault === 'late' ? [WRITE_TXN] : []),
    ...EVERY_REQUEST,
    // A transaction is never retried, so on a real server that resumes from a pause, a race decides its outcome.
    ...{ disk: [WRITE_TXN, READ_TXN], late: [READ_TXN], pause: [] }[fault],
    // A real server's disk is slow only for its WAL, so it would defragment at full speed.
    ...(fault === 'disk' ? [] : ['etcdctl defrag']),
  ]
  // The timeout is well below any injected latency, so that no outcome depends on milliseconds.
  const everyRequest = commands.flatMap((command) => [
    `${command.replace('etcdctl', 'as c8 etcdctl')} --command-timeout=1s ${at(stuck)} &`,
    'wait 100ms',
  ])
  const script = [
    'wait until leader',
    'wait 1s',
    'transfer n1',
    'wait 1s',
    'etcdctl put color old',
    'etcdctl put fixed yes',
    `etcdctl lease grant ${rng.pick([8, 60])}`,
    'etcdctl put mine yes --lease=$lease',
    ...(rng.chance(3, 4) ? [`as c2 etcdctl lease keep-alive $lease ${at(rng.pick(others))} &`] : []),
    'wait 1s',
    ...begins,
    'wait 5s',
    `as c7 etcdctl lease timetolive $lease ${at('n3')} &`,
    ...everyRequest,
    ...statusQuery,
    ...requests.flat(),
    ...ends,
    'wait 8s',
    `etcdctl endpoint health ${at(stuck)}`,
    `etcdctl lease timetolive $lease ${at('n3')}`,
    ...['get color', 'get mine', 'put end 1'].map((what) => `etcdctl ${what} ${at('n3')}`),
  ]
  // A member that hears late keeps gaining and losing a leader, so its answers vary more from run to run.
  const seedCount = fault === 'late' ? 12 : undefined
  return {
    name: `stuck story ${seed} (${fault} of ${stuck})`,
    members,
    script: `${script.join('\n')}\n`,
    seedCount,
  }
}
