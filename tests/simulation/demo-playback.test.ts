import { afterEach, describe, expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { readingMs } from '../../src/i18n/captions.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { parseFrontMatter } from '../../src/story/page/parse-page.ts'
import { selectPlaybackMode } from '../../src/web/session/modes/modes.ts'
import { selectIsTrafficOn } from '../../src/web/session/store/app-state.ts'
import { isPictogramName } from '../../src/web/ui/shared/Pictogram.tsx'
import { driveSession, FRAME_MS, type SessionDriver } from '../support/session-driver.ts'
import { DEMO_IDS } from '../support/demos.ts'
import { getStep } from '../../src/web/session/steps/step-machine.ts'
import { selectDemoId } from '../../src/web/session/story/story-state.ts'
import { allStoryCaptions, findWhatIf } from '../../src/story/story.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import type { Step } from '../../src/web/session/steps/step.ts'

let driver: SessionDriver
afterEach(() => driver.session.dispose())

const state = () => driver.session.store.getState()
const player = () => driver.session.player.getSnapshot()
const isPlaying = () => selectPlaybackMode(driver.session.modes.getSnapshot()) === 'playing'
const demoId = () => selectDemoId(driver.session.story.getSnapshot())

/** Plays to the end. Returns each step's caption and subcaption, with the milliseconds for which they were shown. */
async function watchSteps() {
  const shown = new Map<Step, Record<'caption' | 'subcaption', { text: string; ms: number }>>()
  await driver.playUntil(() => {
    const step = getStep(player().context)!
    const texts = shown.get(step) ?? {
      caption: { text: partsToPlainText(step.caption), ms: 0 },
      subcaption: { text: partsToPlainText(step.subcaption), ms: 0 },
    }
    shown.set(step, texts)
    texts.caption.ms += FRAME_MS
    if (player().hasTag('at-rest')) texts.subcaption.ms += FRAME_MS
    return driver.hasEnded()
  })
  return [...shown.values()]
}

/** The player may run up to 5% fast, since it does not correct smaller errors. */
const isTooBrief = ({ text, ms }: { text: string; ms: number }): boolean =>
  text !== '' && ms < 0.95 * readingMs(text) - FRAME_MS

describe.each(DEMO_IDS)('%s', (id) => {
  test.each(LANGS)(
    'it and its what-if have at most five readable steps, and end within 25 seconds (%s)',
    async (lang) => {
      driver = await driveSession({ view: { lang } })
      const story = playBuiltInStory(`demo-${id}`, { lang })
      // The playground has no controls for these.
      expect([story.slider, story.task, story.steps.flatMap(({ answers }) => answers)]).toEqual([
        undefined,
        null,
        [],
      ])
      await driver.openDemo(id)
      for (const captions of [story.steps, findWhatIf(story)?.captions]) {
        if (captions === undefined) continue
        const shown = await watchSteps()
        expect(shown).toHaveLength(captions.length)
        expect.soft(shown.length).toBeLessThanOrEqual(5)
        expect
          .soft(
            shown
              .slice(0, -1)
              .flatMap(({ caption, subcaption }) => [caption, subcaption])
              .filter(isTooBrief),
          )
          .toEqual([])
        expect.soft(shown.reduce((sum, { caption }) => sum + caption.ms, 0)).toBeLessThan(25_000)
        expect([demoId(), isPlaying(), selectIsTrafficOn(state()), state().notice]).toEqual([
          id,
          false,
          false,
          null,
        ])
        expect(state().moment?.world.violations).toEqual([])
        driver.session.sendToPlayer({ type: 'CHOOSE', choice: 0 })
      }
    },
  )

  test('its icon exists, and no other demo has its place in the list', () => {
    const readHead = (one: string) => parseFrontMatter(readGuide('en').cards.get(`demo-${one}`)!.text).head
    const { icon = [], order } = readHead(id)
    expect(icon.filter((name) => !isPictogramName(name))).toEqual([])
    if (order !== undefined)
      expect(DEMO_IDS.filter((one) => readHead(one).order?.[0] === order[0])).toEqual([id])
  })

  test('every Why? has a why-card', async () => {
    driver = await driveSession()
    const { session } = driver
    await driver.openDemo(id)
    for (const [index, { why, line }] of allStoryCaptions(playBuiltInStory(`demo-${id}`)).entries()) {
      if (why === undefined) continue
      session.sendToPlayer({ type: 'GO', index })
      await session.settled()
      const response = await session.queryPanel({ about: 'why', event: why.id }, { at: why.at, seq: why.seq })
      expect.soft(response, `line ${line}`).toHaveProperty('value.view.card.rule')
    }
  })
})

describe('navigation', () => {
  const index = () => player().context.index
  const rest = () => driver.playUntil(() => player().hasTag('at-rest'))

  test('Back rests on a still, Next plays one step, and Replay plays them all', async () => {
    driver = await driveSession()
    const { session } = driver
    await driver.openDemo('rejected-vote')
    await driver.playUntil(() => index() === 1)
    session.sendToPlayer({ type: 'BACK' })
    expect(await rest()).toBe(0)
    expect([index(), isPlaying()]).toEqual([0, false])
    session.sendToPlayer({ type: 'NEXT' })
    expect(await rest()).toBeGreaterThan(1000)
    expect(index()).toBe(1)
    session.play()
    await driver.playUntil(driver.hasEnded)
    const [held, recording] = [session.clock().at, session.recording()]
    session.sendToPlayer({ type: 'REPLAY', index: 0 })
    expect(await driver.playUntil(driver.hasEnded)).toBeGreaterThan(5000)
    expect([session.clock().at, session.recording()]).toEqual([held, recording])
  })

  test('a pause keeps the step, and Play at the last step returns to free play', async () => {
    driver = await driveSession()
    const { session } = driver
    await driver.openDemo('rejected-vote')
    await driver.playFor(500)
    session.pause()
    await driver.playFor(10_000)
    expect([index(), driver.hasEnded()]).toEqual([0, false])
    session.play()
    await driver.playUntil(driver.hasEnded)
    session.play()
    await driver.playFor(FRAME_MS)
    expect([demoId(), isPlaying(), session.clock().speedFactor]).toEqual([null, true, 1])
  })

  test('a pause during a fast-forward keeps the demo', async () => {
    driver = await driveSession()
    const { session } = driver
    await driver.openDemo('purge')
    await driver.playUntil(() => session.playhead() > 20_000_000)
    session.pause()
    await driver.playFor(500)
    session.play()
    await driver.playUntil(driver.hasEnded)
    expect(Math.floor(session.clock().at)).toBe(30_000_000)
  })

  test('with reduced motion, each step is a still that waits for Next', async () => {
    driver = await driveSession({ view: { motion: 'reduced' }, play: false })
    await driver.openDemo('rejected-vote')
    for (let step = 0; !driver.hasEnded(); step++) {
      await driver.playFor(10_000)
      expect([index(), isPlaying()]).toEqual([step, false])
      driver.session.sendToPlayer({ type: 'NEXT' })
      expect(await rest()).toBe(0)
    }
    expect(state().moment?.events).toContainEqual(
      expect.objectContaining({ kind: 'vote', reason: 'stale-log' }),
    )
  })

  test('an action while a demo is loading takes it over', async () => {
    driver = await driveSession()
    await Promise.all([driver.openDemo('election'), driver.session.act({ kind: 'crash', member: 'n5' })])
    expect([demoId(), state().run.userActions.length]).toEqual([null, 1])
    driver.session.returnToRun()
    await driver.session.settled()
    expect(state().run.userActions).toEqual([])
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
    await driver.openDemo('election')
    await driver.playFor(500)
    await change()
    await driver.playFor(FRAME_MS)
    expect(demoId()).toBeNull()
  })

  test('a member is still replaced after a demo', async () => {
    driver = await driveSession()
    await driver.session.removeMember('n5', { replace: true })
    await driver.playFor(200)
    await driver.openDemo('heartbeats')
    driver.session.closeStory()
    await driver.playUntil(() => state().moment?.world.members.at(5)?.status === 'running')
  })

  test('of two demos in quick succession, the later one plays', async () => {
    driver = await driveSession()
    await Promise.all([driver.openDemo('rejected-vote'), driver.openDemo('commit')])
    await driver.playUntil(driver.hasEnded)
    expect(demoId()).toBe('commit')
  })
})
