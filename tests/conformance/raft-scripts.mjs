import { Rng } from '../../src/base/rng.ts'

const DIRECTIVES = 70

/**
 * A random script in the syntax of the Raft library's interaction tests, without outputs. It is deterministic: every node that ticks has a
 * fixed election timeout.
 */
export function drawRaftScript(seed) {
  const rng = Rng.fromSeed(seed)
  const voters = rng.between(1, 5)
  const isAsync = rng.chance(1, 3)
  const options = [
    ...(rng.chance(1, 2) ? ['prevote=true'] : []),
    ...(rng.chance(1, 2) ? ['checkquorum=true'] : []),
    ...(isAsync ? ['async-storage-writes=true'] : []),
    ...(rng.chance(1, 5) ? ['inflight=2'] : []),
  ].join(' ')
  const ids = Array.from({ length: voters }, (_, i) => i + 1)
  const start = `index=${rng.between(2, 12)}`
  const blocks = [`add-nodes ${voters} voters=(${ids.join(',')}) ${start} ${options}`]
  let [nodes, written, isJoint] = [voters, 0, false]
  const one = () => rng.between(1, nodes)
  const tick = (id, how) =>
    blocks.push(`set-randomized-election-timeout ${id} timeout=${rng.between(3, 5)}`, `${how} ${id}`)
  /** How often, and what. @type {[number, () => unknown][]} */
  const ACTS = [
    [6, () => blocks.push(`campaign ${one()}`)],
    [14, () => blocks.push(`propose ${one()} w${++written}`)],
    [10, () => blocks.push('stabilize')],
    [6, () => blocks.push(`stabilize ${one()}`)],
    [16, () => blocks.push(`process-ready ${one()}`)],
    [16, () => blocks.push(`deliver-msgs ${one()}`)],
    [4, () => blocks.push(`deliver-msgs drop=(${one()})`)],
    [4, () => blocks.push(`deliver-msgs ${one()} type=${rng.pick(['MsgApp', 'MsgHeartbeat', 'MsgVote'])}`)],
    [8, () => tick(one(), 'tick-heartbeat')],
    [4, () => tick(one(), 'tick-election')],
    [2, () => blocks.push(`transfer-leadership from=${one()} to=${one()}`)],
    [2, () => blocks.push(`report-unreachable ${one()} ${one()}`)],
    [2, () => blocks.push(`forget-leader ${one()}`)],
    [2, () => blocks.push(`status ${one()}`)],
    [1, () => blocks.push('raft-state')],
    [1, () => blocks.push(`raft-log ${one()}`)],
    [isAsync ? 14 : 0, () => blocks.push(`process-append-thread ${one()}`)],
    [isAsync ? 10 : 0, () => blocks.push(`process-apply-thread ${one()}`)],
    [2, change],
  ]
  /** Somebody new comes, or goes again; those of the start stay, so that never all voters go. */
  function change() {
    if (nodes < 7 && rng.chance(1, 2)) {
      blocks.push(`add-nodes 1 ${options}`)
      nodes += 1
    }
    if (isJoint && rng.chance(1, 2)) {
      blocks.push(`propose-conf-change ${one()}\n`)
      isJoint = false
      return
    }
    if (nodes === voters) return
    const whom = rng.between(voters + 1, nodes)
    const other = rng.between(voters + 1, nodes)
    const ops = [`${rng.pick(['v', 'l', 'r'])}${whom}`, `${rng.pick(['v', 'l', 'r'])}${other}`]
    if (rng.chance(1, 2)) return blocks.push(`propose-conf-change ${one()} v1=${rng.chance(1, 2)}\n${ops[0]}`)
    const transition = rng.pick(['auto', 'implicit', 'explicit'])
    isJoint = true
    blocks.push(
      `propose-conf-change ${one()} transition=${transition}\n${whom === other ? ops[0] : ops.join(' ')}`,
    )
  }
  const all = ACTS.reduce((sum, [weight]) => sum + weight, 0)
  while (blocks.length < DIRECTIVES) {
    let left = rng.below(all)
    for (const [weight, act] of ACTS) {
      if (left < weight) {
        act()
        break
      }
      left -= weight
    }
  }
  blocks.push('stabilize', 'raft-state')
  return `${blocks.map((block) => `${block}\n----\n`).join('\n')}`
}
