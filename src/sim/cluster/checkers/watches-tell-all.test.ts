import { expect, test } from 'vitest'

import { utf8 } from '../../../base/bytes.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { play, told } from '../../../../tests/support/play.ts'
import { findRequest } from '../requests.ts'
import { watchesTellAll } from './watches-tell-all.ts'

/** A real request, into which answers are put that no server gives. */
const { sim } = play('wait until leader\netcdctl get a', 1, 1)
const { request } = told(sim, 'client-sent')[0]!

/** How many promises break when `watch --rev=5` hears these answers. `a5` is a change of the key a at revision 5. */
function broken(answers: readonly string[]): number {
  const last = answers.map((answer) => {
    const events = answer.split(' ').map((one) => ({
      kv: { key: utf8(one[0]!), modRevision: Number(one.slice(1)) },
    }))
    return { kind: 'watch', events }
  })
  Object.assign(findRequest(sim.cluster, request)!.opened, { heard: { count: last.length, last } })
  const what = { verb: 'watch', key: '', span: { kind: 'from-key' }, revision: 5, filters: [] }
  const facts = [{ kind: 'client-sent', what }, ...answers.map(() => ({ kind: 'client-heard' }))]
  const events = facts.map((fact, id) => ({ id, at: id, seq: 1, client: 'c1', request, ...fact }))
  return watchesTellAll.create().observe(events as unknown as TraceEvent[], sim).length
}

test.each([
  ['several keys of one revision', ['a5 b5 a6 b6', 'a7'], 0],
  ['the last event again in the next answer', ['a5', 'a5'], 1],
  ['the last event again in the same answer', ['a5 a5'], 1],
  ['the revision before its first', ['a4'], 1],
])('a watch that is told %s', (_, answers, count) => {
  expect(broken(answers)).toBe(count)
})
