import { afterEach, expect, test } from 'vitest'

import { createPublicApi } from '../../src/web/api/js-api.ts'
import { createSession } from '../../src/web/session/create-session.ts'
import type { Session } from '../../src/web/session/session.ts'
import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { computeCaption } from '../../src/web/ui/captions/use-caption.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { spawnInProcessWorker } from '../support/in-process-worker.ts'
import { until } from '../support/until.ts'

/** Tests which captions are shown while whole runs play with automatic pacing (docs/pacing.md). */

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

const recording: Recording = {
  version: RECORDING_VERSION,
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
    const kind = computeCaption(session, 'en').event?.kind ?? 'quiet'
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

/** Runs lines after the first election, and returns each caption that follows with the playback ms at which it appears. */
async function captionsAfter(lines: readonly string[], micros: number) {
  const session = await sessionAfter(['wait until leader', 'wait 3s', ...lines])
  const from = session.playhead()
  const captions: { readonly text: string; readonly kind: string; readonly ms: number }[] = []
  for (const { caption, at, viewMs } of samplePlayback(session.recording(), {
    from,
    to: from + micros,
    stepMs: 50,
  })) {
    if (caption.text !== captions.at(-1)?.text)
      captions.push({
        text: caption.text,
        kind: caption.event?.kind ?? 'state',
        ms: viewMs(at) - viewMs(from),
      })
  }
  return captions
}

test('the user’s write is captioned step by step and commits within 5 s, and background writes get no caption', async () => {
  const captions = await captionsAfter(['as you etcdctl put size M &'], 3_000_000)
  expect(captions.map(({ kind }) => kind)).toEqual([
    'client-sent',
    'appended',
    'committed',
    'client-done',
    'state',
  ])
  expect(captions[2]?.ms).toBeLessThan(5000)
  expect(captions.at(-1)?.text).toContain('heartbeats')
  for (const [i, { ms }] of captions.slice(1).entries()) expect(ms - captions[i]!.ms).toBeGreaterThan(1000)
})

test('after the leader crashes, a candidate appears within 6 s and the new leader within 14 s', async () => {
  const captions = await captionsAfter(['crash leader'], 3_000_000)
  expect(captions[0]?.kind).toBe('crashed')
  expect(captions.find(({ kind }) => kind === 'campaign')?.ms).toBeLessThan(6000)
  expect(captions.find(({ text }) => text.includes('is elected'))?.ms).toBeLessThan(14_000)
  expect(captions.filter(({ text }) => text.includes('without a majority'))).toEqual([])
})

test('a hold can be sought by its phase, and resuming from its rested instant skips it', async () => {
  const session = await sessionAfter(['wait until leader', 'wait 3s', 'as you etcdctl put size M'])
  const at = session.cues().findLast(({ milestone }) => milestone.name === 'committed')!.from
  expect(session.viewMs(at + 1) - session.viewMs(at)).toBeCloseTo(800)

  await createPublicApi(session).seek(`${(at / 1e6).toFixed(6)}25s`)
  expect(session.clock()).toMatchObject({ at: at + 0.25, restedAt: null, hasHolds: true })
  const paused = computeCaption(session, 'en')
  session.play()
  await until(() => session.clock().limit > at + 1)
  for (const ms of [0, 200, 400]) session.frame(ms)
  expect(session.clock().at).toBeCloseTo(at + 0.75, 3)
  expect(session.store.getState().playback.currentSpeed.reason).toBe('event-hold')
  expect(computeCaption(session, 'en').event).toBe(paused.event)

  session.pause()
  session.scrub(at)
  await session.settled()
  expect(session.clock().restedAt).toBe(at)
  session.play()
  await until(() => session.clock().limit > at + 1)
  session.frame(416)
  expect(session.playhead()).toBeGreaterThan(at)
  expect(session.clock().restedAt).toBe(at)

  session.chooseSpeed(0.1)
  expect(session.clock().hasHolds).toBe(false)
  expect(session.viewMs(at + 1) - session.viewMs(at)).toBeLessThan(2)
})

test('stepping by caption always reaches a new caption, and goes straight from an append to its commit', async () => {
  const session = await sessionAfter(['wait until leader', 'wait 3s', 'as you etcdctl put color red &'])
  const kinds: string[] = []
  for (let i = 0; i < 4; i++) {
    const before = computeCaption(session, 'en').event?.id
    await session.step(1, 'caption')
    const event = computeCaption(session, 'en').event!
    expect(event.id).not.toBe(before)
    kinds.push(event.kind)
  }
  expect(kinds.join()).toContain('appended,committed')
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
    const kind = computeCaption(session, 'en').event?.kind ?? 'quiet'
    if (kinds.at(-1) !== kind) kinds.push(kind)
  }
  expect(
    kinds.filter((kind) => !['crashed', 'quiet', 'campaign', 'vote', 'election'].includes(kind)),
  ).toEqual([])
})
