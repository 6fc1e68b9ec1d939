import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { waitFor } from 'xstate'

import { Rng } from '../../src/base/rng.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { pageNameToStoryRef } from '../../src/story/story-ref.ts'
import type { SessionOptions } from '../../src/web/session/create-session.ts'
import type { EmbedSettings } from '../../src/web/session/store/app-state.ts'
import { selectHasStar } from '../../src/web/ui/stage/stage-moment.ts'
import { showLineFailure } from '../../src/web/ui/shared/line-failure.ts'
import { rotateColumns } from '../support/scale.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { SLIDER_STORY } from '../support/slider-story.ts'
import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { driveSession, waitForStory, type SessionDriver } from '../support/session-driver.ts'
import { DEMO_IDS } from '../support/demos.ts'
import { getDetailLevel } from '../../src/web/session/story/story-state.ts'
import { readCapabilities } from '../../src/web/session/capabilities.ts'
import { urlHashToDestination } from '../../src/web/app/page-url.ts'
import { encodeRecording } from '../../src/model/recording/recording-link.ts'

const drivers: SessionDriver[] = []
afterEach(() => drivers.splice(0).forEach(({ session }) => session.dispose()))

type View = SessionOptions['view']

/** Opens an embed as its URL would, paused. */
async function openEmbed(settings: Partial<EmbedSettings>, view: View = {}, name?: string) {
  const embedSettings: EmbedSettings = { parts: ['narration'], controls: 'play', lock: null, ...settings }
  const driver = await driveSession({ play: false, view: { ...view, embed: embedSettings } })
  drivers.push(driver)
  const { session } = driver
  if (name !== undefined) session.openStory(pageNameToStoryRef(name), settings.clip?.first)
  await session.settled()
  session.pause()
  await driver.playFor(100)
  const { embed } = session
  const status = () => embed.status.getState()
  return {
    ...driver,
    embed,
    status,
    view: () => session.store.getState().view,
    isPlayground: () => readCapabilities(session).figurePlayground !== null,
    /** Returns what identifies the picture. */
    picture: () => {
      const { stage } = session.store.getState().view
      return { hash: session.traceHash(), stage, step: status().step }
    },
    scrub: async (progress: number) => {
      embed.scrub(progress)
      await driver.playFor(200)
    },
    /** Plays to the end or to a question, and returns the progress in each frame. */
    playThrough: async () => {
      const seen: number[] = []
      embed.play()
      await driver.playUntil(() => seen.push(embed.progress()) > 0 && status().playback !== 'playing')
      return seen
    },
  }
}

const openDemo = (id: string, view?: View) => openEmbed({}, view, `demo-${id}`)
const openClip = (view?: View) => openEmbed({ clip: { first: 1, last: 4 } }, view, 'two-leaders')

/** Returns the largest step back in a series. */
const largestRetreat = (series: readonly number[]): number =>
  Math.max(...series.map((value, i) => (series[i - 1] ?? 0) - value))

const SCRIPTS = [
  ...DEMO_IDS.filter((_, row) => rotateColumns(row, [true, false, false]).includes(true)).map(
    (id) => [`the demo ${id}`, (view?: View) => openDemo(id, view)] as const,
  ),
  ['a clip', openClip] as const,
]

describe.each(SCRIPTS)('%s', (_, open) => {
  test('plays from 0 to 1, and a scrub in either direction or a fast drag shows what playing showed', async () => {
    const figure = await open()
    const { status, picture, scrub } = figure
    expect([figure.embed.progress(), status().playback]).toEqual([0, 'paused'])
    const seen = await figure.playThrough()
    expect([seen.at(-1), status().playback]).toEqual([1, 'ended'])
    expect(largestRetreat(seen)).toBeLessThan(0.03)
    const end = picture()

    const places = [0.1, 0.3, 0.45, 0.6, 0.8, 0.95]
    const visit = async (order: readonly number[]) => {
      const pictures = []
      for (const place of order) {
        await scrub(place)
        expect(status()).toMatchObject({
          playback: 'paused',
          step: Math.ceil(place * status().stepCount) - 1,
        })
        pictures.push(picture())
      }
      return pictures
    }
    const backward = await visit(places.toReversed())
    expect(await visit(places)).toEqual(backward.toReversed())
    expect(new Set(backward.map(({ hash }) => hash)).size).toBeGreaterThan(1)

    await scrub(0.45)
    const resumed = await figure.playThrough()
    expect(resumed[1]).toBeCloseTo(0.45, 1)
    expect(picture()).toEqual(end)
    expect(figure.isPlayground()).toBe(false)

    await scrub(0.7)
    const expected = picture()
    // This drag is faster than the worker.
    for (let i = 0; i < 60; i++) {
      figure.embed.scrub((i * 0.37) % 1)
      if (i % 3 === 0) await Promise.resolve()
      if (i % 7 === 0) await figure.playFor(40)
    }
    await scrub(0.7)
    expect(picture()).toEqual(expected)
    expect((await figure.playThrough()).at(-1)).toBe(1)
    expect(status().playback).toBe('ended')
  })
})

describe.each([
  ['a demo', (view?: View) => openDemo('election', view)],
  ['a clip', openClip],
] as const)('%s', (_, open) => {
  test('the arrow keys go from dot to dot', async () => {
    const { embed, status, playFor } = await open()
    const after = async (direction: 1 | -1) => {
      embed.step(direction)
      await playFor(200)
      return embed.progress() * status().stepCount
    }
    const first = await after(1)
    expect([(await after(1)) - first, (await after(-1)) - first].map(Math.round)).toEqual([1, 0])
  })

  test('with reduced motion, Play shows each step as a still', async () => {
    const { embed, status, playUntil, picture } = await open({ motion: 'reduced' })
    const hashes = new Set<string>()
    embed.play()
    await playUntil(() => hashes.add(picture().hash) && status().playback === 'ended')
    expect(hashes.size).toBeGreaterThan(2)
    expect(hashes.size).toBeLessThanOrEqual(status().stepCount)
  })

  test('Take over keeps the past and drops the future, and Start over returns', async () => {
    const { session, embed, status, scrub, isPlayground, playFor, playUntil } = await open()
    const [start, stepCount] = [session.traceHash(), status().stepCount]
    await scrub(0.01)
    const [hash, planned] = [session.traceHash(), session.recording().inputs]
    await embed.takeOver()
    expect(session.traceHash()).toBe(hash)
    // The takeover is an input itself if a write is under way.
    const inputs = session.recording().inputs.filter(({ input }) => input.kind !== 'take-over')
    expect(inputs).toEqual(planned.slice(0, inputs.length))
    expect(inputs.length).toBeLessThan(planned.length)
    await playFor(1000)
    expect(status()).toMatchObject({ playback: 'playing', stepCount: 0 })
    expect(isPlayground()).toBe(true)

    await embed.startOver()
    embed.pause()
    await playUntil(() => status().stepCount === stepCount)
    await playFor(200)
    expect([session.traceHash(), isPlayground()]).toEqual([start, false])
  })

  test('a reader’s action takes it over, and can be undone', async () => {
    const { session, scrub, playFor, isPlayground } = await open()
    await scrub(0.55)
    await session.act({ kind: 'crash', member: 'n1' })
    await playFor(200)
    expect(isPlayground()).toBe(true)
    const findN1 = () => session.store.getState().moment?.world.members.find(({ name }) => name === 'n1')
    expect(findN1()?.status).toBe('down')
    await session.undo()
    expect(findN1()?.status).toBe('running')
  })
})

test('Play works while a demo is still opening its member', async () => {
  const { session, embed, playFor } = await openEmbed({})
  session.openStory({ kind: 'demo', id: 'revision-history' })
  await waitFor(session.player, (now) => now.matches('moving'))
  session.pause()
  expect(session.player.getSnapshot().context.isShown).toBe(false)
  embed.play()
  await playFor(2000)
  expect(embed.progress()).toBeGreaterThan(0.03)
})

test('Play works in a demo that opens on a still', async () => {
  const { session, embed, playFor } = await openEmbed({})
  session.openStory({ kind: 'demo', id: 'wal-rotation' })
  await playFor(100)
  session.pause()
  embed.play()
  await playFor(10_000)
  expect(embed.progress()).toBeGreaterThan(0.1)
})

test('a story waits at its question, and plays on after the answer', async () => {
  const { session, status, playThrough, playUntil } = await openEmbed({}, {}, 'figure-8')
  await playThrough()
  const { step, playback } = status()
  expect([playback, session.story.getSnapshot().context.story?.steps[step]?.answers.length]).toEqual([
    'paused',
    2,
  ])
  session.sendToPlayer({ type: 'CHOOSE', choice: 0 })
  await playUntil(() => status().step > step)
  expect(status().playback).toBe('playing')
})

test('a playground’s slider has a dot for each action, and rewinds to before it', async () => {
  const { session, embed, status, playFor, scrub } = await openEmbed({ playground: 'cluster' })
  const countDown = () =>
    session.store.getState().moment?.world.members.filter((one) => one.status === 'down').length
  embed.play()
  await playFor(3000)
  await session.act({ kind: 'crash', member: 'n1' })
  await playFor(3000)
  const [dot = NaN] = status().dots
  expect(embed.progress()).toBeGreaterThan(dot)
  await scrub(dot / 2)
  expect(countDown()).toBe(0)
  await scrub(dot + 0.05)
  expect(countDown()).toBe(1)
})

test.each(fuzzSeeds(2))('no series of presses leaves an embed stuck (seed %i)', async (seed) => {
  const random = Rng.fromSeed(seed)
  const open = random.pick([
    () => openDemo(random.pick(DEMO_IDS)),
    openClip,
    () => openEmbed({}, {}, 'figure-8'),
  ])
  const { session, embed, status, playFor, playUntil } = await open()
  const presses = [
    () => embed.toggle(),
    () => embed.toggle(),
    () => embed.scrub(random.below(101) / 100),
    () => embed.scrub(random.below(101) / 100),
    () => embed.scrub(1),
    () => embed.step(random.pick([1, -1])),
    () => void (status().stepCount > 0 ? embed.takeOver() : embed.startOver()),
    () => session.sendToPlayer({ type: 'CHOOSE', choice: 0 }),
    () => void session.act({ kind: 'crash', member: session.recording().config.initialCluster[0]!.name }),
  ]
  for (let i = 0; i < 40; i++) {
    random.pick(presses)()
    await playFor(random.pick([0, 0, 40, 400, 2000]))
    expect(embed.progress()).toBeGreaterThanOrEqual(0)
    expect(embed.progress()).toBeLessThanOrEqual(1)
  }
  if (status().stepCount === 0) await embed.startOver()
  await playUntil(() => {
    if (status().playback === 'paused') embed.play()
    return status().playback === 'ended'
  })
})

test('after Take over, the reader’s write gets the star, and the demo’s does not', async () => {
  const { session, embed, scrub, playFor } = await openDemo('commit')
  await scrub(1)
  await embed.takeOver()
  await playFor(200)
  expect(selectHasStar(session.store.getState())).toBe(false)
  await session.writeSample()
  await playFor(500)
  expect(selectHasStar(session.store.getState())).toBe(true)
})

/** Opens an embed of a story's text, as a link would. */
async function openText(text: string) {
  const figure = await openEmbed({})
  figure.session.openStory({ kind: 'story', id: compressTextForUrl(text) })
  await figure.session.settled()
  await figure.playFor(100)
  return figure
}

describe('a story’s slider', () => {
  const countMembers = ({ session }: SessionDriver) => session.store.getState().moment?.world.members.length

  test('shows the end of the latest value at the end, and keeps the value for a replay', async () => {
    const figure = await openText(SLIDER_STORY)
    await figure.playThrough()
    const playbacks = new Set<string>()
    const unsubscribe = figure.embed.status.subscribe(({ playback }) => playbacks.add(playback))
    for (const [indexes, members, stepCount] of [
      [[2, 1, 0], 1, 2],
      [[1, 2], 5, 3],
    ] as const) {
      for (const index of indexes) figure.embed.slide(index)
      await figure.playFor(200)
      expect(countMembers(figure)).toBe(members)
      expect(figure.status()).toMatchObject({ step: stepCount - 1, stepCount })
    }
    unsubscribe()
    expect([...playbacks]).toEqual(['ended'])
    await figure.embed.startOver()
    await figure.playUntil(() => figure.status().step === 1)
    expect(countMembers(figure)).toBe(5)
  })

  test('answers at once in the middle of the story, and Play shows how that came about', async () => {
    const figure = await openText(SLIDER_STORY)
    figure.embed.play()
    await figure.playUntil(() => figure.status().step === 1)
    await figure.playFor(200)
    figure.embed.slide(2)
    await figure.playFor(200)
    expect([countMembers(figure), figure.status()]).toMatchObject([5, { step: 2, playback: 'ended' }])
    figure.embed.play()
    await figure.playFor(200)
    expect([countMembers(figure), figure.status()]).toMatchObject([5, { step: 0, playback: 'playing' }])
    await figure.playUntil(() => figure.status().playback === 'ended')
    expect(figure.isPlayground()).toBe(false)
  })

  test('is part of the figure’s link', async () => {
    const figure = await openText(SLIDER_STORY)
    figure.embed.slide(2)
    await figure.playFor(200)
    expect(figure.session.link()).toContain('option=3')
  })

  test('leads back to the story after Take over', async () => {
    const figure = await openText(SLIDER_STORY)
    figure.embed.slide(2)
    await figure.playFor(200)
    expect([countMembers(figure), figure.status().slider?.index]).toEqual([5, 2])
    await figure.embed.takeOver()
    figure.embed.slide(0)
    await figure.session.settled()
    await figure.playFor(200)
    expect([countMembers(figure), figure.status()]).toMatchObject([1, { stepCount: 2, playback: 'ended' }])
    expect(figure.isPlayground()).toBe(false)
  })
})

const FIGURE_TASKS = [...readGuide('en').cards.values()].filter(
  ({ name, text }) => name.startsWith('exercise-') && /^layers /m.test(text),
)

test.each(FIGURE_TASKS)('Show me solves $name, and Start over undoes that', async ({ name }) => {
  const figure = await openEmbed({})
  const { session, embed } = figure
  session.openStory(pageNameToStoryRef(name))
  await session.settled()
  const start = session.recording()
  await embed.playSolution()
  await figure.playUntil(() => session.player.getSnapshot().matches('closed'))
  await waitForStory(session, (now) => now.phase === 'solved')
  expect(embed.isPlaying()).toBe(true)
  await embed.startOver()
  expect([session.story.getSnapshot().phase, embed.isPlaying()]).toEqual(['attempting', true])
  expect(session.recording()).toEqual(start)
})

async function openTask(id: string) {
  const figure = await openEmbed({})
  figure.session.openStory({ kind: 'exercise', id })
  await figure.session.settled()
  figure.embed.play()
  await figure.playFor(1000)
  return figure
}

test.each([
  ['article-opening', 'crash', 'n1', 2],
  ['article-timed-out', 'restart', 'n2', 4],
] as const)('%s shows the outcome of the right move within seconds', async (id, kind, member, revision) => {
  const { session, playUntil } = await openTask(id)
  await session.act({ kind, member })
  const ms = await playUntil(() => {
    const { members = [], cluster } = session.store.getState().moment?.world ?? {}
    const current = members.filter((one) => one.status === 'running' && one.revision === revision)
    return current.length === 2 && current.some(({ name }) => name === cluster?.leader)
  })
  expect(ms).toBeGreaterThan(2500)
  expect(ms).toBeLessThan(7000)
})

test.each([
  ['etcdctl member add n4 --peer-urls=http://10.0.0.4:2380', 'etcdserver: unhealthy', 'quorum would be 3'],
  ['start n4', 'there is no member', 'n4 has to be added'],
])('a failure of %s keeps its words, and is explained', async (line, words, explanation) => {
  const { session } = await openTask('article-replace-member')
  showLineFailure(session, 'Go', (await session.runLine(line, false)).stderr)
  const { notice } = session.store.getState()
  expect(notice?.text).toContain(`“Go” failed: ${words}`)
  expect(notice?.explanation).toContain(explanation)
})

test('a line that needs a missing leader is explained', async () => {
  const { session } = await openTask('article-timed-out')
  showLineFailure(session, 'Go', (await session.runLine('crash leader', false)).stderr)
  expect(session.store.getState().notice?.explanation).toContain('Wait for an election')
})

test('a phrase can crash the leader at the end of a story that has none yet', async () => {
  const { session, embed, scrub } = await openEmbed({}, {}, 'article-election')
  await scrub(0.5)
  expect(session.store.getState().moment?.world.cluster.leader).toBeNull()
  await embed.skipToEnd()
  expect(await session.runLine('crash leader', false)).toMatchObject({ exit: 0 })
})

test('a simple picture stays after Take over', async () => {
  const figure = await openEmbed({}, {}, 'article-commit')
  await figure.scrub(1)
  const { stage } = figure.view()
  const detail = getDetailLevel(figure.session.story.getSnapshot(), figure.view())
  expect(detail.isWritesOnly).toBe(true)
  await figure.embed.takeOver()
  expect(figure.view()).toMatchObject({ detail, stage })
})

test('a picture that shows no writes becomes the full one after Take over', async () => {
  const { embed, scrub, view } = await openText(
    '# Votes\n\n```lab\nwait until somebody leads\nlayers heartbeats\n```\n\nOne leads.\n',
  )
  await scrub(1)
  await embed.takeOver()
  expect(view().detail.layers).toContain('log')
})

describe('a figure that a URL opens', () => {
  async function openUrl({ session }: SessionDriver, hash: string): Promise<void> {
    vi.stubGlobal('matchMedia', () => ({ matches: false }))
    vi.stubGlobal('navigator', { language: 'en' })
    onTestFinished(() => void vi.unstubAllGlobals())
    const to = urlHashToDestination(`${hash}&embed=stage+narration&controls=play`)
    await session.dispatch({ type: 'openUrl', to, runId: null, isFirst: false })
  }

  test('forgets that the previous one was taken over', async () => {
    const figure = await openEmbed({})
    await figure.embed.takeOver()
    expect(figure.isPlayground()).toBe(true)
    await openUrl(figure, 'seed=7')
    expect(figure.isPlayground()).toBe(false)
  })

  test('plays a story’s changed run as a recording, until the reader takes over', async () => {
    const figure = await openEmbed({})
    await openUrl(figure, `scene=two-leaders&step=2&t=2s&r=${encodeRecording(figure.session.recording())}`)
    expect([figure.session.story.getSnapshot().phase, figure.isPlayground()]).toEqual(['takenOver', false])
    await figure.embed.takeOver()
    expect(figure.isPlayground()).toBe(true)
  })
})
