import { Rng } from '../../src/base/rng.ts'

const DIRECTIVES = 70

/**
 * Generates a random script in the syntax of the Raft library's interaction tests, without expected output. It is
 * deterministic, because every node that ticks gets a fixed election timeout.
 */
export function randomRaftScript(seed) {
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
  const randomNode = () => rng.between(1, nodes)
  const tick = (id, how) =>
    blocks.push(`set-randomized-election-timeout ${id} timeout=${rng.between(3, 5)}`, `${how} ${id}`)
  /**
   * Each action with its relative weight.
   * @type {[number, () => unknown][]}
   */
  const ACTIONS = [
    [6, () => blocks.push(`campaign ${randomNode()}`)],
    [14, () => blocks.push(`propose ${randomNode()} w${++written}`)],
    [10, () => blocks.push('stabilize')],
    [6, () => blocks.push(`stabilize ${randomNode()}`)],
    [16, () => blocks.push(`process-ready ${randomNode()}`)],
    [16, () => blocks.push(`deliver-msgs ${randomNode()}`)],
    [4, () => blocks.push(`deliver-msgs drop=(${randomNode()})`)],
    [
      4,
      () =>
        blocks.push(`deliver-msgs ${randomNode()} type=${rng.pick(['MsgApp', 'MsgHeartbeat', 'MsgVote'])}`),
    ],
    [8, () => tick(randomNode(), 'tick-heartbeat')],
    [4, () => tick(randomNode(), 'tick-election')],
    [2, () => blocks.push(`transfer-leadership from=${randomNode()} to=${randomNode()}`)],
    [2, () => blocks.push(`report-unreachable ${randomNode()} ${randomNode()}`)],
    [2, () => blocks.push(`forget-leader ${randomNode()}`)],
    [2, () => blocks.push(`status ${randomNode()}`)],
    [1, () => blocks.push('raft-state')],
    [1, () => blocks.push(`raft-log ${randomNode()}`)],
    [isAsync ? 14 : 0, () => blocks.push(`process-append-thread ${randomNode()}`)],
    [isAsync ? 10 : 0, () => blocks.push(`process-apply-thread ${randomNode()}`)],
    [2, change],
  ]
  /** Proposes a configuration change. It affects only nodes added later, so that the initial voters always remain. */
  function change() {
    if (nodes < 7 && rng.chance(1, 2)) {
      blocks.push(`add-nodes 1 ${options}`)
      nodes += 1
    }
    if (isJoint && rng.chance(1, 2)) {
      blocks.push(`propose-conf-change ${randomNode()}\n`)
      isJoint = false
      return
    }
    if (nodes === voters) return
    const target = rng.between(voters + 1, nodes)
    const other = rng.between(voters + 1, nodes)
    const ops = [`${rng.pick(['v', 'l', 'r'])}${target}`, `${rng.pick(['v', 'l', 'r'])}${other}`]
    if (rng.chance(1, 2))
      return blocks.push(`propose-conf-change ${randomNode()} v1=${rng.chance(1, 2)}\n${ops[0]}`)
    const transition = rng.pick(['auto', 'implicit', 'explicit'])
    isJoint = true
    blocks.push(
      `propose-conf-change ${randomNode()} transition=${transition}\n${target === other ? ops[0] : ops.join(' ')}`,
    )
  }
  const all = ACTIONS.reduce((sum, [weight]) => sum + weight, 0)
  while (blocks.length < DIRECTIVES) {
    let left = rng.below(all)
    for (const [weight, act] of ACTIONS) {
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
