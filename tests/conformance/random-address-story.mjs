import { clientPortOf } from './real-cluster.mjs'
import { Rng } from '../../src/base/rng.ts'

/** Returns one of a member's peer URLs: its initial one for `address` 0, and otherwise another port. */
export function peerUrlOf(name, address) {
  return `http://127.0.0.1:${clientPortOf(name) + 1 + 100 * address}`
}

/** Returns the `etcd` line that starts a stopped member on one of its peer URLs. */
export function startAt(name, address) {
  const url = peerUrlOf(name, address)
  return `etcd --name=${name} --listen-peer-urls=${url} --initial-advertise-peer-urls=${url}`
}

/**
 * Generates a lab script in which members change their peer addresses, with or without `member update`, in either order.
 *
 * No outcome may depend on who wins an election. Two members that cannot dial each other both work under a third, but not
 * under each other, so requests go only to members that listen on their listed address. Once there is none, all members
 * restart, which closes the remaining streams, and the script ends with a read through each.
 */
export function randomAddressScript(seed) {
  const rng = Rng.fromSeed(seed).fork('addresses')
  const one = (all) => all[rng.below(all.length)]
  const names = ['n1', 'n2', 'n3']
  const listens = { n1: 0, n2: 0, n3: 0 }
  const listed = { ...listens }
  const dialable = () => names.filter((name) => listens[name] === listed[name])
  const at = (name) => `--endpoints=127.0.0.1:${clientPortOf(name)}`
  const read = (name) => `etcdctl get a ${at(name)}`
  const restart = (some) => [
    ...some.map((name) => `stop ${name}`),
    ...some.map((name) => startAt(name, listens[name])),
    'wait 7s',
  ]
  function move(some, address) {
    for (const name of some) listens[name] = address
    return restart(some)
  }
  function update(name, address) {
    if (dialable().length === 0) return []
    const line = `etcdctl member update $${name} --peer-urls=${peerUrlOf(name, address)} ${at(one(dialable()))}`
    listed[name] = address
    return [line, 'wait 1s']
  }
  const changes = [
    (name, address) => move([name], address),
    (name, address) =>
      move(
        names.filter((other) => other !== name),
        address,
      ),
    (name, address) => update(name, address),
    (name, address) => [...update(name, address), ...move([name], address)],
    // A member that could not reach the leader serves clients only after it has retried publishing its URLs.
    (name, address) => [...move([name], address), ...update(name, address), 'wait 7s'],
  ]
  const script = ['wait until healthy', 'etcdctl put a red']
  for (let i = 0; i < 3 && dialable().length > 0; i++)
    script.push(...one(changes)(one(names), rng.below(3)), ...dialable().map(read))
  if (dialable().length === 0) script.push(...restart(names), ...names.map(read))
  else {
    const endpoint = at(one(dialable()))
    // The strict reconfiguration check shows which peers that member considers connected.
    const add = `etcdctl member add n4 --peer-urls=${peerUrlOf('n4', 0)} ${endpoint}`
    script.push(`etcdctl put a blue ${endpoint}`, 'wait 7s', add)
  }
  return { name: `address story ${seed}`, members: names.length, script: `${script.join('\n')}\n` }
}
