import { afterEach, expect, test } from 'vitest'

import { createPublicApi } from '../src/web/api/js-api.ts'
import { createSession } from '../src/web/session/create-session.ts'
import type { Session } from '../src/web/session/session.ts'
import { defaultClusterConfig } from '../src/model/recording/config.ts'
import { INVARIANT_CHECKERS } from '../src/sim/cluster/checkers/index.ts'
import { LANGS } from '../src/base/lang.ts'
import { describeInvariant } from '../src/web/i18n/captions/invariants.ts'
import { formatEventCaption } from '../src/web/i18n/captions/event-caption.ts'
import { hasCaption } from '../src/model/events/event-display.ts'
import { captionPriorityIndex } from '../src/web/ui/captions/caption-scheduler.ts'
import { computeCaption } from '../src/web/ui/captions/use-caption.ts'
import { spawnInProcessWorker } from './support/in-process-worker.ts'

/** Tests which captions are shown while whole runs play with automatic pacing (docs/pacing.md). */

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

const recording = {
  version: 1 as const,
  seed: 7,
  config: { ...defaultClusterConfig(5), workload: 1 },
  inputs: [],
}

async function sessionAfter(lines: readonly string[]): Promise<Session> {
  const session = createSession({
    spawn: spawnInProcessWorker,
    recording,
    at: null,
    view: {},
    play: false,
    pageUrl: 'https://example.org/',
  })
  open.push(session)
  await createPublicApi(session).ready()
  for (const line of lines) {
    const { exit, stderr } = await session.runLine(line, false)
    if (exit !== 0) throw new Error(`${line}: ${stderr}`)
  }
  return session
}

/**
 * Plays for `seconds` of wall-clock time and returns the sequence of captioned event kinds, with `quiet` for no
 * caption.
 */
async function collectCaptionKinds(session: Session, seconds: number): Promise<readonly string[]> {
  const kinds: string[] = []
  session.play()
  for (let ms = 0; ms <= seconds * 1000; ms += 40) {
    session.frame(ms)
    if (ms % 120 === 0) await new Promise((resolve) => setTimeout(resolve))
    const kind = computeCaption(session, 'en').caption?.event.kind ?? 'quiet'
    if (kinds.at(-1) !== kind) kinds.push(kind)
  }
  return kinds
}

test('after a partition heals, a caption reports the truncated entries', async () => {
  const session = await sessionAfter([
    'wait until leader',
    'wait 3s',
    'partition n4 n5 | n1 n2 n3',
    'etcdctl --endpoints=http://127.0.0.1:42379 put colour gold &',
    'wait 3s',
    'heal',
  ])
  expect(await collectCaptionKinds(session, 20)).toContain('truncated')
})

test('during playback, every commit and the response to the user’s write get a caption', async () => {
  const session = await sessionAfter(['wait until leader', 'wait 3s', 'as you etcdctl put color red &'])
  const captionedIds = new Set<number>()
  const from = session.playhead()
  session.play()
  for (let ms = 0; ms <= 22_000; ms += 40) {
    session.frame(ms)
    if (ms % 120 === 0) await new Promise((resolve) => setTimeout(resolve))
    const event = computeCaption(session, 'en').caption?.event
    if (event !== undefined) captionedIds.add(event.id)
  }
  const { events } = session.store.getState().moment!
  const due = events.filter(
    (event) =>
      event.at > from &&
      ((event.kind === 'committed' && event.leads) ||
        (event.kind === 'client-done' && event.client === 'you')),
  )
  expect(due.length).toBeGreaterThan(3)
  expect(due.filter(({ id }) => !captionedIds.has(id))).toEqual([])
})

test('stepping by caption always reaches a new caption, and goes straight from an append to its commit', async () => {
  const session = await sessionAfter(['wait until leader', 'wait 3s', 'as you etcdctl put color red &'])
  const kinds: string[] = []
  for (let i = 0; i < 10; i++) {
    const before = computeCaption(session, 'en').caption?.event.id
    await session.step(1, 'caption')
    const { event } = computeCaption(session, 'en').caption!
    expect(event.id).not.toBe(before)
    kinds.push(event.kind)
  }
  expect(kinds.join()).toContain('appended,committed')
  const { events } = session.store.getState().moment!
  // User inputs are excluded, because their effects are captioned instead.
  for (const event of events.filter(({ kind }) => kind !== 'input'))
    expect([event.kind, hasCaption(event)]).toEqual([
      event.kind,
      formatEventCaption(event, 'en') !== null && captionPriorityIndex(event) !== null,
    ])
})

test('while there is no leader, no caption claims that writes are being proposed', async () => {
  const session = await sessionAfter(['wait until leader', 'wait 3s', 'crash leader', 'wait 200ms'])
  const kinds: string[] = []
  session.play()
  for (let ms = 0; ; ms += 40) {
    session.frame(ms)
    if (ms % 120 === 0) await new Promise((resolve) => setTimeout(resolve))
    const { cluster } = session.store.getState().moment!.world
    if (cluster.leaderHasQuorum) break
    const kind = computeCaption(session, 'en').caption?.event.kind ?? 'quiet'
    if (kinds.at(-1) !== kind) kinds.push(kind)
  }
  expect(kinds).toContain('quiet')
  expect(kinds).not.toContain('proposed')
})

test('every checked invariant has a description in both languages', () => {
  for (const { name } of INVARIANT_CHECKERS)
    for (const lang of LANGS) expect(describeInvariant(name, lang)).not.toBe(name)
})
