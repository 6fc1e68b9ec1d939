import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Entry } from '../pb/raftpb.ts'
import { ContiguousEntries } from './entry-seq.ts'
import { caseCount } from '../../../tests/support/scale.ts'

const entry = (index: number, term: number): Entry => ({ type: 'EntryNormal', term, index, data: null })

/** An `ContiguousEntries` paired with the plain array that it must match. */
interface SeqWithModel {
  readonly seq: ContiguousEntries
  model: Entry[]
  first: number
}

const contents = ({ seq }: SeqWithModel): Entry[] => seq.slice(seq.first, seq.end)

it('behaves like an array, and clones are independent', async () => {
  const action = fc.record({
    what: fc.constantFrom('push', 'push', 'push', 'truncate', 'drop', 'clone'),
    which: fc.nat(),
    amount: fc.nat(700),
  })
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 40 }), (actions) => {
      const pairs: SeqWithModel[] = [{ seq: ContiguousEntries.startingAt(1), model: [], first: 1 }]
      actions.forEach(({ what, which, amount }, round) => {
        const pair = pairs[which % pairs.length]!
        const part = pair.model.length === 0 ? 0 : amount % (pair.model.length + 1)
        if (what === 'push') {
          for (let i = 0; i < amount; i++) {
            const next = entry(pair.first + pair.model.length, round)
            pair.seq.push(next)
            pair.model.push(next)
          }
        } else if (what === 'truncate') {
          pair.seq.truncate(pair.first + part)
          pair.model = pair.model.slice(0, part)
        } else if (what === 'drop') {
          pair.seq.dropBefore(pair.first + part)
          pair.model = pair.model.slice(part)
          pair.first += part
        } else if (pairs.length < 4) {
          pairs.push({ seq: pair.seq.clone(), model: pair.model.slice(), first: pair.first })
        }
      })
      for (const pair of pairs) {
        expect(pair.seq.first).toBe(pair.first)
        expect(contents(pair)).toEqual(pair.model)
      }
    }),
    { numRuns: caseCount(100) },
  )
})
