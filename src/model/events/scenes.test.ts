import { expect, test } from 'vitest'

import type { TraceEvent, TraceEventData } from './trace.ts'
import { findSceneForEvent } from './event-display.ts'

const sceneOf = (facts: TraceEventData) => {
  const event: TraceEvent = { id: 10, at: 5_000_000, seq: 1, cause: -1, ...facts }
  return findSceneForEvent(event)
}

test('a fatal exit links to the stale-disk scene only if a stale disk caused it', () => {
  const ended = { kind: 'stopped', member: 'n2', why: 'fatal' } as const
  const old = sceneOf({ ...ended, text: 'panic: tocommit(9) is out of range [lastIndex(4)].' })
  expect(old).toBe('stale-data-dir')
  expect(sceneOf({ ...ended, text: 'discovery failed: walpb: crc mismatch' })).toBeNull()
})
