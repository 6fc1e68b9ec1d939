import { readdirSync, readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'

import { findClusterCondition } from '../../src/model/frames/cluster-condition.ts'
import { RequestTracker } from '../../src/worker/frames/request-tracker.ts'
import { buildWorldFromSim } from '../../src/worker/frames/world.ts'
import { summarizeCluster } from '../../src/model/frames/cluster-status.ts'
import { computeCaption } from '../../src/web/ui/captions/use-caption.ts'
import { playLabScript, type LabScriptTestResult, eventsOfKind } from '../support/play.ts'
import { runSimFor, traceEventsOfKind } from '../support/runs.ts'
import { driveSession } from '../support/session-driver.ts'

/**
 * Reproduces operators' reports and verifies the results against what real servers did. `fixtures/reports/README.md`
 * lists all reports.
 */

const FIXTURES_DIR = new URL('../fixtures/reports/', import.meta.url)

/** Plays a report's lab script. `settings` are lines to run before it. */
function playReport(report: string, settings = '', members = 3): LabScriptTestResult {
  return playLabScript(
    `${settings}\n${readFileSync(new URL(`${report}.lab`, FIXTURES_DIR), 'utf8')}`,
    1,
    members,
  )
}

/** Returns the output of each script line that contains the given text. */
function outputOf({ results }: LabScriptTestResult, line: string): readonly string[] {
  return results.filter((one) => one.line.includes(line)).map(({ stdout, stderr }) => stdout + stderr)
}

test('a-stuck-leader-believes-that-it-leads: two members report being leader, one in its old term', () => {
  const leaders = outputOf(playReport('a-stuck-leader-believes-that-it-leads'), 'endpoint status').map(
    (table) => [...table.matchAll(/, true, false, (\d+),/g)].map(([, term]) => term).sort(),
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
])('a-stuck-leader-takes-a-lease: the lease is revoked only on 3.4.23 (%s)', (release, lock, left) => {
  const run = playReport('a-stuck-leader-takes-a-lease', `set release=${release}`)
  expect(outputOf(run, 'get lock')).toEqual([lock])
  expect(outputOf(run, 'timetolive')[0]).toMatch(left)
})

test('a-read-that-went-back-in-time: the last read times out', () => {
  const run = playReport('a-read-that-went-back-in-time')
  expect([outputOf(run, 'put k new'), outputOf(run, 'as c3'), run.rules]).toEqual([
    ['OK\n'],
    ['Error: context deadline exceeded\n'],
    [],
  ])
})

test('the-term-of-the-last-applied-entry: status and headers report term 2 while the Raft term is much higher', () => {
  const run = playReport('the-term-of-the-last-applied-entry')
  const terms = [
    ...outputOf(run, '-w json')
      .join()
      .matchAll(/"raft_?term":(\d+)/gi),
  ].map(([, term]) => term)
  expect(terms).toEqual(['2', '2', '2'])
  expect(eventsOfKind(run.sim, 'campaign').at(-1)?.term).toBeGreaterThan(5)
})

test('corruption-checks-do-nothing: the CORRUPT alarm is raised and a put is rejected', () => {
  const run = playReport('corruption-checks-do-nothing')
  expect(outputOf(run, 'alarm list')[0]).toContain('alarm:CORRUPT')
  expect(outputOf(run, 'put b')).toEqual(['Error: etcdserver: corrupt cluster\n'])
})

test('a-fast-clock-moves-raft-alone: a 10 s lease expires in a third of that time', () => {
  const { sim } = playReport('a-fast-clock-moves-raft-alone')
  const fast = eventsOfKind(sim, 'input').find(({ input }) => input.kind === 'clock')?.at ?? 0
  const lasted = ((eventsOfKind(sim, 'lease-expired')[0]?.at ?? 0) - fast) / 1_000_000
  expect(lasted).toBeGreaterThan(3.2)
  expect(lasted).toBeLessThan(3.6)
})

test('the-refused-restore-leaves-its-folder: the corrected command then fails on the leftover directory', () => {
  expect(
    outputOf(playReport('the-refused-restore-leaves-its-folder', 'set release=3.5', 1), 'restore'),
  ).toEqual([
    'Error: snapshot missing hash but --skip-hash-check=false\n',
    'Error: data-dir "new.etcd" not empty or could not be read\n',
  ])
})

test('two-members-of-one-name: the member is added unnamed, and its initial cluster lists n1 twice', () => {
  const run = playReport('two-members-of-one-name', 'set release=3.5')
  expect(outputOf(run, 'member add')[0]?.match(/n1=http/g)).toHaveLength(2)
  expect(outputOf(run, 'member list')[0]).toMatch(/^(.*, started, .*\n){3}\w+, unstarted, , .*\n$/)
})

test('a-name-that-is-not-in-the-list: the error starts with the message that etcd prints', () => {
  expect(playReport('a-name-that-is-not-in-the-list', 'set release=3.5').results.at(-1)).toMatchObject({
    exit: 1,
    stderr: expect.stringMatching(
      /^n4: discovery failed: couldn't find local name "four" in the initial cluster configuration\n/,
    ) as string,
  })
})

test('pre-vote-and-late-answers: no invariant is violated', () => {
  expect(playReport('pre-vote-and-late-answers', 'set release=3.5').rules).toEqual([])
})

test('healthy-counts-the-removed: the two running members count as healthy', () => {
  expect(playReport('healthy-counts-the-removed').results.at(-1)).toMatchObject({ exit: 0, stderr: '' })
})

test('stop-then-wipe: the disk is wiped once the process has exited', () => {
  const run = playReport('stop-then-wipe')
  expect(outputOf(run, 'wipe')).toEqual([''])
  expect(outputOf(run, 'restart')[0]).toContain('has already been bootstrapped')
})

test('every report fixture has a test here, and every other test that the README names exists', () => {
  const text = (url: URL): string => readFileSync(url, 'utf8')
  const thisFile = text(new URL(import.meta.url))
  const reports = readdirSync(FIXTURES_DIR).flatMap((file) =>
    file === 'README.md' ? [] : file.split('.', 1),
  )
  expect(reports.filter((report) => !thisFile.includes(`'${report}: `))).toEqual([])
  const rows = [...text(new URL('README.md', FIXTURES_DIR)).matchAll(/^\| .* \| `(.*)` \| (.*) \|$/gm)]
  const missing = rows.filter(
    ([, file, name = '']) => !text(new URL(`../../${file}`, import.meta.url)).includes(name),
  )
  expect([rows.length > 15, missing.map(([row]) => row)]).toEqual([true, []])
})

test.each(['3.4', '3.6'])(
  'all-members-change-address: on %s nobody can dial anybody, so every request times out',
  (release) => {
    const script = readFileSync(new URL('all-members-change-address.lab', FIXTURES_DIR), 'utf8')
    const run = playLabScript(script.replace('release=3.6', `release=${release}`))
    expect(run.sim.leader()).toBeNull()
    // 3.4 answers `member list` from memory, but not before it has published itself.
    for (const line of ['put color blue', 'member update', 'member list'])
      expect(outputOf(run, line)).toEqual([expect.stringContaining('context deadline exceeded')])
  },
)

test('one member that changes its address keeps working, and two that do reach only the third', () => {
  const move = (name: string, port: number): string =>
    `stop ${name}\netcd --name ${name} --listen-peer-urls http://127.0.0.1:${port} --initial-advertise-peer-urls http://127.0.0.1:${port}\n`
  const put = 'wait 5s\netcdctl put a 1 --endpoints=127.0.0.1:2379\n'
  const run = playLabScript(
    `wait until healthy\ntransfer n3\nwait 1s\n${move('n1', 2480)}${put}${move('n2', 22480)}${put}crash n3\n${put}`,
  )
  expect(outputOf(run, 'put a').map((output) => output === 'OK\n')).toEqual([true, true, false])
})

test.each(['3.5', '3.6'])(
  'leader-of-two-removes-itself: on %s the other member is stuck, says why, and a restart does not help',
  (release) => {
    const script = readFileSync(new URL('leader-of-two-removes-itself.lab', FIXTURES_DIR), 'utf8')
    const run = playLabScript(script.replace('release=3.6', `release=${release}`))
    expect(outputOf(run, 'put color green')).toEqual([expect.stringContaining('Error')])
    expect(run.sim.member('n1').status).toBe('down')
    const world = buildWorldFromSim(run.sim, {
      violations: [],
      checkers: null,
      requests: new RequestTracker(),
    })
    expect(findClusterCondition(world)).toMatchObject({
      state: 'outdated-list',
      member: 'n2',
      voters: 2,
      quorum: 2,
    })
    expect(summarizeCluster(world)).toMatchObject({ status: 'no-quorum', sets: [{ up: ['n2'], quorum: 2 }] })
  },
)

/** Opens a report on the page, and returns the caption that is `back` captions before its end. */
async function readCaption(report: string, back = 0, settings = ''): Promise<string> {
  const { recording, sim } = playReport(report, settings)
  const { session } = await driveSession({ recording, at: sim.pos, play: false })
  onTestFinished(() => session.dispose())
  if (back > 0) await session.step(-back, 'caption')
  return computeCaption(session, 'en').text
}

test('txn-succeeded: the caption says that the comparison failed', async () => {
  expect(await readCaption('txn-succeeded')).toMatch(
    /: the comparison failed\. The else branch ran\. A missing key fails every value comparison\.$/,
  )
})

test('txn-succeeded: the caption blames no missing key if the key exists', async () => {
  expect(await readCaption('txn-succeeded', 0, 'set members=1\nwait until leader\netcdctl put k x')).toMatch(
    /: the comparison failed\. The else branch ran\.$/,
  )
})

test('deaf-leader: the caption says why nothing commits and no election starts', async () => {
  expect(await readCaption('deaf-leader')).toBe(
    'n1 hears nobody, so it cannot commit. Its heartbeats prevent an election, and CheckQuorum is off.',
  )
})

test('stale-snapshot: the caption says why the snapshot is discarded', async () => {
  expect(await readCaption('stale-snapshot', 2)).toBe(
    'n3 discards the snapshot at entry 17. It was sent in term 3, and n3 is already in term 4.',
  )
})

test('late-append: the older, shorter append truncates nothing', () => {
  const { sim } = playReport('late-append')
  expect(eventsOfKind(sim, 'append-ignored')).toMatchObject([{ member: 'n2' }])
  expect(eventsOfKind(sim, 'truncated')).toEqual([])
})

test.each(['3.4', '3.5', '3.6', '3.7'])(
  '%s rejects a missing folder and a folder as a snapshot, as the real tools do',
  (release) => {
    const tool = release === '3.4' ? 'etcdctl' : 'etcdutl'
    const run = playLabScript(
      [
        `set release=${release}`,
        'set members=1',
        'wait until healthy',
        'etcdctl snapshot save nope/x.db',
        `${tool} snapshot status n1.etcd`,
        "printf 'watch a\\n' | etcdctl watch -i",
      ].join('\n'),
    )
    expect(run.results.slice(-3).map(({ stderr, exit }) => [stderr, exit])).toEqual([
      ['Error: could not open nope/x.db.part (open nope/x.db.part: no such file or directory)\n', 5],
      [release < '3.6' ? 'Error: open n1.etcd: is a directory\n' : 'Error: invalid database\n', 1],
      [`Error: ${release === '3.4' ? 'Error' : 'error'} reading watch request line: EOF\n`, 3],
    ])
  },
)

test('a negative quota is reported as it is, and as 18 EB in the table', () => {
  const run = playLabScript(
    'set members=1\nwait until healthy\nstop n1\netcd --name n1 --quota-backend-bytes=-1\nwait 3s\netcdctl endpoint status\netcdctl endpoint status -w json',
  )
  expect(outputOf(run, 'endpoint status')).toEqual([
    expect.stringContaining(', 18 EB, '),
    expect.stringContaining('"dbSizeQuota":-1'),
  ])
})

test.each(['3.4.23', '3.5.2', '3.5.37', '3.6.17', '3.7.4'])(
  'learner-force-new-cluster: a learner panics on %s, and has no leader after a plain restart',
  (release) => {
    const { sim } = playReport('learner-force-new-cluster', `set release=${release}`)
    expect(traceEventsOfKind(sim, 'stopped').at(-1)).toMatchObject({
      member: 'n2',
      why: 'fatal',
      text: 'panic: removed all voters',
    })
    sim.apply({ kind: 'restart', member: 'n2' })
    runSimFor(sim, 6)
    expect([sim.member('n2').status, sim.leader()]).toEqual(['running', null])
  },
)
