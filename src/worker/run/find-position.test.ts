import { expect, test } from 'vitest'

import { createTestRecording } from '../../../tests/support/runs.ts'
import { resolveSeekTarget } from './find-position.ts'
import { SeekableRun } from './seekable-run.ts'

const pos = (at: number) => ({ at, seq: 0 })

test.each([
  ['next', 30],
  ['previous', 20],
] as const)('the %s violation is the nearest one in that direction', (direction, at) => {
  const run = new SeekableRun(createTestRecording([], 1), [])
  Object.defineProperty(run, 'violations', { value: [10, 20, 25, 30, 40].map((one) => ({ pos: pos(one) })) })
  const target = { kind: 'landmark', what: 'violation', from: pos(25), direction } as const
  expect(resolveSeekTarget(run, target, null)).toEqual({ ok: true, value: pos(at) })
})
