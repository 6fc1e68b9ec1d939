/** Plays the tour, and reads every word of its picture, its caption and its rows. */
import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'

import { defined } from '../../src/base/assert.ts'
import { LANGS } from '../../src/base/lang.ts'
import { readingMs } from '../../src/i18n/captions.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { createEmphasis, listFreePlayParts } from '../../src/model/frames/emphasis.ts'
import { STILL_OPTIONS } from '../../src/renderer/shared/input.ts'
import { buildStageDrawing } from '../../src/renderer/stage-drawing.ts'
import type { Session } from '../../src/web/session/session.ts'
import {
  LAST_TOUR_STEP,
  selectPictureOfInputs,
  selectTourStep,
  TOUR_PICTURES,
} from '../../src/web/session/tour-steps.ts'
import { selectTourPicture } from '../../src/web/session/tour.ts'
import { selectPlayedRows } from '../../src/web/ui/activities/played-rows.ts'
import { currentStageMoment } from '../../src/web/ui/stage/stage-moment.ts'
import { describeTourRow } from '../../src/web/ui/tour/tour-rows.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { driveSession, FRAME_MS } from '../support/session-driver.ts'

/** The words that each step introduces. Those of the last are never seen before the whole picture. */
const NEW_WORDS = [
  /leader|follower|heartbeat|member|majority/,
  /\b(raft|timer|elect|candidate|vot(e|ing)|term|t\d)/,
  /\b(log|entr(y|ies))/,
  /\b(commit|quorum|partition)/,
  /\blost/,
  /\b(wal|rev|index|snapshot|pre-|ack|append|truncat|appl|propos|fsync|internal|no-op|msg|entry \d|pet=|size=)/,
]
const SIZES = [
  { width: 1062, height: 568 },
  { width: 375, height: 392 },
]
const SAMPLE_MS = 250

async function startTour() {
  const { session, playFor } = await driveSession()
  onTestFinished(() => session.dispose())
  await session.startTour()
  const readStep = () => defined(selectTourStep(session.store.getState()), 'the run has loaded')
  /** The texts and the IDs of the marks that were seen, by caption. */
  const seen = new Map<string, Set<string>>()
  const watch = async (ms: number): Promise<void> => {
    for (let left = ms; left > 0; left -= SAMPLE_MS) {
      await playFor(SAMPLE_MS)
      const { step, texts, ids } = readScreen(session)
      const unknown = texts.filter((text) =>
        NEW_WORDS.slice(step).some((one) => one.test(text.toLowerCase())),
      )
      expect(unknown, `in the picture of step ${step}`).toEqual([])
      const { caption } = readStep()
      seen.set(caption, new Set([...(seen.get(caption) ?? []), ...texts, ...ids]))
    }
  }
  /** Does what the caption asks, or lets a paused run go on. */
  const follow = (): Promise<unknown> => {
    const { action, member } = readStep()
    session.playFreely()
    if (action === 'crash' || action === 'restart') return session.act({ kind: action, member })
    if (action === 'write' || action === 'write-to')
      return session.writeSample(action === 'write' ? null : member)
    if (action === 'partition') return session.isolate(member)
    return action === 'heal' ? session.act({ kind: action }) : session.settled()
  }
  return { session, playFor, readStep, seen, watch, follow }
}

function readScreen(session: Session) {
  const state = session.store.getState()
  const picture = defined(selectTourPicture(session.tour.getState(), state), 'the tour goes on')
  const moment = defined(currentStageMoment(session), 'the run has loaded')
  const emphasis = createEmphasis({ parts: listFreePlayParts(moment.world) }, picture)
  const marks = SIZES.flatMap((size) => {
    const page = {
      size,
      hasPageColumn: size.width > size.height,
      hasPageList: true,
      drawsUser: true,
      electionMicros: 1_000_000,
    }
    const options = { ...STILL_OPTIONS, ...page, emphasis, isStill: false, isFreePlay: true, hasStar: true }
    return buildStageDrawing(options, moment, createCatalogTranslator('picture', 'en'), null).marks
  })
  const rows = selectPlayedRows(state).flatMap((row) => describeTourRow(row, picture, 'en') ?? [])
  const texts = [
    createCatalogTranslator('tour', 'en')('caption', defined(selectTourStep(state), 'a step')),
    ...rows.map(({ title, result = '' }) => `${partsToPlainText(title)} ${result}`),
    ...marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : [])),
  ]
  const step = TOUR_PICTURES.findIndex((one) => one === selectPictureOfInputs(state)) + 1
  const cells = marks.flatMap((mark) =>
    mark.kind === 'shape' && (mark.item?.kind === 'key' || mark.item?.kind === 'entry')
      ? `${mark.item.text} is ${mark.stroke === null ? mark.fill : 'hollow'}`
      : [],
  )
  return { step, texts: [...texts, ...cells], ids: marks.map(({ id }) => id) }
}

test('a reader who follows the tour sees each idea, and no word before its step', async () => {
  const { readStep, seen, watch, follow } = await startTour()
  while (readStep().action !== 'continue') {
    await watch(1000)
    if (readStep().action !== 'continue') await follow()
  }
  await watch(1000)
  expect([...seen.keys()].join(' ')).toBe(
    'write writing crash silence timeout votes elected missed catching-up partition ' +
      'write-minority stranded two-leaders gives-up write-majority heal overwriting lost',
  )
  const read = (...captions: string[]): string =>
    captions.flatMap((one) => [...(seen.get(one) ?? [])]).join('\n')
  expect(read('write')).toContain('city=rome')
  expect(read('write', 'crash')).not.toMatch(/:timer|^entry:|^link:/m)
  expect(read('silence')).toContain(':timer')
  expect(read('votes')).toContain('3 needed')
  expect(read('missed')).toMatch(/^entry:n3:/m)
  expect(read('stranded')).toContain('1 of 5')
  expect(read('writing', 'heal')).toMatch(/^committed$/m)
  expect(read('stranded', 'write-majority', 'heal')).not.toMatch(/^lost:/m)
  expect(read('overwriting')).toMatch(/^lost:/m)
  expect(read('overwriting', 'lost')).toMatch(/^truncated:.*:strike/m)
  expect(read('lost')).toMatch(/put city doha → n\d Lost/)
  expect(read(...seen.keys())).not.toMatch(/^star:|:star$|:hatch$/m)
  expect(read('write')).toMatch(/servers[^]*Each is a member/)
  expect(read('silence')).toContain('Without heartbeats, it runs out')
  expect(read('write', 'crash', 'silence', 'timeout')).not.toMatch(/\b(term |t)2\b/)
  expect(read('votes')).toMatch(/\b(term |t)3\b/)
  expect(read('gives-up')).toContain('gives up leading')
  // A value keeps one look, and only the writes of step 4 wait to be committed.
  const looks = [...new Set(read(...seen.keys()).match(/^city=\w+ is \S+$/gm))]
  expect(looks.filter((one) => one.includes('bern'))).toHaveLength(1)
  expect(looks.filter((one) => one.endsWith('hollow'))).toEqual([
    'city=doha is hollow',
    'city=suva is hollow',
  ])
  expect(read('overwriting', 'lost')).not.toContain('city=suva is hollow')
})

// With the first, the majority elects before the old leader gives up. With the second, it elects afterward.
test.for([0, 700])(
  'each caption lasts its reading time, for a reader who thinks for %i ms more',
  async (thinkMs) => {
    const { session, playFor, readStep, follow } = await startTour()
    const format = () => LANGS.map((lang) => createCatalogTranslator('tour', lang)('caption', readStep()))
    const shown: { caption: string; texts: readonly string[]; ms: number; neededMs: number }[] = []
    let countMs = 0
    while (readStep().action !== 'continue') {
      const [{ caption, action, number, member }, texts] = [readStep(), format()]
      if (shown.at(-1)?.texts[0] !== texts[0])
        shown.push({ caption, texts, ms: 0, neededMs: Math.max(...texts.map(readingMs)) })
      const now = defined(shown.at(-1), 'a caption')
      const { members } = defined(session.store.getState().moment, 'the run has loaded').world
      // The crown stays until a caption explains its loss.
      if (caption === 'stranded' || caption === 'two-leaders')
        expect(members.find(({ name }) => name === member)?.role).toBe('leader')
      const isPaused = session.store.getState().playback.currentSpeed.reason === 'paused'
      if ((action !== null || isPaused) && now.ms >= now.neededMs + thinkMs) {
        await follow()
        // A click acts at once.
        if (action !== null) {
          await playFor(5 * FRAME_MS)
          expect(readStep().caption).not.toBe(caption)
          continue
        }
      }
      await playFor(FRAME_MS)
      now.ms += FRAME_MS
      if (
        caption === 'writing' &&
        number === 4 &&
        readScreen(session).texts.some((one) => /^\d of 5$|^committed$/.test(one))
      )
        countMs += FRAME_MS
    }
    expect(shown.filter(({ ms, neededMs }) => ms < neededMs)).toEqual([])
    expect(shown.map(({ caption }) => caption)).toContain('gives-up')
    expect(countMs).toBeGreaterThan(3000)
  },
)

test('the last caption spells out WAL', () => {
  const [en, zh] = LANGS.map((lang) => createCatalogTranslator('tour', lang)('caption', LAST_TOUR_STEP))
  expect(en).toContain('write-ahead log')
  expect(zh).toContain('预写式日志')
})

const MEMBER = fc.constantFrom('n1', 'n2', 'n3', 'n4', 'n5')
const MOVE = fc.record({
  kind: fc.constantFrom('follow', 'write', 'read', 'power', 'network', 'undo'),
  member: MEMBER,
  ms: fc.constantFrom(250, 1000, 4000),
})

test.for(fuzzSeeds(3))(
  'no word comes before its step, whatever the reader presses: seed %i',
  async (seed) => {
    const { session, watch, follow } = await startTour()
    for (const { kind, member, ms } of await fc.sample(MOVE, { seed, numRuns: 12 })) {
      const { members, links } = defined(session.store.getState().moment, 'the run has loaded').world
      const isDown = members.some(({ name, status }) => name === member && status === 'down')
      session.playFreely()
      await {
        follow,
        write: () => session.writeSample(member),
        read: () => session.readSample(member),
        power: () => session.act({ kind: isDown ? 'restart' : 'crash', member }),
        network: () => (links.groups === null ? session.isolate(member) : session.act({ kind: 'heal' })),
        undo: () => session.undo(),
      }[kind]()
      await watch(ms)
    }
  },
)
