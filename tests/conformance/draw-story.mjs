import { portOf } from './real-cluster.mjs'
import { Rng } from '../../src/base/rng.ts'

const KEYS = ['a', 'b', 'c']
const COLOURS = ['red', 'green', 'blue']
/** After a fault everybody has time to notice it, so that what comes of it does not hang on milliseconds. */
const SETTLED = ['wait 4s']

/**
 * A story that a real cluster can play as well: clients, and faults of processes, links, disks and the list of members. Everything is
 * mended before its last lines, which read what is left.
 */
export function drawStory(seed) {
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
    state.up.length > 0 && rng.chance(1, 2) ? ` --endpoints=127.0.0.1:${portOf(one(state.up))}` : ''
  const read = () => one(['', '', ' --consistency=s', ` --rev=${1 + rng.below(6)}`])
  const take = (from, to) => {
    const name = one(from)
    from.splice(from.indexOf(name), 1)
    to.push(name)
    return name
  }
  const may = (condition, lines) =>
    condition ? lines() : [`etcdctl put ${one(KEYS)} ${one(COLOURS)}${at()}`]
  const moves = [
    () => [`etcdctl put ${one(KEYS)} ${one(COLOURS)}${at()}`],
    () => [`etcdctl put ${one(KEYS)} ${one(COLOURS)}${at()}`],
    () => [`etcdctl get ${one(KEYS)}${read()}${at()}`],
    () => [`etcdctl del ${one(KEYS)}${at()}`],
    () => [`etcdctl compact ${1 + rng.below(6)}`],
    () => [
      `printf 'ver("${one(KEYS)}") = "${rng.below(3)}"\\n\\nput b yes\\n\\nget b\\n\\n' | etcdctl txn${at()}`,
    ],
    () => may(state.up.length > 1, () => [`crash ${take(state.up, state.down)}`, ...SETTLED]),
    () => may(state.up.length > 1, () => [`stop ${take(state.up, state.down)}`, ...SETTLED]),
    () => may(state.up.length > 1, () => [`pause ${take(state.up, state.frozen)}`, ...SETTLED]),
    () => may(state.frozen.length > 0, () => [`resume ${take(state.frozen, state.up)}`, ...SETTLED]),
    () => may(state.down.length > 0, () => [`restart ${take(state.down, state.up)}`, ...SETTLED]),
    () => may(state.down.length > 0, () => restored(one(state.down))),
    () => may(!state.isCut, () => wall()),
    () => may(!state.isCut && members === 3, () => oneWay()),
    () => may(state.isCut, () => healed()),
    () => [`latency ${names[0]} -> ${names[1]} ${one([5, 80, 200])}ms`],
    () => may(state.late === '', () => late(one(names))),
    () => may(!state.added, () => addition()),
    () => [`etcdctl member remove $${one(names)}`, 'wait 2s'],
  ]
  /** Yesterday's disk, or none. */
  function restored(name) {
    const copy = `old${name}`
    if (state.copied.has(name)) return [`put-back ${name} ${copy}`]
    if (rng.chance(1, 2)) return [`wipe ${name}`]
    state.copied.add(name)
    return [`copy-dir ${name} as ${copy}`]
  }
  function wall() {
    state.isCut = true
    const size = 1 + rng.below(members - 1)
    return [`partition ${names.slice(0, size).join(' ')} | ${names.slice(size).join(' ')}`, 'wait 5s']
  }
  function oneWay() {
    state.isCut = true
    return [`cut ${names[0]} -> ${one(names.slice(1))}`, 'wait 5s']
  }
  function healed() {
    state.isCut = false
    return ['heal', 'wait 5s']
  }
  /** It hears the others seconds late, for longer than an election takes: what does it say of itself then? */
  function late(name) {
    state.late = name
    const micros = one([1500, 2500, 4000])
    const others = names.filter((other) => other !== name)
    return [
      ...others.map((other) => `latency ${other} -> ${name} ${micros}ms`),
      'wait 7s',
      ...(state.up.includes(name) ? [`etcdctl endpoint status --endpoints=127.0.0.1:${portOf(name)}`] : []),
    ]
  }
  function addition() {
    state.added = true
    const name = `n${members + 1}`
    const url = `http://127.0.0.1:${portOf(name) + 1}`
    return [`etcdctl member add ${name} --peer-urls=${url}${one(['', ' --learner'])}`]
  }
  const middle = Array.from({ length: 9 + rng.below(5) }, () => one(moves)()).flat()
  const script = [
    'wait until healthy',
    // Who leads decides what comes of a wall.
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
