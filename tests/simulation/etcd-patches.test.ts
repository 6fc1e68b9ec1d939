import { describe, expect, it } from 'vitest'

import { encodeUtf8 } from '../../src/base/bytes.ts'
import type { ClientRequest, TxnOp } from '../../src/model/input/client-request.ts'
import { type BugName, getReleaseBehavior, type EtcdRelease } from '../../src/model/releases/releases.ts'
import { BoltDb } from '../../src/etcd/backend/bolt-db.ts'
import { openBolt } from '../../src/etcd/backend/bolt-reader.ts'
import { DB_PATH } from '../../src/etcd/server/storage/backend.ts'
import { playLabScript, type LabScriptTestResult, advanceSimBy, eventsOfKind } from '../support/play.ts'
import { startFromFiles } from '../support/real-files.ts'
import { createDataDirFile } from '../../src/etcd/datadir/data-file.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'

function played(release: EtcdRelease, script: string): LabScriptTestResult {
  const settings = script.startsWith('set ') ? script : `wait until leader\n${script}`
  return playLabScript(`set release=${release}\nset members=1\n${settings}`)
}

const N1 = '--endpoints=127.0.0.1:2379'
const N2 = '--endpoints=127.0.0.1:22379'
const LEARNER = `etcdctl member add n2 --learner --peer-urls=http://127.0.0.1:22380
start n2
wait 1s`
/** Sets up user `w`, who may write `secret` and read `a`. */
const USERS = `etcdctl put secret 1
etcdctl lease grant 600
etcdctl put held 1 --lease=$lease
etcdctl user add root:r
etcdctl user grant-role root root
etcdctl user add w:w
etcdctl role add w
etcdctl role grant-permission w write secret
etcdctl role grant-permission w read a
etcdctl user grant-role w w
etcdctl auth enable`
const FULL = 'stop n1\nstart n1 --quota-backend-bytes 1000\nwait until leader'
const txn = (ops: string, flags = ''): string => `printf "\\n${ops}\\n\\n\\n" | etcdctl txn ${flags}`

type Case = readonly [
  bug: BugName,
  having: EtcdRelease,
  fixedIn: EtcdRelease,
  script: string,
  before: RegExp,
  after: RegExp,
]

/** For each bug, the expected output of the script's last line before and after the fix. */
const CASES: readonly Case[] = [
  [
    'watches-negative-revision',
    '3.6.5',
    '3.6.6',
    'etcdctl watch a --rev=-1',
    /not ended/,
    /canceled \(.*compacted\)/,
  ],
  [
    'cuts-single-quotes',
    '3.6.8',
    '3.6.9',
    `${txn("put b 'hello world'")}\netcdctl get b`,
    /^b\nh\n$/,
    /^b\nhello world\n$/,
  ],
  [
    'panics-at-lease',
    '3.7.4',
    '3.6.17',
    `printf 'lease("a") = "0"\\n\\n\\n\\n' | etcdctl txn`,
    /^panic: bad value/,
    /^SUCCESS/,
  ],
  [
    'panics-after-failed-defrag',
    '3.5.16',
    '3.5.17',
    'disk-full n1\netcdctl defrag\netcdctl endpoint status',
    /Failed/,
    /true/,
  ],
  ['quota-stops-any-txn', '3.5.6', '3.5.7', `${FULL}\n${txn('get a')}`, /space exceeded/, /^SUCCESS/],
  [
    'txn-put-skips-auth',
    '3.6.10',
    '3.6.11',
    `${USERS}\n${txn('put secret 2 --prev-kv', '--user=w:w')}`,
    /secret\n1/,
    /denied/,
  ],
  ['missing-auth-checks', '3.5.27', '3.5.28', `${USERS}\netcdctl compact 2`, /^compacted/, /name is empty/],
  ['list-requires-root', '3.6.9', '3.6.10', `${USERS}\netcdctl --user=w:w member list`, /denied/, /started/],
  [
    'status-requires-root',
    '3.6.11',
    '3.6.12',
    `${USERS}\netcdctl --user=w:w endpoint status`,
    /denied/,
    /true/,
  ],
  [
    'member-list-drops-credentials',
    '3.6.9',
    '3.6.10',
    `${USERS}\netcdctl --user=root:r endpoint status --cluster`,
    /name is empty/,
    /true/,
  ],
  [
    'leaks-lease-keys',
    '3.5.8',
    '3.5.9',
    `${USERS}\netcdctl --user=w:w lease timetolive $lease --keys`,
    /held/,
    /denied/,
  ],
  [
    'grants-empty-ranges',
    '3.5.7',
    '3.5.8',
    'etcdctl role add r\netcdctl role grant-permission r read z b',
    /updated/,
    /invalid/,
  ],
  [
    'learner-keeps-db',
    '3.4.27',
    '3.4.28',
    `${LEARNER}\netcdctl snapshot save a.db ${N2}`,
    /not ended/,
    /saved/,
  ],
  [
    'panics-at-promotion',
    '3.5.19',
    '3.5.20',
    `${LEARNER}\netcdctl member promote $n2 -w json ${N1}`,
    /^panic/,
    /"members"/,
  ],
  [
    'update-forgets-learner',
    '3.6.11',
    '3.6.12',
    `${LEARNER}\netcdctl member update $n2 --peer-urls=http://127.0.0.1:22380 ${N1}\nwait 1s\netcdctl member promote $n2 ${N1}`,
    /can only promote a learner member\n/,
    /promoted/,
  ],
  [
    'promote-drops-credentials',
    '3.6.5',
    '3.6.6',
    `set members=2\ncampaign n1\nwait 6s\n${USERS}
etcdctl --user=root:r member add n3 --learner --peer-urls=http://127.0.0.1:32380
start n3\nwait 2s\netcdctl --user=root:r member promote $n3 ${N2}`,
    /deadline exceeded/,
    /promoted/,
  ],
  [
    'force-new-cluster-keeps-learners',
    '3.6.5',
    '3.6.6',
    `set snapshotCount=1\nwait until leader\n${LEARNER}\netcdctl put a 1 ${N1}\nstop n2\nstop n1
start n1 --force-new-cluster\nwait 3s\netcdctl member list`,
    /n2/,
    /^\w+, started, n1, [^\n]*\n$/,
  ],
]

it.each(CASES)('%s: present in etcd %s, fixed in %s', (bug, affected, fixed, script, before, after) => {
  expect([affected, fixed].map((release) => getReleaseBehavior(release).has(bug))).toEqual([true, false])
  expect(played(affected, script).out.at(-1)).toMatch(before)
  expect(played(fixed, script).out.at(-1)).toMatch(after)
})

describe('requests that etcdctl cannot send', () => {
  const put: TxnOp = { verb: 'put', key: 'other', value: 'x' }
  const inner = (...success: readonly TxnOp[]): TxnOp & ClientRequest => ({
    verb: 'txn',
    compare: [],
    success,
    failure: [],
  })

  /** Sends a request, as user `w` if auth is enabled, and returns the outcome as JSON. */
  function outcomeOf(release: EtcdRelease, script: string, request: ClientRequest): string {
    const { sim } = played(release, script)
    const token = [...(sim.member('n1').server?.api.tokens ?? [])].find(
      ([, { username }]) => username === 'w',
    )?.[0]
    sim.apply({ kind: 'client', client: 'c2', to: ['n1'], request, ...(token !== undefined && { token }) })
    advanceSimBy(sim, 500_000)
    return JSON.stringify(sim.clients.find(({ name }) => name === 'c2')?.requests)
  }
  const known = `${USERS}\netcdctl --user=w:w get a`

  it('a put in a nested transaction counts toward the quota since 3.7.1', () => {
    expect(outcomeOf('3.7.0', FULL, inner(inner(put)))).not.toMatch(/space exceeded/)
    expect(outcomeOf('3.7.1', FULL, inner(inner(put)))).toMatch(/space exceeded/)
  })

  it('a nested transaction needs permission since 3.6.9', () => {
    expect(outcomeOf('3.6.8', known, inner(inner(put)))).toMatch(/succeeded/)
    expect(outcomeOf('3.6.9', known, inner(inner(put)))).toMatch(/permission denied/)
  })

  it('a from-key watch needs permission for the whole range since 3.7.1', () => {
    const watch = {
      verb: 'watch',
      key: 'a',
      span: { kind: 'from-key' },
      revision: 0,
      prevKv: false,
      filters: [],
      progressNotify: false,
    } as const
    expect(outcomeOf('3.7.0', known, watch)).not.toMatch(/permission denied/)
    expect(outcomeOf('3.7.1', known, watch)).toMatch(/permission denied/)
  })
})

it('an unsynced watch gets no progress notification since 3.5.8', () => {
  const watchOutput = (release: EtcdRelease): string | undefined =>
    played(
      release,
      `set jitterMs=0\nwait until leader\netcdctl put a 1\nprintf 'watch a --rev=1\\nprogress\\n' | etcdctl watch -i`,
    ).out.at(-1)
  expect(watchOutput('3.5.7')).toMatch(/^progress notify: 2/)
  expect(watchOutput('3.5.8')).not.toMatch(/progress notify/)
})

it('promoting an unknown member appends no entry since 3.5.7', () => {
  const rejectedAtIndex = (release: EtcdRelease): number | undefined =>
    eventsOfKind(played(release, 'etcdctl member promote 1234').sim, 'member-change-rejected')[0]?.index
  expect(rejectedAtIndex('3.5.6')).toBeGreaterThan(0)
  expect(rejectedAtIndex('3.5.7')).toBe(0)
})

it('a crash right after defragmentation applies a write twice, up to 3.5.5', () => {
  const script = `set members=3\nset latencyMs=1\nset jitterMs=0\ncampaign n1\nwait 1s\netcdctl put a 1\nwait 20ms
etcdctl defrag ${N2}\ncrash n2\nrestart n2\nwait 2s\netcdctl get a -w fields ${N2}`
  const [before, after] = [played('3.5.5', script), played('3.5.6', script)]
  expect(before.out.at(-1)).toContain('"Version" : 2')
  expect(before.rules).toContain('state-machine-safety')
  expect(after.out.at(-1)).toContain('"Version" : 1')
  expect(after.rules).toEqual([])
})

describe('a promotion that 3.5.19 did not persist to the db', () => {
  /** Promotes n2 on the release `first`, and starts the release `then` from the members' files. */
  function isLearnerOn(first: EtcdRelease, then: EtcdRelease, settings = ''): boolean | undefined {
    const { sim } = played(
      first,
      `${settings}wait until leader\n${LEARNER}\netcdctl member promote $n2 ${N1}\netcdctl put a 1\netcdctl put a 2
wait 1s\nstop n2\nstop n1`,
    )
    const files = sim.members.flatMap((member) =>
      dataDirFiles(member).map(({ path, bytes }) => createDataDirFile(`${member.name}/${path}`, bytes)),
    )
    return startFromFiles(files, then).member('n1').server?.membership.member(sim.member('n2').id)?.isLearner
  }

  it('is lost by 3.7', () => {
    expect([isLearnerOn('3.5.19', '3.7.4'), isLearnerOn('3.5.20', '3.7.4')]).toEqual([true, false])
  })

  it('is recovered by 3.6 from the log or the snapshot', () => {
    expect(isLearnerOn('3.5.19', '3.6.17')).toBe(false)
    expect(isLearnerOn('3.5.19', '3.6.17', 'set snapshotCount=1\n')).toBe(false)
  })
})

it('a member that exists only in the db is removed since 3.5.26', () => {
  const rows = (release: EtcdRelease): number => {
    const { sim } = played(release, 'wait 1s\nstop n1')
    const dbOf = (): BoltDb => {
      const bytes = sim.member('n1').disk.read(DB_PATH)
      const file = openBolt(bytes)
      if (!file.ok) throw new Error(file.error)
      return BoltDb.open(bytes, file.value)
    }
    const change = dbOf().begin()
    change.put('members', 'abc', encodeUtf8('{"id":2748,"peerURLs":["http://gone:2380"]}'))
    sim.member('n1').disk.replace(DB_PATH, change.commit())
    sim.apply({ kind: 'restart', member: 'n1' })
    advanceSimBy(sim, 3_000_000)
    return dbOf().keys('members').length
  }
  expect([rows('3.5.25'), rows('3.5.26')]).toEqual([2, 1])
})

it('a learner that is listed as a voter after an update lets the last real voter be removed', () => {
  const broken = (release: string): readonly string[] =>
    playLabScript(`set release=${release}
set members=1
wait 7s
etcdctl member add n2 --learner --peer-urls=http://127.0.0.1:22380
start n2
wait 7s
etcdctl member update $n2 --peer-urls=http://127.0.0.1:22380 ${N1}
wait 1s
etcdctl member remove $n1 ${N1}
wait 1s`).violations
  expect(broken('3.6.11')).toContain('n1 exits with a fatal error. It logs “panic: removed all voters”.')
  expect(broken('3.6.12')).toEqual([])
})
