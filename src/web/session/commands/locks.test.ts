import { afterEach, expect, test } from 'vitest'

import { createPublicApi } from '../../api/js-api.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { EmbedSettings } from '../store/app-state.ts'
import { spawnInProcessWorker } from '../../../../tests/support/in-process-worker.ts'
import { createSession } from '../create-session.ts'
import { withSender } from './command-methods.ts'
import type { Session } from '../session.ts'

let session: Session | null = null
afterEach(() => session?.dispose())

async function locked(lock: EmbedSettings['lock']): Promise<{ inner: Session; guarded: Session }> {
  const inner = createSession({
    spawn: spawnInProcessWorker,
    recording: DEFAULT_RECORDING,
    at: posAtEndOfInstant(1_400_000),
    view: { embed: { parts: [], controls: 'full', lock } },
    play: false,
    pageUrl: 'https://example.org/',
  })
  session = inner
  await createPublicApi(inner).ready()
  return { inner, guarded: withSender(inner, 'reader') }
}

test.each(['act', 'all'] as const)('lock=%s blocks every user action that changes the run', async (lock) => {
  const { inner, guarded } = await locked(lock)
  const hash = inner.traceHash()
  guarded.setFormOpen(true)
  guarded.updateForm({ key: 'a', value: '1' })
  await guarded.writeSample()
  await guarded.act({ kind: 'crash', member: 'n1' })
  await guarded.sendForm()
  await guarded.undo()
  await guarded.addMember()
  await guarded.removeMember('n1')
  await guarded.setTraffic(false)
  await guarded.load({ ...DEFAULT_RECORDING, seed: 3 }, null)
  expect((await guarded.runLine('crash n1', false)).exit).toBe(2)
  expect(inner.traceHash()).toBe(hash)
  expect(inner.modes.getSnapshot().value).toMatchObject({ form: 'closed' })
  expect(inner.store.getState().playback.currentSpeed.reason).not.toBe('user-hold')
  expect(inner.store.getState().notice?.tone).toBe('error')
})

test.each(['seek', 'all'] as const)(
  'lock=%s blocks every user action that moves the playhead',
  async (lock) => {
    const { inner, guarded } = await locked(lock)
    const at = inner.playhead()
    await guarded.seek(posAtEndOfInstant(500_000))
    await guarded.step(1, 'event')
    await guarded.seekLandmark('next', 'election')
    guarded.scrubStart()
    guarded.scrub(100_000)
    guarded.scrubEnd()
    expect(inner.playhead()).toBe(at)
  },
)

test('lock=seek still allows actions, and locks do not apply to the underlying session', async () => {
  const { inner, guarded } = await locked('seek')
  await guarded.act({ kind: 'crash', member: 'n1' })
  expect(inner.store.getState().moment?.world.members[0]?.status).toBe('down')
  await inner.seek(posAtEndOfInstant(500_000))
  expect(inner.playhead()).toBe(500_000)
})
