import { sort } from 'd3'
import { expect, test } from 'vitest'

import { readGuide } from '../../src/node/read-guide.ts'
import { summarizeEntryPayload } from '../../src/etcd/server/payload.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { formatEntryLabel, createCatalogTranslator } from '../../src/i18n/translator.ts'
import { WORKLOAD_CLIENT_NAME } from '../../src/model/input/client-name.ts'
import { buildStillFrameDrawing } from '../../src/renderer/still-drawing.ts'
import { entryIndexTermKey, LogEntryStore } from '../../src/web/session/store/entry-store.ts'
import { getPlaylistLinks } from '../../src/story/guide/guide.ts'
import { allStoryCaptions } from '../../src/story/story.ts'
import { proseToTextParts } from '../../src/i18n/prose-parts.ts'
import { buildCaptionEmphasis } from '../../src/renderer/caption-emphasis.ts'
import { storyCommandsUpTo } from '../../src/renderer/figures/requests.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { playBuiltInStory, playStoryOrThrow } from '../support/play-story.ts'
import { formatCommand, formatRequestState } from '../../src/renderer/shared/request-text.ts'
import { FULL_DETAIL_LEVEL } from '../../src/model/frames/layers.ts'

const GUIDE = readGuide('en')
const LECTURE = getPlaylistLinks(GUIDE, 'raft-lecture')
  .map(({ name }) => name)
  .filter((name) => !/^layers (?!all)/m.test(GUIDE.cards.get(name)!.text))
const RECREATING_STORIES = [...GUIDE.cards]
  .filter(([, { text }]) => /force-new-cluster|snapshot restore|^wipe /m.test(text))
  .map(([name]) => name)
  .filter((name) => !/^(night|exercise)-/.test(name))

test.each(RECREATING_STORIES)(
  'in %s, each entry is labeled as the member has it at that time, even though later entries are known',
  (name) => {
    const story = playBuiltInStory(name)
    for (const [runIndex, { recording }] of story.runs.entries()) {
      const moments = allStoryCaptions(story)
        .filter(({ run }) => run === runIndex)
        .map(({ pos }) => pos)
        .sort((a, b) => a.at - b.at || a.seq - b.seq)
      if (moments.length === 0) continue
      const run = new SeekableRun(recording, [])
      run.moveTo(moments.at(-1)!)
      // Add the entries twice, as happens after a seek.
      const all = LogEntryStore.EMPTY.with(run.history.entries.listFor(run.sim)).with(
        run.history.entries.listFor(run.sim),
      )
      const player = RecordingPlayer.start(recording)
      for (const pos of moments) {
        player.runTo(pos)
        const { sim } = player
        const known = all.at(sim.trace.length)
        for (const { name: member, server } of sim.members) {
          if (server === null || server.node.storage.lastIndex() < server.node.storage.firstIndex()) continue
          const { storage } = server.node
          const log = storage.entries(storage.firstIndex(), storage.lastIndex() + 1, Infinity)
          if (typeof log !== 'object') throw new Error(log)
          const displayed = log.map(({ index, term }) => known.get(entryIndexTermKey(index, term), member))
          const real = log.map((entry) => summarizeEntryPayload(entry, (id) => sim.nameOf(id)))
          // Compare only the kind of other entries, because a replacement member reuses the name.
          const describe = (entry: (typeof displayed)[number]) =>
            entry && (entry.kind === 'put' ? formatEntryLabel(entry, 'en') : entry.kind)
          expect(displayed.map(describe), `${member} at ${pos.at}`).toEqual(real.map(describe))
        }
      }
    }
  },
)

/** Stage sizes next to the sidebar in presentation mode (with a caption and with a question), and on a phone. */
const NARROW = [
  { width: 392, height: 298, isPresenting: true },
  { width: 392, height: 257, isPresenting: true },
  { width: 390, height: 399 },
]

/** The Logs view has no sidebar in presentation mode. */
const NARROW_FOR_LOGS = NARROW.map((size) => (size.isPresenting === true ? { ...size, width: 709 } : size))

test.each(LECTURE)("in %s, every client's response and every rejected vote is drawn", (name) => {
  const story = playBuiltInStory(name)
  const missing = buildStoryStillFrames(story).flatMap((still, step) =>
    (still.logs === undefined ? NARROW : NARROW_FOR_LOGS).flatMap((size) => {
      const { checks } = story.steps[step]!
      const ids = buildStillFrameDrawing(still, 'en', {
        size,
        emphasis: buildCaptionEmphasis(story.steps[step]!, [], FULL_DETAIL_LEVEL),
      }).map(({ id }) => id.replace(/:\d+:result$/, ':answer'))
      const clients = still.world.clients.filter(
        (one) => one.name !== WORKLOAD_CLIENT_NAME && one.requests.length > 0,
      )
      // Beside a projector's figure, there is a row for only the newest request.
      const answered =
        size.width < 600 && size.isPresenting === true
          ? sort(clients, ({ requests }) => requests.at(-1)!.request).slice(-1)
          : clients
      const rejections = checks.some((one) => / refuses (n\d|an older log)/.test(one))
        ? [still.flights.findLast(({ reject }) => reject)?.id]
        : []
      return [
        ...answered.map((one) => `client:${one.name}:answer`),
        ...rejections.map((id) => `message:${id}:icon`),
      ]
        .filter((id) => !ids.includes(id))
        .map((id) => `${step + 1}, ${size.height}: ${id}`)
    }),
  )
  expect(missing).toEqual([])
})

test('a side-by-side step highlights no entry, because the second run has others at those indexes', () => {
  const step = playBuiltInStory('rule-no-op').steps.at(-1)!
  const caption = proseToTextParts(step.headline, step.values, 'en')
  expect(buildCaptionEmphasis({ ...step, beside: null }, caption).writes).not.toEqual([])
  expect(buildCaptionEmphasis(step, caption)).toMatchObject({ entries: [], writes: [] })
})

test("a membership request is labeled with the member's name", () => {
  const t = createCatalogTranslator('picture', 'en')
  const requests = buildStoryStillFrames(playBuiltInStory('learner'))
    .at(-1)!
    .world.clients.flatMap((one) => one.requests)
  expect(requests.map((one) => `${formatCommand(one)}: ${formatRequestState(one, 0, t)}`)).toEqual([
    'member add n4 --learner: ok',
    'put city oslo: ok · revision 2',
    'member promote n4: ok',
  ])
})

test('`show console` lists the commands that the story has run so far, with their output', () => {
  const block = (lines: string): string => `\`\`\`lab\n${lines}\n\`\`\`\n\nSo it is.\n\n`
  const { runs, steps } = playStoryOrThrow(
    `# Typed\n\n${block('show console\nwait until everybody is up\netcdctl put city oslo')}${block('etcdctl get city')}`,
  )
  const typed = steps.map(({ line, pos }) =>
    storyCommandsUpTo(runs[0]!.lines, line, pos).map(({ text, printed }) => `${text}: ${printed}`),
  )
  expect(typed).toEqual([
    ['etcdctl put city oslo: OK\n'],
    ['etcdctl put city oslo: OK\n', 'etcdctl get city: city\noslo\n'],
  ])
})
