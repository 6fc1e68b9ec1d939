import { afterEach, expect, test } from 'vitest'

import { spawnInProcessWorker } from '../../../../../tests/support/in-process-worker.ts'
import { defaultAppClusterConfig } from '../../../../model/recording/config.ts'
import { RECORDING_VERSION } from '../../../../model/recording/recording.ts'
import { createCatalogTranslator } from '../../../../i18n/translator.ts'
import { listDrawnItems } from '../../../../renderer/shared/mark.ts'
import { buildStageDrawing } from '../../../../renderer/stage-drawing.ts'
import { STILL_OPTIONS } from '../../../../renderer/still-drawing.ts'
import { createSession } from '../../../session/create-session.ts'
import type { Session } from '../../../session/session.ts'
import { currentStageMoment } from '../stage-moment.ts'
import { buildPaintClip } from './clip.ts'
import { CLIP_MS } from './messages.ts'
import { StageAnimator } from './stage-animator.ts'
import { until } from '../../../../../tests/support/until.ts'

const options = {
  ...STILL_OPTIONS,
  isStill: false,
  size: { width: 1200, height: 640 },
  electionMicros: 1_000_000,
}
const texts = createCatalogTranslator('picture', 'en')
let session: Session
afterEach(() => session.dispose())

/** Starts playing a write, and waits until the worker has simulated past it. */
async function playWrite(): Promise<void> {
  const recording = {
    version: RECORDING_VERSION,
    seed: 12,
    config: defaultAppClusterConfig(5),
    inputs: [],
  } as const
  session = createSession({
    spawn: spawnInProcessWorker,
    recording,
    at: { at: 2_500_000, seq: 0 },
    view: {},
    play: true,
  })
  await session.loaded()
  const to = [session.store.getState().moment!.world.cluster.leader!]
  await session.act({ kind: 'client', client: 'you', request: { verb: 'put', key: 'size', value: 'M' }, to })
  session.frame(0)
  await until(() => session.store.getState().run.simulatedTo > 3_900_000)
}

/** Returns an animator that has been sent the session's next clip, as a copy. */
function animatorWithClip(): StageAnimator {
  const animator = new StageAnimator(() => texts)
  const { entries, segments, recording } = session.store.getState().run
  const colors = { byToken: {}, ui: '', mono: '' }
  const settings = {
    options,
    tweenFrom: null,
    tweenShare: 1,
    lang: 'en',
    ratio: 1,
    colors,
    segments,
    recording,
    ...entries.toData(),
  } as const
  animator.receive(structuredClone({ settings, clip: buildPaintClip(session) }))
  return animator
}

test('throughout a write, the worker draws from a clip what the main thread draws from the store', async () => {
  await playWrite()
  const kinds = new Set<string>()
  const round = (_: string, value: unknown): unknown =>
    typeof value === 'number' ? Math.round(value) : value
  for (let nowMs = 0; nowMs < 9000; nowMs += 300) {
    const animator = animatorWithClip()
    const { frameMs } = session.clock()
    session.frame(nowMs + 300)
    const main = listDrawnItems(buildStageDrawing(options, currentStageMoment(session)!, texts).marks)
    const worker = listDrawnItems(animator.drawingAt(frameMs + 300)!.marks)
    expect(JSON.stringify(worker, round), `at ${nowMs} ms`).toBe(JSON.stringify(main, round))
    for (const { kind } of main) kinds.add(kind)
  }
  expect([...kinds]).toEqual(expect.arrayContaining(['token', 'message', 'entry', 'callout']))
})

test('the worker stops at the end of its clip, and draws nothing once it is told to stop', async () => {
  await playWrite()
  const animator = animatorWithClip()
  const { frameMs } = session.clock()
  expect(animator.drawingAt(frameMs + 60_000)).toEqual(animator.drawingAt(frameMs + CLIP_MS + 1))
  expect(animator.drawingAt(frameMs + CLIP_MS)).not.toEqual(animator.drawingAt(frameMs))
  animator.receive({ clip: null })
  expect(animator.drawingAt(frameMs)).toBeNull()
})
