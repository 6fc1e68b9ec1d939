import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { main } from '../src/node/cli/main.ts'
import { play, type Played, told } from './support/play.ts'

/** What operators reported, played or read as it came, and held against what real servers did. `fixtures/reports/README.md` lists all. */

const PLACE = new URL('fixtures/reports/', import.meta.url)

/** `settings`: lines before the report's own. */
function played(report: string, settings = '', members = 3): Played {
  return play(`${settings}\n${readFileSync(new URL(`${report}.lab`, PLACE), 'utf8')}`, 1, members)
}

/** What the lines with these words printed. */
function said({ results }: Played, line: string): readonly string[] {
  return results.filter((one) => one.line.includes(line)).map(({ stdout, stderr }) => stdout + stderr)
}

async function inspected(file: string): Promise<{ readonly text: string; readonly exit: number }> {
  let text = ''
  const hear = (more: string): string => (text += more)
  const exit = await main(['inspect', fileURLToPath(new URL(file, PLACE))], { out: hear, err: hear })
  return { text, exit }
}

test('a-stuck-leader-believes-that-it-leads: two say that they lead, one in its old term', () => {
  const leaders = said(played('a-stuck-leader-believes-that-it-leads'), 'endpoint status').map((table) =>
    [...table.matchAll(/, true, false, (\d+),/g)].map(([, term]) => term).sort(),
  )
  expect(leaders).toEqual([
    ['2', '3'],
    ['2', '3'],
  ])
})

test.each([
  ['3.4', '', /already expired/],
  ['3.5', 'lock\nme\n', /remaining\([1-6]s\)/],
  ['3.7', 'lock\nme\n', /remaining\([1-6]s\)/],
])('a-stuck-leader-takes-a-lease: only on 3.4.23 (%s)', (release, lock, left) => {
  const run = played('a-stuck-leader-takes-a-lease', `set release=${release}`)
  expect(said(run, 'get lock')).toEqual([lock])
  expect(said(run, 'timetolive')[0]).toMatch(left)
})

test('a-read-that-went-back-in-time: the last read times out', () => {
  const run = played('a-read-that-went-back-in-time')
  expect([said(run, 'put k new'), said(run, 'as c3'), run.rules]).toEqual([
    ['OK\n'],
    ['Error: context deadline exceeded\n'],
    [],
  ])
})

test('the-term-of-the-last-applied-entry: status and headers say 2, while raft is far beyond', () => {
  const run = played('the-term-of-the-last-applied-entry')
  const terms = [
    ...said(run, '-w json')
      .join()
      .matchAll(/"raft_?term":(\d+)/gi),
  ].map(([, term]) => term)
  expect(terms).toEqual(['2', '2', '2'])
  expect(told(run.sim, 'campaign').at(-1)?.term).toBeGreaterThan(5)
})

test('corruption-checks-do-nothing: the alarm is raised, and a put refused', () => {
  const run = played('corruption-checks-do-nothing')
  expect(said(run, 'alarm list')[0]).toContain('alarm:CORRUPT')
  expect(said(run, 'put b')).toEqual(['Error: etcdserver: corrupt cluster\n'])
})

test('a-fast-clock-moves-raft-alone: a lease of 10 s lasts a third of that', () => {
  const { sim } = played('a-fast-clock-moves-raft-alone')
  const fast = told(sim, 'input').find(({ input }) => input.kind === 'clock')?.at ?? 0
  const lasted = ((told(sim, 'lease-expired')[0]?.at ?? 0) - fast) / 1_000_000
  expect(lasted).toBeGreaterThan(3.2)
  expect(lasted).toBeLessThan(3.6)
})

test('the-refused-restore-leaves-its-folder: the right command fails on it, too', () => {
  expect(said(played('the-refused-restore-leaves-its-folder', 'set release=3.5', 1), 'restore')).toEqual([
    'Error: snapshot missing hash but --skip-hash-check=false\n',
    'Error: data-dir "new.etcd" not empty or could not be read\n',
  ])
})

test('two-members-of-one-name: it is added, without a name, and the line for its start has n1 twice', () => {
  const run = played('two-members-of-one-name', 'set release=3.5')
  expect(said(run, 'member add')[0]?.match(/n1=http/g)).toHaveLength(2)
  expect(said(run, 'member list')[0]).toMatch(/^(.*, started, .*\n){3}\w+, unstarted, , .*\n$/)
})

test('a-name-that-is-not-in-the-list: etcd speaks first', () => {
  expect(played('a-name-that-is-not-in-the-list', 'set release=3.5').results.at(-1)).toMatchObject({
    exit: 1,
    stderr: expect.stringMatching(
      /^n4: discovery failed: couldn't find local name "four" in the initial cluster configuration\n/,
    ) as string,
  })
})

test('pre-vote-and-late-answers: no promise is broken', () => {
  expect(played('pre-vote-and-late-answers', 'set release=3.5').rules).toEqual([])
})

test('healthy-counts-the-removed: two that run are healthy', () => {
  expect(played('healthy-counts-the-removed').results.at(-1)).toMatchObject({ exit: 0, stderr: '' })
})

test('stop-then-wipe: the disk is wiped once the process has ended', () => {
  const run = played('stop-then-wipe')
  expect(said(run, 'wipe')).toEqual([''])
  expect(said(run, 'restart')[0]).toContain('has already been bootstrapped')
})

test('a-backup-cut-short: it is called so, and nobody is advised to skip the hash', async () => {
  const { text, exit } = await inspected('a-backup-cut-short.db')
  expect([exit, /was cut short/.test(text), /skip-hash|copied from a data dir/.test(text)]).toEqual([
    1,
    true,
    false,
  ])
})

test('voters-that-the-db-calls-learners: the contradiction is named, and that 3.6 dies of it', async () => {
  const { text } = await inspected('voters-that-the-db-calls-learners.tar.gz')
  expect(text).toContain('a3 and a2 vote, and are still called learners there')
  expect(text).toMatch(/3\.6 .*\n.*too many learner members in cluster/)
})

test('each report here is played above, and the tests that the README names for the others exist', () => {
  const text = (url: URL): string => readFileSync(url, 'utf8')
  const own = text(new URL(import.meta.url))
  const reports = readdirSync(PLACE).flatMap((file) => (file === 'README.md' ? [] : file.split('.', 1)))
  expect(reports.filter((report) => !own.includes(`'${report}: `))).toEqual([])
  const rows = [...text(new URL('README.md', PLACE)).matchAll(/^\| .* \| `(.*)` \| (.*) \|$/gm)]
  const missing = rows.filter(
    ([, file, name = '']) => !text(new URL(`../${file}`, import.meta.url)).includes(name),
  )
  expect([rows.length > 15, missing.map(([row]) => row)]).toEqual([true, []])
})
