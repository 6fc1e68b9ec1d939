import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { Inflights } from './inflights.ts'

const actions = fc.array(
  fc.record({ what: fc.constantFrom('add', 'add', 'add', 'free', 'reset', 'clone'), amount: fc.nat(120) }),
  { maxLength: 200, size: 'max' },
)

it('Inflights behaves like a list limited by message count and total bytes', async () => {
  await fc.assert(
    fc.property(actions, fc.integer({ min: 1, max: 90 }), fc.nat(3000), (list, size, maxBytes) => {
      let inflights = new Inflights(size, maxBytes)
      let model: { index: number; bytes: number }[] = []
      let last = 0
      for (const { what, amount } of list) {
        const bytes = model.reduce((sum, one) => sum + one.bytes, 0)
        const full = model.length >= size || (maxBytes !== 0 && bytes >= maxBytes)
        expect(inflights.full()).toBe(full)
        if (what === 'add' && !full) {
          last += 1 + (amount % 3)
          inflights.add(last, amount)
          model.push({ index: last, bytes: amount })
        } else if (what === 'free') {
          const to = last - (amount % 20)
          inflights.freeLE(to)
          model = model.filter(({ index }) => index > to)
        } else if (what === 'reset') {
          inflights.reset()
          model = []
        } else if (what === 'clone') inflights = inflights.clone()
        expect(inflights.list()).toEqual(model)
      }
    }),
  )
})
