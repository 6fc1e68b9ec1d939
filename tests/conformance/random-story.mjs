import { clientPortOf } from './real-cluster.mjs'
import { Rng } from '../../src/base/rng.ts'

const KEYS = ['a', 'b', 'c']
const COLORS = ['red', 'green', 'blue']
/** A wait after each fault, so that all members notice it and the outcome does not depend on exact timing. */
const SETTLE_LINES = ['wait 4s']

/**
 * Generates a random lab script that a real cluster can also run: client requests plus process, network, disk and
 * membership faults. It ends by undoing the process and network faults and reading every key.
 */
export function randomFaultScript(seed) {
  const rng = Rng.fromSeed(seed)
  const one = (all) => all[rng.below(all.length)]
  const members = one([3, 3, 5])
  const names = Array.from({ length: members }, (_, i) => `n${i + 1}`)
  const state = {
    up: [...names],
    down: [],
    frozen: [],
    copied: new Set(),
    isCut: false,
    added: false,
    late: '',
  }
  const at = () =>
    state.up.length > 0 && rng.chance(1, 2) ? ` --endpoints=127.0.0.1:${clientPortOf(one(state.up))}` : ''
  const read = () => one(['', '', ' --consistency=s', ` --rev=${1 + rng.below(6)}`])
  const moveRandom = (from, to) => {
    const name = one(from)
    from.splice(from.indexOf(name), 1)
    to.push(name)
    return name
  }
  const ifPossible = (condition, lines) =>
    condition ? lines() : [`etcdctl put ${one(KEYS)} ${one(COLORS)}${at()}`]
  const moves = [
    () => [`etcdctl put ${one(KEYS)} ${one(COLORS)}${at()}`],
    () => [`etcdctl put ${one(KEYS)} ${one(COLORS)}${at()}`],
    () => [`etcdctl get ${one(KEYS)}${read()}${at()}`],
    () => [`etcdctl del ${one(KEYS)}${at()}`],
    () => [`etcdctl compact ${1 + rng.below(6)}`],
    () => [
      `printf 'ver("${one(KEYS)}") = "${rng.below(3)}"\\n\\nput b yes\\n\\nget b\\n\\n' | etcdctl txn${at()}`,
    ],
    () =>
      ifPossible(state.up.length > 1, () => [`crash ${moveRandom(state.up, state.down)}`, ...SETTLE_LINES]),
    () =>
      ifPossible(state.up.length > 1, () => [`stop ${moveRandom(state.up, state.down)}`, ...SETTLE_LINES]),
    () =>
      ifPossible(state.up.length > 1, () => [`pause ${moveRandom(state.up, state.frozen)}`, ...SETTLE_LINES]),
    () =>
      ifPossible(state.frozen.length > 0, () => [
        `resume ${moveRandom(state.frozen, state.up)}`,
        ...SETTLE_LINES,
      ]),
    () =>
      ifPossible(state.down.length > 0, () => [
        `restart ${moveRandom(state.down, state.up)}`,
        ...SETTLE_LINES,
      ]),
    () => ifPossible(state.down.length > 0, () => tamperWithDataDir(one(state.down))),
    () => ifPossible(!state.isCut, () => partition()),
    () => ifPossible(!state.isCut && members === 3, () => oneWay()),
    () => ifPossible(state.isCut, () => heal()),
    () => [`latency ${names[0]} -> ${names[1]} ${one([5, 80, 200])}ms`],
    () => ifPossible(state.late === '', () => late(one(names))),
    () => ifPossible(!state.added, () => addMember()),
    () => [`etcdctl member remove $${one(names)}`, 'wait 2s'],
  ]
  /** Wipes a member's data dir, copies it, or restores an earlier copy. */
  function tamperWithDataDir(name) {
    const copy = `old${name}`
    if (state.copied.has(name)) return [`restore-dir ${name} ${copy}`]
    if (rng.chance(1, 2)) return [`wipe ${name}`]
    state.copied.add(name)
    return [`copy-dir ${name} as ${copy}`]
  }
  function partition() {
    state.isCut = true
    const size = 1 + rng.below(members - 1)
    return [`partition ${names.slice(0, size).join(' ')} | ${names.slice(size).join(' ')}`, 'wait 5s']
  }
  function oneWay() {
    state.isCut = true
    return [`cut ${names[0]} -> ${one(names.slice(1))}`, 'wait 5s']
  }
  function heal() {
    state.isCut = false
    return ['heal', 'wait 5s']
  }
  /** Delays a member's incoming messages for longer than the election timeout, and then queries its status. */
  function late(name) {
    state.late = name
    const micros = one([1500, 2500, 4000])
    const others = names.filter((other) => other !== name)
    return [
      ...others.map((other) => `latency ${other} -> ${name} ${micros}ms`),
      'wait 7s',
      ...(state.up.includes(name)
        ? [`etcdctl endpoint status --endpoints=127.0.0.1:${clientPortOf(name)}`]
        : []),
    ]
  }
  function addMember() {
    state.added = true
    const name = `n${members + 1}`
    const url = `http://127.0.0.1:${clientPortOf(name) + 1}`
    return [`etcdctl member add ${name} --peer-urls=${url}${one(['', ' --learner'])}`]
  }
  const middle = Array.from({ length: 9 + rng.below(5) }, () => one(moves)()).flat()
  const script = [
    'wait until healthy',
    // Fix the leader, because the outcome of a partition depends on it.
    `transfer ${one(names)}`,
    'wait 1s',
    ...middle,
    'heal',
    ...names
      .filter((other) => state.late !== '' && other !== state.late)
      .map((other) => `latency ${other} -> ${state.late} 5ms`),
    ...state.frozen.map((name) => `resume ${name}`),
    ...state.down.map((name) => `restart ${name}`),
    'wait 8s',
    ...KEYS.map((key) => `etcdctl get ${key}`),
    'etcdctl put end 1',
  ]
  return { name: `story ${seed}`, members, script: `${script.join('\n')}\n` }
}
