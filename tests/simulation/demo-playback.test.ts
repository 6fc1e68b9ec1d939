import { afterEach, describe, expect, test } from 'vitest'

import { LANGS, type Lang } from '../../src/base/lang.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { DEMO_IDS } from '../../src/model/steps/demos.ts'
import { readingMs, formatStepCaption } from '../../src/i18n/captions.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { selectPlaybackMode } from '../../src/web/session/modes/modes.ts'
import { selectDemo } from '../../src/web/session/steps/step-machine.ts'
import { selectIsTrafficOn } from '../../src/web/session/store/app-state.ts'
import { driveSession, FRAME_MS, type SessionDriver } from '../support/session-driver.ts'
import { rotateColumns } from '../support/scale.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'

let driver: SessionDriver
afterEach(() => driver.session.dispose())

const state = () => driver.session.store.getState()
const player = () => driver.session.player.getSnapshot()
const isPlaying = () => selectPlaybackMode(driver.session.modes.getSnapshot()) === 'playing'

function captionText(lang: Lang): string | null {
  const { sequence, index } = player().context
  const caption = sequence?.steps[index]?.caption
  return caption == null ? null : partsToPlainText(formatStepCaption(caption, lang))
}

/** Plays until `isDone` holds, and returns each caption with the milliseconds for which it was shown. */
async function watchCaptions(lang: Lang, isDone: () => boolean) {
  const shown: { text: string; ms: number }[] = []
  await driver.playUntil(() => {
    const [text, last] = [captionText(lang), shown.at(-1)]
    if (last !== undefined) last.ms += FRAME_MS
    if (text !== null && text !== last?.text) shown.push({ text, ms: 0 })
    return isDone()
  })
  return shown
}

/** The player may run up to 5% fast, since it does not correct smaller errors. */
const isTooBrief = ({ text, ms }: { text: string; ms: number }): boolean =>
  ms < 0.95 * readingMs(text) - FRAME_MS

describe.each(DEMO_IDS.flatMap((id, row) => rotateColumns(row, LANGS).map((lang) => [id, lang] as const)))(
  '%s (%s)',
  (id, lang) => {
    test('it and its what-if have at most five readable captions, and hold within 25 seconds', async () => {
      driver = await driveSession({ view: { lang } })
      const { session } = driver
      for (const start of [() => session.playDemo(id), () => session.playWhatIf()]) {
        await start()
        expect(selectDemo(player())).toEqual({ id, held: false })
        const shown = await watchCaptions(lang, () => driver.isDemoHeld())
        expect(shown.length).toBeLessThanOrEqual(5)
        expect(shown.slice(0, -1).filter(isTooBrief)).toEqual([])
        expect(shown.reduce((sum, { ms }) => sum + ms, 0)).toBeLessThan(25_000)
        expect([isPlaying(), selectIsTrafficOn(state()), state().notice]).toEqual([false, false, null])
        expect(state().moment?.world.violations).toEqual([])
      }
      await session.undo()
      await session.undo()
      expect(session.recording()).toEqual(DEFAULT_RECORDING)
    })
  },
)

describe('navigation', () => {
  const index = () => player().context.index
  const rest = () => driver.playUntil(() => player().matches('resting'))

  test('Back rests on a still frame, Next plays one step, and Replay plays them all', async () => {
    driver = await driveSession()
    const { session } = driver
    await session.playDemo('rejected-vote')
    await driver.playUntil(() => index() === 1)
    session.sendToPlayer({ type: 'BACK' })
    expect(await rest()).toBe(0)
    expect([index(), isPlaying()]).toEqual([0, false])
    session.sendToPlayer({ type: 'NEXT' })
    expect(await rest()).toBeGreaterThan(1000)
    expect(index()).toBe(1)
    session.play()
    await driver.playUntil(() => driver.isDemoHeld())
    const [held, recording] = [session.clock().at, session.recording()]
    session.sendToPlayer({ type: 'REPLAY' })
    expect(await driver.playUntil(() => driver.isDemoHeld())).toBeGreaterThan(5000)
    expect([session.clock().at, session.recording()]).toEqual([held, recording])
  })

  test('a pause keeps the step, and Play on the held frame returns to free play', async () => {
    driver = await driveSession({ recording: TRAFFIC_RECORDING })
    const { session } = driver
    await session.playDemo('rejected-vote')
    await driver.playFor(500)
    session.pause()
    await driver.playFor(10_000)
    expect([index(), driver.isDemoHeld()]).toEqual([0, false])
    session.play()
    await driver.playUntil(() => driver.isDemoHeld())
    session.play()
    await driver.playUntil(() => selectIsTrafficOn(state()))
    expect([selectDemo(player()), state().view.demo, session.clock().tempo]).toEqual([null, null, 1])
  })

  test('a pause during a fast-forward keeps the demo', async () => {
    driver = await driveSession()
    const { session } = driver
    await session.playDemo('purge')
    await driver.playUntil(() => session.playhead() > 20_000_000)
    session.pause()
    await driver.playFor(500)
    session.play()
    await driver.playUntil(() => driver.isDemoHeld())
    expect(Math.floor(session.clock().at)).toBe(30_000_000)
  })

  test('with reduced motion, each step is a still frame that waits for Next', async () => {
    driver = await driveSession({ view: { motion: 'reduced' }, play: false })
    await driver.session.playDemo('rejected-vote')
    for (await rest(); !driver.isDemoHeld(); await rest()) {
      expect(isPlaying()).toBe(false)
      driver.session.sendToPlayer({ type: 'NEXT' })
    }
    expect(state().moment?.events).toContainEqual(
      expect.objectContaining({ kind: 'vote', reason: 'stale-log' }),
    )
  })

  test.each([
    ['an action', () => driver.session.act({ kind: 'pause', member: 'n1' })],
    ['a console line', () => driver.session.runLine('pause n1', false)],
    ['ending it', () => driver.session.endDemo()],
  ])('%s removes a demo’s cut link at once, and returns to the normal speed', async (_, interrupt) => {
    driver = await driveSession({ recording: TRAFFIC_RECORDING })
    await driver.session.playDemo('rejected-vote')
    await driver.playUntil(() => state().moment?.world.links.cuts.length !== 0)
    await driver.playFor(500)
    await interrupt()
    await driver.playFor(FRAME_MS)
    expect(state().moment?.world.links.cuts).toEqual([])
    expect([selectDemo(player()), selectIsTrafficOn(state()), driver.session.clock().tempo]).toEqual([
      null,
      true,
      1,
    ])
  })

  test.each([
    ['an undo', () => driver.session.undo()],
    ['an action', () => driver.session.act({ kind: 'crash', member: 'n5' })],
  ])('%s while a demo is being planned ends it', async (_, interrupt) => {
    driver = await driveSession()
    await Promise.all([driver.session.playDemo('election'), interrupt()])
    await driver.playFor(5 * FRAME_MS)
    expect(selectDemo(player())).toBeNull()
  })

  test.each([
    ['a fixed speed', () => Promise.resolve(driver.session.chooseSpeed(1))],
    [
      'another setting',
      () => {
        const { config, ...rest } = driver.session.recording()
        return driver.session.load(
          { ...rest, config: { ...config, electionMs: 3000 } },
          driver.session.currentPos(),
        )
      },
    ],
  ])('%s ends a demo, whose captions would be wrong', async (_, change) => {
    driver = await driveSession()
    await driver.session.playDemo('election')
    await driver.playFor(500)
    await change()
    await driver.playFor(FRAME_MS)
    expect(selectDemo(player())).toBeNull()
  })

  test.each(['endDemo', 'playWhatIf'] as const)(
    'a member is still replaced after a demo and %s',
    async (method) => {
      driver = await driveSession()
      const { session } = driver
      await session.removeMember('n5', { replace: true })
      await driver.playFor(200)
      await session.playDemo('heartbeats')
      await session[method]()
      await driver.playUntil(() => state().moment?.world.members.at(5)?.status === 'running')
    },
  )

  test('of two demos in quick succession, the later one plays', async () => {
    driver = await driveSession()
    await Promise.all([driver.session.playDemo('rejected-vote'), driver.session.playDemo('commit')])
    await driver.playUntil(() => driver.isDemoHeld())
    expect(selectDemo(player())?.id).toBe('commit')
  })
})
