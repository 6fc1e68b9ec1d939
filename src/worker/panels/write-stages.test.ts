import { expect, test } from 'vitest'

import type { Input } from '../../model/input/input.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { SeekableRun } from '../run/seekable-run.ts'
import { buildWriteStages } from './write-stages.ts'

const START = 3_000_000
const put = (to: string): Input => ({
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'a', value: '1' },
  to: [to],
})
const isolate = (name: string): Input => ({
  kind: 'partition',
  groups: [[name], ['n1', 'n2', 'n3', 'n4', 'n5'].filter((other) => other !== name)],
})

/** Follows the first request in the default cluster, which n3 leads. Each input has its delay in ms. */
function follow(...timed: readonly (readonly [number, Input])[]): string {
  const inputs = timed.map(([ms, input]) => ({ pos: { at: START + ms * 1000, seq: 0 }, input }))
  const run = new SeekableRun({ ...DEFAULT_RECORDING, inputs }, [])
  return buildWriteStages({ run, at: { at: START, seq: 0 } }, 1)
    .map(({ stage }) => stage)
    .join(' ')
}

test.each(['n3', 'n1'])('a write to %s goes through every stage', (member) => {
  expect(follow([0, put(member)])).toMatch(
    /^sent appended synced acknowledged committed applied (answered stored|stored answered)$/,
  )
})

test('a write to an isolated leader is replaced', () => {
  expect(follow([0, isolate('n3')], [1, put('n3')], [4000, { kind: 'heal' }])).toBe(
    'sent appended synced failed replaced',
  )
})

test('a write to an isolated follower reaches no log', () => {
  expect(follow([0, isolate('n1')], [1, put('n1')])).toBe('sent failed unlogged')
})

test('a write without a majority stays pending', () => {
  const crashes = ['n1', 'n2', 'n4'].map((member, i) => [i, { kind: 'crash', member }] as const)
  expect(follow(...crashes, [5, put('n3')])).toBe('sent appended synced acknowledged failed pending')
})
