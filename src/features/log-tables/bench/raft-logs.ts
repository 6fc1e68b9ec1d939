import { median } from 'd3'

import { Rng } from '../../../base/rng.ts'
import { decideLogTable } from '../model/decide.ts'
import { FIGURE_7 } from '../web/table-edits.ts'
import type { LogTable } from '../../../model/raft-logs/table.ts'
import { mutateOneCell, simulateLogTable } from '../tests/raft-logs.ts'
import type { BenchResult } from '../../../../bench/engine.ts'

const TABLES = 300

/** Measures "Can these logs happen?" on Figure 7, on five-server tables from simulated histories, and on their mutations. */
export function run(): Promise<BenchResult[]> {
  const rng = Rng.fromSeed(1)
  const figure7 = decideTimed(FIGURE_7)
  const simulated = Array.from({ length: TABLES }, (_, i) => simulateLogTable(i + 1))
  const mutated = simulated.flatMap((table) => [1, 2, 3].map(() => mutateOneCell(table, rng)))
  return Promise.resolve([
    { name: 'Figure 7', value: figure7.ms, unit: 'ms', max: 5000 },
    ...Object.entries({ simulated, mutated }).flatMap(([kind, tables]): BenchResult[] => {
      const results = tables.map(decideTimed)
      const times = results.map(({ ms }) => ms)
      const decided = results.filter(({ isDecided }) => isDecided).length
      return [
        { name: `${tables.length} ${kind} tables: median`, value: median(times) ?? 0, unit: 'ms', max: 1000 },
        { name: `${tables.length} ${kind} tables: slowest`, value: Math.max(...times), unit: 'ms' },
        {
          name: `${tables.length} ${kind} tables: decided`,
          value: (100 * decided) / tables.length,
          unit: '%',
          min: 95,
        },
      ]
    }),
  ])
}

function decideTimed(table: LogTable): { readonly ms: number; readonly isDecided: boolean } {
  const began = performance.now()
  const isDecided = decideLogTable(table).possible !== null
  return { ms: performance.now() - began, isDecided }
}
