/** The reasons for ignored messages and changes of role, and the rows and why-cards that are made from them. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'

import { defined } from '../../src/base/assert.ts'
import { type Lang, LANGS } from '../../src/base/lang.ts'
import { selectionCard } from '../../src/i18n/en/views.ts'
import { formatWhyCard } from '../../src/i18n/format-why-card.ts'
import { partsToPlainText } from '../../src/i18n/text-part.ts'
import { getLanguagePack } from '../../src/i18n/translator.ts'
import { isInvalidVote } from '../../src/model/events/network.ts'
import { type Pos, posAtEndOfInstant } from '../../src/model/position.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { allReleases, MINOR_VERSIONS, minorVersionOf } from '../../src/model/releases/release-name.ts'
import { createView } from '../../src/model/view.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import type { Simulation } from '../../src/sim/cluster/simulation.ts'
import { selectPlayedRows } from '../../src/web/ui/activities/played-rows.ts'
import { findMilestoneToExplain } from '../../src/web/ui/activities/row-actions.ts'
import { describeRow } from '../../src/web/ui/activities/row-text.ts'
import { explainMilestone } from '../../src/web/ui/captions/milestone-caption.ts'
import { buildWhyQuery, describeWhy } from '../../src/web/ui/explain/why-text.ts'
import { describeMessage } from '../../src/web/ui/selection-card/message-fields.ts'
import { buildMessageDetails } from '../../src/worker/panels/message.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { verifyOrigin } from '../support/claims/reason-claims.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { eventsOfKind, playLabScript } from '../support/play.ts'
import { rotateColumns } from '../support/scale.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { driveSession } from '../support/session-driver.ts'

const SECOND = 1_000_000
const readScript = (name: string): string =>
  readFileSync(new URL(`../fixtures/reasons/${name}.lab`, import.meta.url), 'utf8')

function playTo(recording: Recording, micros: number): Simulation {
  const player = RecordingPlayer.start(recording)
  player.runTo(posAtEndOfInstant(micros))
  return player.sim
}

/** Returns the words of each row of a run, with its milestones' captions and its why-card. */
async function readRows(recording: Recording, end: Pos, langs: readonly Lang[] = ['en']) {
  const { session } = await driveSession({ recording, at: { at: 0, seq: 0 }, play: false })
  try {
    await session.seek(end)
    const state = session.store.getState()
    const stage = createView('cluster')
    const rows = []
    for (const row of selectPlayedRows(state)) {
      const subject = { kind: 'event', ...findMilestoneToExplain(row, stage) } as const
      const { question, pos } = buildWhyQuery(subject, state.run.seenTo)
      const response = await session.queryPanel(question, pos)
      if (!response.ok) throw new Error(`no response for ${subject.name}`)
      const { view } = response.value
      for (const lang of langs) {
        const context = { lang, stage, world: state.moment!.world, at: end.at }
        const { title, result = '' } = describeRow(row, context)
        const why = defined(describeWhy(subject, view, false, lang), 'every row has a card')
        const rule = view.card && getLanguagePack(lang).citedRules[view.card.rule]
        rows.push({
          kind: row.kind,
          title: partsToPlainText(title),
          result,
          captions: row.milestones.map((one) => partsToPlainText(explainMilestone(one, context, lang) ?? [])),
          question: partsToPlainText(why.title),
          answer: partsToPlainText(why.text),
          rule: [rule?.rule, rule?.etcdDifference].join(' '),
        })
      }
    }
    return rows
  } finally {
    session.dispose()
  }
}

function readScriptRows(script: string, members = 3) {
  const { recording, sim } = playLabScript(script, DEFAULT_RECORDING.seed, members)
  return readRows(recording, sim.pos)
}

describe('the list says why', () => {
  test.each([
    ['deposed-leader', /^n\d sees a higher term, and steps down\. n1’s vote request is from term \d/],
    ['late-vote', /^n1 does not count n2’s vote\. It is from term 2, and n1 is in term 3\.$/],
    ['duplicate-vote', /^n1 does not count n2’s vote\. It has counted that vote already/],
    ['kept-learner', /^n1 restarts with --force-new-cluster, and etcd bug #20896 keeps the learner n4\./],
  ])('in %s', async (name, caption) => {
    const { recording, sim } = playLabScript(readScript(name))
    const rows = await readRows(recording, sim.pos)
    expect(rows.flatMap(({ captions }) => captions)).toContainEqual(expect.stringMatching(caption))
  })

  test('a failing election has one row, whose Why? has the fate of each request', async () => {
    const rows = await readScriptRows(
      'wait until healthy\ntransfer n3\nwait 1s\ncrash n3\npartition n1 n2 n3 | n4 n5\npause n5\nwait 2500ms\nas you etcdctl put a 1 &\nwait 5s',
      5,
    )
    const failing = rows.filter(({ title }) => title.endsWith('for leader'))
    expect(failing.map(({ title }) => title.match(/n\d/g)?.sort().join()).sort()).toEqual(['n1,n2', 'n4'])
    expect(failing.find(({ title }) => title.includes('n1'))?.answer).toMatch(
      /^It needs 3 votes, and has 2\. (?=.*n3: the receiver was down\.)(?=.*n4 and n5: the link was cut\.)/,
    )
  })

  test.each([0, 30, 60, 90])(
    'a campaign %i ms into a heartbeat interval is ignored for a reason',
    async (ms) => {
      const rows = await readScriptRows(
        `wait until healthy\ntransfer n3\nwait ${1000 + ms}ms\ncampaign n1\nwait 1s`,
        5,
      )
      const row = rows.findLast(({ title }) => title === 'n1 runs for leader')
      expect(row?.result).toBe('ignored: the others have a leader')
      expect(row?.answer).toMatch(/So it ignores the request/)
    },
  )

  test('a member that restarts during an election catches up', async () => {
    const rows = await readScriptRows(
      'wait until healthy\ntransfer n3\nwait 1s\ncrash n5\netcdctl put a 1\ncrash n3\nwait 300ms\nrestart n5\nwait 5s',
      5,
    )
    expect(rows.find(({ title }) => title === 'n5 restarts')?.result).toBe('caught up')
  })

  test('a learner that is told to campaign says why it does not', async () => {
    const rows = await readScriptRows(
      'wait until healthy\netcdctl member add n4 --learner --peer-urls=http://n4:2380\nstart n4\nwait 1s\ncampaign n4\nwait 100ms',
    )
    expect(rows.at(-1)).toMatchObject({
      title: 'n4 does not start an election',
      answer: 'It is not a voter in its own configuration.',
    })
  })

  test.each([
    ['crash n3', 'The last leader, n3, went down'],
    ['pause n3', 'The last leader, n3, was paused'],
    ['transfer n1', 'The last leader, n3, handed over to n1'],
    ['set checkQuorum=false\npartition n3 | n1 n2', 'the link was cut'],
    ['cut n1 -> n3\ncut n2 -> n3', 'The last leader, n3, stepped down for lack of a majority'],
    ['slow-disk n3 5s\netcdctl put a 1 &', 'The last leader, n3, was waiting for its disk'],
    [
      'set checkQuorum=false\nlatency n3 -> n1 5s\nlatency n3 -> n2 5s\nwait 2500ms',
      'before its timer ran out',
    ],
  ])('there is an election after %j', async (lines, expected) => {
    const [settings, fault] = lines.startsWith('set') ? lines.split(/(?<=false)\n/) : ['', lines]
    const rows = await readScriptRows(
      `${settings}\nwait until healthy\ntransfer n3\nwait 1s\n${fault}\nwait 5s`,
    )
    expect(rows.findLast(({ title }) => title.includes('is elected'))?.answer).toContain(expected)
  })
})

test('capped-commit: a heartbeat’s card says why its leaderCommit lags', () => {
  const { recording, sim } = playLabScript(readScript('capped-commit'))
  const run = new SeekableRun(recording, [])
  run.advance(sim.pos)
  const details = defined(buildMessageDetails(run, run.sim, 257), 'the message exists')
  expect(details.sent).toMatchObject({ type: 'MsgHeartbeat', to: 'n1', commit: 0 })
  expect(describeMessage(details, selectionCard, () => '').note).toMatch(
    /^The leader has committed up to [1-9]\d*, but leaderCommit is capped at its matchIndex for n1, 0\./,
  )
})

test('a healthy, idle cluster ignores nothing', () => {
  const { sim } = playLabScript('wait until healthy\nwait 10s')
  expect(eventsOfKind(sim, 'message-ignored').filter(({ at }) => at > sim.pos.at - 9 * SECOND)).toEqual([])
})

test.each(MINOR_VERSIONS)(
  'on random runs of %s, every change of leader has its true cause in words',
  (minor) => {
    const releases = allReleases().filter((release) => minorVersionOf(release) === minor)
    const origins = new Set<string>()
    // A larger scale runs every release, instead of more seeds.
    for (const [row, first] of fuzzSeeds(8).slice(0, 8).entries())
      for (const release of rotateColumns(7 * row, releases)) {
        const seed = first + 100 * allReleases().indexOf(release)
        const sim = playTo(randomRecording(seed, 10 * SECOND, [], release), 14 * SECOND)
        const wins = eventsOfKind(sim, 'election').filter(({ result, pre }) => result === 'won' && !pre)
        expect(wins).toHaveLength(eventsOfKind(sim, 'role').filter(({ to }) => to === 'leader').length)
        for (const win of wins) {
          const { origin } = win
          const where = `seed ${seed} on ${release}: ${JSON.stringify(win)}`
          origins.add(origin.why)
          expect(verifyOrigin(win, sim), where).toBe(true)
          for (const lang of LANGS) {
            const { text } = formatWhyCard(
              { subject: win, relatedFacts: [], counts: [], rule: 'majority-wins' },
              lang,
            )
            expect(partsToPlainText(text), where).toContain('leader' in origin ? origin.leader : win.member)
            expect(partsToPlainText(text), where).not.toContain('undefined')
          }
        }
      }
    expect(origins.size).toBeGreaterThan(2)
  },
)

test.each(fuzzSeeds(6))(
  'with seed %i, no Why? only repeats its row, or names what the cluster lacks',
  async (seed) => {
    const recording = randomRecording(seed, 6 * SECOND)
    const [{ config, inputs }, sim] = [recording, playTo(recording, 9 * SECOND)]
    const mentions = (pattern: RegExp): boolean => pattern.test(JSON.stringify(inputs))
    const absent = [
      !config.preVote && /pre-?vote|pre-candidate|预投票|预候选人/i,
      !config.checkQuorum && /check-?quorum|过半检查/i,
      !mentions(/"learner":true|member-promote|reconfigure/) && /learner|学习者/i,
      eventsOfKind(sim, 'joint').length === 0 && !mentions(/joint/) && /joint|联合配置/i,
      !mentions(/lease/) && /\bleases?\b|租约/i,
    ].filter((pattern) => pattern !== false)
    const toWords = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '')
    for (const { title, result, question, answer, rule } of await readRows(recording, sim.pos, LANGS)) {
      const rest = [title, result].reduce((text, known) => text.replace(toWords(known), ''), toWords(answer))
      expect.soft(rest.length, `${title}: ${answer}`).toBeGreaterThan(5)
      // A fault may be aimed at a type of message that never occurs, and its question then names that type.
      const asked = question.replaceAll(/Msg[A-Za-z]+/g, (type) =>
        mentions(new RegExp(`"${type}"`)) ? '' : type,
      )
      for (const pattern of absent) expect.soft(`${asked} ${answer} ${rule}`).not.toMatch(pattern)
    }
  },
)

test.each(['', 'crash n1', 'pause n1'])(
  'an election is put down to the leader’s partition, whatever it does next: %j',
  (next) => {
    const script = `set members=3\ncampaign n1\nwait until healthy\npartition n1 | n2 n3\nwait 800ms\n${next}\nwait 5s`
    const won = eventsOfKind(playLabScript(script).sim, 'election').findLast(
      ({ result, pre }) => result === 'won' && !pre,
    )
    expect(won?.origin).toEqual({ why: 'cut', leader: 'n1' })
  },
)

test('a duplicate of a rejection is not taken for a vote', () => {
  const script = readScript('duplicate-vote').replace('campaign n1', 'campaign n2\ncampaign n1')
  const ignored = eventsOfKind(playLabScript(script).sim, 'message-ignored').filter(
    ({ why }) => why === 'duplicate-vote',
  )
  expect(ignored.map(isInvalidVote)).toEqual([false])
})
