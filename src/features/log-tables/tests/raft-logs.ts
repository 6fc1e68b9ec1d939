import { defined } from '../../../base/assert.ts'
import { Rng } from '../../../base/rng.ts'
import { readPersistedRaftState } from '../../../etcd/server/start/recover.ts'
import type { Input } from '../../../model/input/input.ts'
import { configWithPaper } from '../../../model/raft-logs/config.ts'
import type { LogTable } from '../../../model/raft-logs/table.ts'
import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { Simulation } from '../../../sim/cluster/simulation.ts'
import { runSimFor } from '../../../../tests/support/runs.ts'

/** Names the logs a, b, c and so on. */
export function toLogTable(logs: readonly (readonly number[])[]): LogTable {
  return logs.map((terms, i) => ({ name: String.fromCharCode(97 + i), terms, isDown: false }))
}

/** Returns the terms in each member's WAL. */
export function readLogsFromDisks(sim: Simulation): readonly (readonly number[])[] {
  return sim.members.map(({ disk }) => readPersistedRaftState(disk).entries.map(({ term }) => term))
}

/** Returns the logs of five servers that have run the paper's Raft on the engine, through random elections, writes and partitions. */
export function simulateLogTable(seed: number): LogTable {
  const rng = Rng.fromSeed(seed)
  const config = { ...configWithPaper(defaultClusterConfig(5), true), maxSizePerMsg: 1, maxInflightMsgs: 1 }
  const sim = Simulation.create(seed, config)
  const names = sim.members.map(({ name }) => name)
  const apply = (input: Input): void => {
    if (sim.validate(input) === null) sim.apply(input)
  }
  const connect = (member: string, chance: number): void => {
    const near = names.filter((name) => name === member || rng.chance(chance, 10))
    const far = names.filter((name) => !near.includes(name))
    apply(far.length === 0 ? { kind: 'heal' } : { kind: 'partition', groups: [near, far] })
  }
  runSimFor(sim, 0.001)
  for (let round = rng.between(4, 14); round > 0; round--) {
    const member = defined(names[rng.below(names.length)], 'there are five members')
    connect(member, 8)
    apply({ kind: 'campaign', member })
    runSimFor(sim, 0.05)
    connect(member, 3)
    const writes = sim.member(member).server?.isLeader === true ? rng.below(4) : 0
    for (let i = 0; i < writes; i++)
      apply({ kind: 'client', client: 'c1', request: { verb: 'put', key: 'x', value: `${i}` }, to: [member] })
    runSimFor(sim, rng.between(30, 300) / 1000)
  }
  return toLogTable(readLogsFromDisks(sim))
}

/** Returns a table in which one entry has another term, up to one above the highest. A table without entries is unchanged. */
export function mutateOneCell(table: LogTable, rng: Rng): LogTable {
  const cells = table.flatMap(({ terms }, row) => terms.map((term, index) => ({ row, index, term })))
  const cell = cells[rng.below(Math.max(1, cells.length))]
  if (cell === undefined) return table
  const drawn = 1 + rng.below(Math.max(...cells.map(({ term }) => term)))
  const term = drawn >= cell.term ? drawn + 1 : drawn
  return table.map((row, i) => (i === cell.row ? { ...row, terms: row.terms.with(cell.index, term) } : row))
}
