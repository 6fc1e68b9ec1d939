import { expect, test } from 'vitest'

import { readGuide } from '../src/node/cli/our-pages.ts'
import { entryFacts } from '../src/etcd/server/payload.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { entryLabel } from '../src/web/i18n/part.ts'
import { texts } from '../src/web/i18n/texts.ts'
import { EVERYTHING } from '../src/model/protocol/view/signs.ts'
import { BACKGROUND_CLIENT } from '../src/model/input/client-name.ts'
import { stillScene } from '../src/web/scene/still-scene.ts'
import { entryKey, EntryTexts } from '../src/web/session/store/entry-texts.ts'
import { linksOf } from '../src/model/story/guide.ts'
import { allSaid } from '../src/model/story/story.ts'
import { lightOf } from '../src/web/ui/kit/light-of.ts'
import { calmAt } from '../src/web/ui/kit/sign-table.ts'
import { boardOf } from '../src/web/ui/presentation/board-of.ts'
import { typedUpTo } from '../src/web/ui/panels/subject/Terminal.tsx'
import { sceneTexts } from '../src/web/ui/stage/scene-words.ts'
import { stillsOf } from '../src/worker/guide/stills.ts'
import { SeekableRun } from '../src/worker/seekable-run.ts'
import { ourStory, played } from './played.ts'

const GUIDE = readGuide('en')
const LECTURE = linksOf(GUIDE, 'one-lecture')
  .map(({ name }) => name)
  .filter((name) => calmAt(name, 0) === null)
const MADE_ANEW = [...GUIDE.cards]
  .filter(([, { text }]) => /force-new-cluster|snapshot restore|^wipe /m.test(text))
  .map(([name]) => name)
  .filter((name) => !/^(night|exercise)-/.test(name))

test.each(MADE_ANEW)(
  'in %s the page names each entry as the member has it then, though it knows what comes later',
  (name) => {
    const story = ourStory(name)
    for (const [place, { recording }] of story.runs.entries()) {
      const moments = allSaid(story)
        .filter(({ run }) => run === place)
        .map(({ pos }) => pos)
        .sort((a, b) => a.at - b.at || a.seq - b.seq)
      if (moments.length === 0) continue
      const run = new SeekableRun(recording, [], false)
      run.moveTo(moments.at(-1)!)
      // Twice, as after a jump in time.
      const all = EntryTexts.NONE.with(run.history.entries.all).with(run.history.entries.all)
      const player = Player.start(recording)
      for (const pos of moments) {
        player.runTo(pos)
        const { sim } = player
        const known = all.at(sim.trace.length)
        for (const { name: member, server } of sim.members) {
          if (server === null || server.node.storage.lastIndex() < server.node.storage.firstIndex()) continue
          const { storage } = server.node
          const log = storage.entries(storage.firstIndex(), storage.lastIndex() + 1, Infinity)
          if (typeof log !== 'object') throw new Error(log)
          const said = log.map(({ index, term }) => known.get(entryKey(index, term), member))
          const real = log.map((entry) => entryFacts(entry, (id) => sim.nameOf(id)))
          // A member's name goes to whoever replaces it.
          const words = (entry: (typeof said)[number]) =>
            entry && (entry.kind === 'put' ? entryLabel(entry, 'en') : entry.kind)
          expect(said.map(words), `${member} at ${pos.at}`).toEqual(real.map(words))
        }
      }
    }
  },
)

/** Beside the logs of five on a wall, under a sentence and under a question; and on a phone. */
const NARROW = [
  { width: 392, height: 298, hall: true },
  { width: 392, height: 257, hall: true },
  { width: 390, height: 399 },
]

test.each(LECTURE)('in %s every client says what it heard, and a refusal is drawn', (name) => {
  const story = ourStory(name)
  const missing = stillsOf(story).flatMap((still, step) =>
    NARROW.flatMap((size) => {
      const { lit, checks } = story.stops[step]!
      const ids = stillScene(still, lightOf(lit, []), size, sceneTexts(texts('en')), EVERYTHING).map(
        ({ id }) => id,
      )
      const clients = still.world.clients.filter(
        (one) => one.name !== BACKGROUND_CLIENT && one.requests.length > 0,
      )
      const refusals = checks.some((one) => one.includes(' refuses '))
        ? [still.flights.findLast(({ reject }) => reject)?.id]
        : []
      return [
        ...clients.map((one) => `client:${one.name}:answer`),
        ...refusals.map((id) => `message:${id}:answer`),
      ]
        .filter((id) => !ids.includes(id))
        .map((id) => `${step + 1}, ${size.height}: ${id}`)
    }),
  )
  expect(missing).toEqual([])
})

test.each(LECTURE)('in the hall the board of %s is as wide at every stop of a run', (name) => {
  const story = ourStory(name)
  const kinds = new Map<number, string>()
  for (const stop of story.stops.filter(({ beside }) => beside === null)) {
    const has = [...new Set(boardOf(story, stop)?.has)].sort().join()
    expect(has).toBe(kinds.get(stop.run) ?? has)
    kinds.set(stop.run, has)
  }
})

test('a change of the members is told by name, and by what is so now', () => {
  const words = sceneTexts(texts('en'))
  const requests = stillsOf(ourStory('learner'))
    .at(-1)!
    .world.clients.flatMap((one) => one.requests)
  expect(requests.map((one) => `${words.request(one)}: ${words.state(one, 0)}`)).toEqual([
    'member add n4 --learner: ok · no vote yet',
    'put color=red: ok · revision 2',
    'member promote n4: ok · has a vote',
  ])
})

test('`show console` has what the story has typed so far, and what that printed', () => {
  const block = (lines: string): string => `\`\`\`lab\n${lines}\n\`\`\`\n\nSo it is.\n\n`
  const { runs, stops } = played(
    `# Typed\n\n${block('show console\nwait until everybody is up\netcdctl put color red')}${block('etcdctl get color')}`,
  )
  const typed = stops.map(({ line, pos }) =>
    typedUpTo(runs[0]!.lines, line, pos).map(({ text, printed }) => `${text}: ${printed}`),
  )
  expect(typed).toEqual([
    ['etcdctl put color red: OK\n'],
    ['etcdctl put color red: OK\n', 'etcdctl get color: color\nred\n'],
  ])
})
