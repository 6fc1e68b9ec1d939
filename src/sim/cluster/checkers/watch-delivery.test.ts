import { expect, test } from 'vitest'

import { encodeUtf8 } from '../../../base/bytes.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { playLabScript, eventsOfKind } from '../../../../tests/support/play.ts'
import { watchDeliveryChecker } from './watch-delivery.ts'

/** A real request, into which the tests inject responses that no server would send. */
const { sim } = playLabScript('wait until leader\netcdctl get a', 1, 1)
const { request } = eventsOfKind(sim, 'client-sent')[0]!

/** Counts the violations when `watch --rev=5` receives these responses. `a5` is a change to key a at revision 5, and a fragment ends in `…`. */
function countViolations(responses: readonly string[]): number {
  const last = responses.map((response) => {
    const events = response
      .replace('…', '')
      .split(' ')
      .map((one) => ({
        kv: { key: encodeUtf8(one[0]!), modRevision: Number(one.slice(1)) },
      }))
    return { kind: 'watch', events, fragment: response.endsWith('…') }
  })
  Object.assign(sim.findRequest(request)!.opened, { received: { count: last.length, last } })
  const what = { verb: 'watch', key: '', span: { kind: 'from-key' }, revision: 5, filters: [] }
  const facts = [{ kind: 'client-sent', what }, ...responses.map(() => ({ kind: 'stream-response' }))]
  const events = facts.map((fact, id) => ({ id, at: id, seq: 1, client: 'c1', request, ...fact }))
  return watchDeliveryChecker.create().observe(events as unknown as TraceEvent[], sim).length
}

test.each([
  ['several keys of one revision', ['a5 b5 a6 b6', 'a7'], 0],
  ['the last event again in the next response', ['a5', 'a5'], 1],
  ['the last event again in the same response', ['a5 a5'], 1],
  ['one revision in three fragments', ['a5 a6…', 'b6…', 'c6 a7'], 0],
  ['a key again in a later fragment', ['a5…', 'b5…', 'a5'], 1],
  ['the revision before its first', ['a4'], 1],
])('a watch that receives %s', (_, responses, count) => {
  expect(countViolations(responses)).toBe(count)
})
