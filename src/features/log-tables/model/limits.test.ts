import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../../model/recording/config.ts'
import { configWithPaper, validateGivenLogs } from '../../../model/raft-logs/config.ts'
import { buildLogTree } from './log-tree.ts'
import { searchHistory } from './search.ts'
import { MAX_ENTRIES, MAX_ROWS } from '../../../model/raft-logs/table.ts'

test('the search gives up on a table whose tree would not fit in memory', () => {
  const table = Array.from({ length: MAX_ROWS }, (_, row) => ({
    name: `r${row}`,
    isDown: false,
    terms: Array.from({ length: MAX_ENTRIES }, (_unused, i) => 2 * (i * MAX_ROWS + row + 1)),
  }))
  expect(searchHistory(table)).toEqual({ kind: 'gave-up' })
  expect(buildLogTree(table.slice(0, 1))).not.toBeNull()
})

test('one member cannot pass for two rows', () => {
  const config = configWithPaper(defaultClusterConfig(1), true)
  const withName = (name: string) => config.initialCluster.map((member) => ({ ...member, name }))
  expect(validateGivenLogs({ ...config, initialCluster: withName('a'), logs: 'a:1' })).toBeNull()
  expect(validateGivenLogs({ ...config, initialCluster: withName('a,b'), logs: 'a:1;b:1' })).not.toBeNull()
})
