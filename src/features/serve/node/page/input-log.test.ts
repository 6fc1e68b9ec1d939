import { expect, test } from 'vitest'

import { INPUT_LOG_LIMITS, InputLog } from './input-log.ts'

test('a reader continues from its last input, until a log that is too long has dropped it', () => {
  const log = new InputLog({ ...INPUT_LOG_LIMITS, actions: 2, tailBytes: 1 })
  const heal = (at: number) => {
    const recorded = { pos: { at, seq: 0 }, input: { kind: 'heal' } } as const
    log.append(recorded)
    log.seal({ at, hash: `h${at}` })
    return recorded
  }
  const inputs = [heal(10), heal(20)]
  expect(log.read(0)).toEqual({ json: JSON.stringify(inputs), next: 2, until: 20, hash: 'h20' })
  expect([log.read(1)?.json, log.read(2)?.json]).toEqual([JSON.stringify([inputs[1]]), '[]'])
  const last = heal(30)
  expect([log.isTooLong, log.read(1), log.read(2)?.json]).toEqual([true, null, JSON.stringify([last])])
})
