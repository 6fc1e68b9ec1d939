import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Inflights } from './inflights.ts'
import { Progress } from './progress.ts'

const fresh = (next = 1): Progress => new Progress(next, new Inflights(3, 0), false)

describe("a follower's Progress", () => {
  it('allows sending a commit index only once, and only if the follower can use it', () => {
    const pr = fresh(8)
    pr.becomeReplicate()
    pr.maybeUpdate(7)
    expect([pr.canBumpCommit(0), pr.canBumpCommit(5)]).toEqual([false, true])
    pr.setSentCommit(5)
    expect([pr.canBumpCommit(5), pr.canBumpCommit(7)]).toEqual([false, true])
    // The follower has no entries after 7, so it cannot use a higher commit index.
    pr.setSentCommit(7)
    expect(pr.canBumpCommit(9)).toBe(false)
  })

  it('resumes probing after the snapshot if that succeeded, and after the match index if it failed', () => {
    const pr = fresh(4)
    pr.maybeUpdate(3)
    pr.becomeSnapshot(9)
    expect([pr.isPaused(), pr.next]).toEqual([true, 10])
    const failed = pr.clone()
    pr.becomeProbe()
    expect([pr.next, pr.pendingSnapshot, pr.isPaused()]).toEqual([10, 0, false])
    failed.pendingSnapshot = 0
    failed.becomeProbe()
    expect(failed.next).toBe(4)
  })

  it('keeps match < next and never decreases match, under any sequence of responses', async () => {
    const action = fc.record({
      what: fc.constantFrom('sent', 'update', 'reject', 'probe', 'replicate', 'snapshot'),
      index: fc.nat(30),
      hint: fc.nat(30),
    })
    await fc.assert(
      fc.property(fc.array(action, { maxLength: 40, size: 'max' }), (actions) => {
        const pr = fresh(5)
        for (const { what, index, hint } of actions) {
          const { match } = pr
          if (what === 'sent' && pr.state !== 'StateSnapshot' && !pr.isPaused()) {
            // Like maybeSendAppend, send only the commit index when the inflight window is full.
            pr.sentEntries(pr.inflights.full() ? 0 : index % 4, 10)
          } else if (what === 'update') pr.maybeUpdate(index)
          else if (what === 'reject') pr.maybeDecrTo(index, hint)
          else if (what === 'probe') pr.becomeProbe()
          else if (what === 'replicate') pr.becomeReplicate()
          else if (what === 'snapshot') pr.becomeSnapshot(Math.max(match + 1, index))
          expect(pr.next).toBeGreaterThan(pr.match)
          expect(pr.match).toBeGreaterThanOrEqual(match)
        }
      }),
    )
  })
})
