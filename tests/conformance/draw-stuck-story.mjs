import { portOf } from './real-cluster.mjs'
import { Rng } from '../../src/base/rng.ts'

/**
 * n1 leads. Then a member, mostly n1, is stuck for longer than an election: by its disk, as a whole, or since it hears the others seconds
 * late. Clients go on as clients do, and ask what it believes meanwhile.
 */
export function drawStuckStory(seed) {
  const rng = Rng.fromSeed(seed).fork('stuck')
  const members = rng.pick([3, 3, 3, 5])
  const stuck = rng.pick(['n1', 'n1', 'n1', 'n2'])
  const others = Array.from({ length: members }, (_, i) => `n${i + 1}`).filter((name) => name !== stuck)
  const at = (...names) => `--endpoints=${names.map((name) => `127.0.0.1:${portOf(name)}`).join()}`
  const anybody = () => at(rng.pick([stuck, ...others.slice(0, 2)]))
  const late = (millis) => others.map((name) => `latency ${name} -> ${stuck} ${millis}ms`)
  const faults = {
    // Somebody has to write, or the disk has nothing to do.
    disk: [
      [`slow-disk ${stuck} 12s`, `as c5 etcdctl put x 1 --command-timeout=3s ${at(stuck)} &`],
      [`slow-disk ${stuck} 4ms`, 'wait 10s'],
    ],
    pause: [[`pause ${stuck}`], [`resume ${stuck}`]],
    late: [late(rng.pick([1500, 2500, 4000])), late(1)],
  }
  const fault = rng.pick(['disk', 'disk', 'pause', 'late'])
  const [begins, ends] = faults[fault]
  // Nobody waits for an answer, so that both clusters keep the same time.
  const ask = (what, where) => [`as c1 etcdctl ${what} --command-timeout=2s ${where} &`, 'wait 1200ms']
  const belief = [`as c6 etcdctl endpoint status --command-timeout=2s ${at(stuck, 'n3')} &`, 'wait 500ms']
  const questions = Array.from({ length: rng.between(2, 3) }, (_, i) =>
    ask(rng.pick([`put color new${i}`, 'get color', 'get color --consistency=s']), anybody()),
  )
  const script = [
    'wait until leader',
    'wait 1s',
    'transfer n1',
    'wait 1s',
    'etcdctl put color old',
    `etcdctl lease grant ${rng.pick([8, 60])}`,
    'etcdctl put mine yes --lease=$lease',
    ...(rng.chance(3, 4) ? [`as c2 etcdctl lease keep-alive $lease ${at(rng.pick(others))} &`] : []),
    'wait 1s',
    ...begins,
    'wait 6s',
    ...belief,
    `as c7 etcdctl lease timetolive $lease ${at('n3')} &`,
    ...questions.flat(),
    'wait 1s',
    ...ends,
    'wait 8s',
    `etcdctl endpoint health ${at(stuck)}`,
    `etcdctl lease timetolive $lease ${at('n3')}`,
    ...['get color', 'get mine', 'put end 1'].map((what) => `etcdctl ${what} ${at('n3')}`),
  ]
  return { name: `stuck story ${seed} (${fault} of ${stuck})`, members, script: `${script.join('\n')}\n` }
}
