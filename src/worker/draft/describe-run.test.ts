import { expect, test } from 'vitest'

import type { Input } from '../../model/input/input.ts'
import { posAtEndOfInstant } from '../../model/position.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import { describeRun } from './describe-run.ts'

/** Describes the playground's run, in which n3 leads, with these inputs. A number waits for that many milliseconds. */
function describe(...steps: readonly (Input | number)[]): readonly string[] {
  let at = 6_000_000
  const inputs = steps.flatMap((input) => {
    at += typeof input === 'number' ? input * 1000 : 1
    return typeof input === 'number' ? [] : { pos: { at, seq: 0 }, input }
  })
  const player = RecordingPlayer.start({
    ...DEFAULT_RECORDING,
    inputs: [...DEFAULT_RECORDING.inputs, ...inputs],
  })
  player.runTo(posAtEndOfInstant(at + 1_000_000))
  return describeRun(player.sim)
}

const put: Input = {
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'a', value: '1' },
  to: ['n3'],
}
const crash: Input = { kind: 'crash', member: 'n1' }
const restart: Input = { kind: 'restart', member: 'n1' }
const cut: Input = { kind: 'cut', from: 'n3', to: 'n1' }
const isolate: Input = { kind: 'partition', groups: [['n1'], ['n2', 'n3', 'n4', 'n5']] }

test('idle time, a burst and the campaigns of a member that is cut off make no difference', () => {
  expect(describe(crash, 200, restart)).toEqual(describe(crash, 9000, restart))
  expect(describe(put, put)).toEqual(describe(put, 2000, put))
  expect(describe(isolate)).toEqual(describe(isolate, 20_000))
})

test('runs that end alike differ if only one has a decision', () => {
  const behind = describe(cut, put, 500, { kind: 'heal' })
  const current = describe(put, 500, cut, { kind: 'heal' })
  expect(behind.filter((line) => !current.includes(line))).toEqual(['n1: append-rejected'])
})

test('a campaign that was asked for counts, although it changes no leader', () => {
  expect(describe({ kind: 'campaign', member: 'n1' })).toContain('n1: rejected, in-lease')
})
