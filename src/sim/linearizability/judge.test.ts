import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { Rng } from '../../base/rng.ts'
import { judge } from './judge.ts'
import { after, NO_KEY, type KeyState, type Operation } from './operation.ts'
import { sourcesOf } from './sources.ts'
import { FUZZ_SCALE } from '../../../tests/support/seeds.ts'

type Facts = Partial<Operation>

/** An operation from `call` to `end`; null: nobody heard of it. */
function does(call: number, end: number | null, facts: Facts): Operation {
  return { client: 'c', key: 'k', what: '', call, end, ...facts }
}

test('a read that overlaps with a write finds the old value or the new one', () => {
  const write = [does(0, 1, { wrote: 'a' }), does(2, 5, { wrote: 'b' })]
  expect(judge([...write, does(3, 4, { found: 'a' })]).verdict).toBe('linearizable')
  expect(judge([...write, does(3, 4, { found: 'b' })]).verdict).toBe('linearizable')
  expect(judge([...write, does(3, 4, { found: null })]).verdict).toBe('illegal')
})

test('of an old value that is read, what wrote it and what replaced it is shown, and nothing else', () => {
  const [a, b, old] = [
    does(0, 1, { wrote: 'a' }),
    does(2, 3, { wrote: 'b' }),
    does(8, 9, { found: 'a' }),
  ] as const
  const others = [does(4, 5, { found: 'b' }), does(6, null, { wrote: 'c' }), does(10, 11, { wrote: 'd' })]
  expect(judge([a, b, ...others, old])).toEqual({ verdict: 'illegal', smallest: [a, b, old] })
})

test('who has read the new value is not followed by one who reads the old', () => {
  const [a, b] = [does(0, 1, { wrote: 'a' }), does(2, 20, { wrote: 'b' })] as const
  const [fresh, old] = [does(3, 4, { found: 'b' }), does(5, 6, { found: 'a' })] as const
  expect(judge([a, b, fresh, old])).toEqual({ verdict: 'illegal', smallest: [a, b, fresh, old] })
  expect(judge([a, b, old, does(7, 8, { found: 'b' })]).verdict).toBe('linearizable')
})

test('what was not answered was done at any time since, or never', () => {
  const lost = does(0, null, { wrote: 'a' })
  const nothing = does(1, 2, { found: null })
  expect(judge([lost, nothing, does(9, 10, { found: 'a' })]).verdict).toBe('linearizable')
  expect(judge([lost, nothing, does(9, 10, { found: null })]).verdict).toBe('linearizable')
  expect(judge([lost, does(3, 4, { found: 'a' }), does(9, 10, { found: null })]).verdict).toBe('illegal')
})

test('versions tell of a write that nobody read', () => {
  const writes = [does(0, 1, { wrote: 'a', version: 1 }), does(2, 3, { wrote: 'a' })]
  expect(judge([...writes, does(4, 5, { found: 'a', version: 2 })]).verdict).toBe('linearizable')
  expect(judge([...writes, does(4, 5, { found: 'a', version: 1 })]).verdict).toBe('illegal')
})

test('keys are judged each by itself', () => {
  const history = [does(0, 1, { wrote: 'a' }), does(2, 3, { key: 'other', found: null })]
  expect(judge(history).verdict).toBe('linearizable')
})

const VALUES = fc.constantFrom('a', 'b', 'ab', null)
const LOOKS: fc.Arbitrary<Facts> = fc.oneof(
  VALUES.map((found) => ({ found })),
  VALUES.map((missed) => ({ missed })),
)
const WRITES: fc.Arbitrary<Facts> = fc.oneof(
  VALUES.map((wrote) => ({ wrote })),
  fc.record({ found: VALUES, wrote: VALUES }),
  fc.constantFrom('a', 'b').map((added) => ({ added })),
)
const VERSION = fc.option(fc.integer({ min: 0, max: 3 }), { freq: 1 })
const OPERATION = fc
  .tuple(fc.oneof(LOOKS, WRITES), fc.nat(20), fc.option(fc.nat(8)), VERSION)
  .map(([facts, call, lasts, version]) =>
    does(call, lasts === null ? null : call + lasts, { ...facts, ...(version !== null && { version }) }),
  )
const HISTORY = fc.array(OPERATION, { minLength: 1, maxLength: 6 })
const numRuns = 1500 * FUZZ_SCALE

describe('against all orders, tried one by one,', () => {
  test('the verdict is the same, its order holds, and its smallest part has none', () => {
    fc.assert(
      fc.property(HISTORY, (history) => {
        const countsVersions = history.some(({ version }) => version !== undefined)
        const judgement = judge(history)
        expect(judgement.verdict).toBe(hasOrder(history, countsVersions) ? 'linearizable' : 'illegal')
        if (judgement.verdict === 'illegal') expect(hasOrder(judgement.smallest, countsVersions)).toBe(false)
        if (judgement.verdict !== 'linearizable') return
        const { order } = judgement
        expect(history.filter((one) => one.end !== null && !order.includes(one))).toEqual([])
        expect(order.some((one, i) => order.slice(i).some(({ end }) => end !== null && end < one.call))).toBe(
          false,
        )
        expect(
          order.reduce<KeyState | null>((state, one) => state && after(state, one, countsVersions), NO_KEY),
        ).not.toBeNull()
      }),
      { numRuns },
    )
  })

  test('what is left of a history that has an order has one, as long as the sources of each are left', () => {
    const some = fc.tuple(HISTORY, fc.array(fc.boolean(), { minLength: 6, maxLength: 6 }))
    fc.assert(
      fc.property(some, ([history, chosen]) => {
        fc.pre(hasOrder(history, false))
        const operations = history.toSorted((a, b) => a.call - b.call)
        const { of } = sourcesOf(operations)
        const left = new Set(operations.filter((_, i) => chosen[i]))
        for (const one of left) for (const source of of.get(one) ?? []) left.add(source)
        expect(hasOrder([...left], false)).toBe(true)
      }),
      { numRuns },
    )
  })
})

test('ten thousand operations of ten clients are explained with a few dozen steps for each', () => {
  const history = recorded(10_000, 10)
  expect(judge(history, 640_000).verdict).toBe('linearizable')
  const reads = history.filter(({ found }) => found !== undefined)
  const [early, late] = [reads[100]!, reads.at(-100)!]
  const wrong = history.map((one) => (one === late ? { ...one, found: early.found! } : one))
  expect(judge(wrong, 640_000)).toMatchObject({ verdict: 'illegal', smallest: { length: 3 } })
})

function hasOrder(history: readonly Operation[], countsVersions: boolean): boolean {
  const goesOn = (left: readonly Operation[], state: KeyState): boolean => {
    const firstEnd = Math.min(...left.map(({ end }) => end ?? Infinity))
    return (
      firstEnd === Infinity ||
      left.some((one) => {
        const next = one.call > firstEnd ? null : after(state, one, countsVersions)
        return (
          next !== null &&
          goesOn(
            left.filter((other) => other !== one),
            next,
          )
        )
      })
    )
  }
  return goesOn(history, NO_KEY)
}

/** What clients of a real register see: each asks again as soon as it was answered, and one answer in fifty is lost. */
function recorded(count: number, clients: number): readonly Operation[] {
  const rng = Rng.fromSeed(1)
  const calls = Array.from({ length: count }, (_, i) => ({ client: i % clients, value: `v${i}` }))
  const free = Array.from({ length: clients }, () => 0)
  const timed = calls.map(({ client, value }) => {
    const call = free[client]!
    const done = call + rng.between(1, 100)
    const end = done + rng.between(1, 100)
    free[client] = end + rng.below(20)
    return {
      client: `c${client}`,
      value,
      call,
      done,
      end,
      writes: rng.chance(1, 2),
      isLost: rng.chance(1, 50),
    }
  })
  let now: string | null = null
  const history = timed
    .sort((a, b) => a.done - b.done)
    .map(({ client, value, call, end, writes, isLost }) => {
      if (writes && !(isLost && rng.chance(1, 2))) now = value
      return does(call, isLost ? null : end, { client, ...(writes ? { wrote: value } : { found: now }) })
    })
  return history
}
