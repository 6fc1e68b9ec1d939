import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it, test } from 'vitest'

import { LANGS } from '../../base/lang.ts'
import { diagnosedMemberName, summarizeDiagnosedCluster, type PastedTextDiagnosis } from './diagnosis.ts'
import { diagnosePastedText } from './diagnose-text.ts'
import { KNOWN_ERROR_IDS, matchKnownError } from './known-errors.ts'
import { getLanguagePack } from '../../web/i18n/translator.ts'

/** etcdctl output captured from three real servers of each release: all up, one killed, and two killed. */
const FIXTURES_DIR = new URL('../../../tests/fixtures/pasted/', import.meta.url)
const SESSIONS = readdirSync(FIXTURES_DIR).map((file) => {
  const texts = JSON.parse(readFileSync(new URL(file, FIXTURES_DIR), 'utf8')) as Readonly<
    Record<string, string>
  >
  return [file.replace('.json', ''), texts] as const
})

function read(text: string): PastedTextDiagnosis {
  const diagnosis = diagnosePastedText(text)
  if (!diagnosis.ok) throw new Error(diagnosis.error)
  return diagnosis.value
}

test.each(SESSIONS)('every output format of etcdctl %s describes the same cluster', (release, texts) => {
  for (const [name, text] of Object.entries(texts)) {
    const diagnosis = read(text)
    const { voters, up, leader, releases } = summarizeDiagnosedCluster(diagnosis)
    expect([voters, up], name).toEqual([3, name.includes('noleader') ? 1 : name.includes('down') ? 2 : 3])
    if (!name.startsWith('status')) continue
    expect(releases, name).toEqual([release])
    if (!name.includes('noleader') && !name.includes('down')) expect(leader?.endpoint, name).toMatch(/020$/)
    if (name.includes('noleader')) expect(diagnosis.knownErrors.map(({ id }) => id)).toContain('no-leader')
  }
})

test('merges endpoint status and member list into names, addresses and the leader', () => {
  const [, texts = {}] = SESSIONS.at(-1) ?? []
  for (const form of ['simple', 'table', 'json', 'fields']) {
    const diagnosis = read(`${texts['status table']}\n${texts[`members ${form}`]}`)
    expect(diagnosis.members.map(diagnosedMemberName).toSorted(), form).toEqual([
      'infra1',
      'infra2',
      'infra3',
    ])
    expect(summarizeDiagnosedCluster(diagnosis).leader?.name).toBe('infra3')
  }
})

test('reads the Raft index, version and quota from 3.5 and 3.6 status lines', () => {
  const { members } =
    read(`10.0.0.1:2379, 8e9e05c52164694d, 3.5.33, 2.1 GB, true, false, 4, 9300, 9300, memberID:1 alarm:NOSPACE
10.0.0.2:2379, 91bc3c398fb3c146, 3.6.14, 3.6.0, 25 kB, 20 kB, 20%, 2.1 GB, false, false, 4, 7100, 7100, , , false`)
  expect(members.map(({ index, version, quota }) => [index, version, quota])).toEqual([
    [9300, '3.5.33', null],
    [7100, '3.6.14', 2.1e9],
  ])
})

test.each([
  ['etcdserver: mvcc: database space exceeded', 'no-space'],
  ['etcdHighNumberOfLeaderChanges', 'elections'],
  ['panic: tocommit(23) is out of range [lastIndex(12)]. Was the raft log corrupted?', 'out-of-range'],
  [
    '2026-01-02 03:04:05.678 W | etcdserver: read-only range request "key" took too long (312ms) to execute',
    'apply-slow',
  ],
  ['raft2026/01/02 03:04:05 INFO: 8e9e05c52164694d became candidate at term 3', 'elections'],
  ['{"level":"warn","msg":"slow fdatasync","took":"1.5s"}', 'disk-slow'],
  ['Error: context deadline exceeded', 'timed-out'],
])('recognizes %s', (line, id) => {
  expect(read(line).knownErrors.map((knownError) => knownError.id)).toEqual([id])
})

test('when two members report being leader, the higher term wins and the other is not counted as up', () => {
  const status = (index: number, leads: boolean, term: number): string =>
    `10.0.0.${index}:2379, 8e9e05c5216469${index}d, 3.5.33, 25 kB, ${leads}, false, ${term}, 9300, 9300, `
  const { leader, deposed, up } = summarizeDiagnosedCluster(
    read([status(1, true, 4), status(2, true, 5), status(3, false, 5)].join('\n')),
  )
  expect([leader?.endpoint, deposed.map(diagnosedMemberName), up]).toEqual([
    '10.0.0.2:2379',
    ['10.0.0.1:2379'],
    2,
  ])
})

test('metrics from a healthy member match no known error', () => {
  const { members, knownErrors } = read(`# TYPE grpc_server_handled_total counter
grpc_server_handled_total{grpc_code="DeadlineExceeded",grpc_method="Put"} 0
etcd_server_has_leader 1
etcd_server_id{server_id="d794a66729b461eb"} 1
etcd_server_is_leader 1
etcd_server_quota_backend_bytes 2.147483648e+09`)
  expect(knownErrors).toEqual([])
  expect(members).toMatchObject([{ id: 'd794a66729b461eb', leads: true, quota: 2_147_483_648 }])
})

test('explains a single log line, but of a longer log only the errors that need repair', () => {
  const line = (msg: string): string => JSON.stringify({ level: 'info', ts: '2026-01-02T03:04:05.1Z', msg })
  const lost = line('raft.node: 1a lost leader 2b at term 3')
  const elected = line('raft.node: 1a elected leader 3c at term 4')
  expect(knownErrorIdsIn(lost)).toEqual(['no-leader'])
  expect(knownErrorIdsIn(`${lost}\n${elected}`)).toEqual([])
  expect(knownErrorIdsIn(`${line('database space exceeded')}\n${lost}\n${elected}`)).toEqual(['no-space'])
})

test("finds status responses nested in another tool's report", () => {
  const header = { member_id: 1, raft_term: 4 }
  const EpStatus = { header, version: '3.5.33', leader: 1, raftIndex: 9, raftTerm: 4 }
  const report = { results: [{ name: 'status', epStatusList: [{ Endpoint: '10.0.0.1:2379', EpStatus }] }] }
  expect(read(JSON.stringify(report, null, 2)).members).toMatchObject([
    { endpoint: '10.0.0.1:2379', leads: true, term: 4 },
  ])
})

test('rejects unrecognized, empty and truncated input', () => {
  const [, texts = {}] = SESSIONS[0] ?? []
  expect(diagnosePastedText('hello')).toEqual({ ok: false, error: 'unknown' })
  expect(diagnosePastedText(' \n')).toEqual({ ok: false, error: 'unknown' })
  expect(diagnosePastedText((texts['status json'] ?? '').slice(0, 150))).toEqual({ ok: false, error: 'cut' })
})

test('every known error has text in each language, and a specific pattern wins over a general one', () => {
  for (const id of KNOWN_ERROR_IDS)
    for (const lang of LANGS) expect(getLanguagePack(lang).catalogs.diagnosis[`says-${id}`]).not.toBe('')
  expect(matchKnownError('etcdserver: request timed out, possibly due to previous leader failure')).toBe(
    'elections',
  )
})

test('a self-reported leader is stale if another member has applied a higher term', () => {
  const { leader, deposed, knowsLeader } = summarizeDiagnosedCluster(
    read(`10.0.0.1:2379, 8e9e05c52164691d, 3.5.33, 25 kB, true, false, 4, 90, 90,
10.0.0.2:2379, 8e9e05c52164692d, 3.5.33, 25 kB, false, false, 5, 93, 93, `),
  )
  expect([leader, deposed.map(diagnosedMemberName), knowsLeader]).toEqual([null, ['10.0.0.1:2379'], false])
})

const knownErrorIdsIn = (text: string): readonly string[] => {
  const pasted = diagnosePastedText(text)
  return pasted.ok ? pasted.value.knownErrors.map(({ id }) => id) : []
}

test('hashes taken at different compact revisions do not indicate corruption', () => {
  const hashes = (...compacted: readonly number[]): string =>
    JSON.stringify(
      compacted.map((revision, i) => ({
        Endpoint: `10.0.0.${i}:2379`,
        HashKV: { hash: 1000 + i, compact_revision: revision, hash_revision: 100 },
      })),
    )
  expect([knownErrorIdsIn(hashes(50, 90)), knownErrorIdsIn(hashes(50, 50))]).toEqual([[], ['corrupt']])
})

describe('does not infer more than the input shows', () => {
  function summarize(...lines: readonly string[]): {
    up: number
    voters: number
    deposed: number
    errorIds: readonly string[]
  } {
    const pasted = diagnosePastedText(lines.join('\n'))
    if (!pasted.ok) throw new Error(pasted.error)
    const { up, voters, deposed } = summarizeDiagnosedCluster(pasted.value)
    return { up, voters, deposed: deposed.length, errorIds: pasted.value.knownErrors.map(({ id }) => id) }
  }
  const unhealthyLines = (why: string): readonly string[] =>
    ['a', 'b'].map((host) => `${host}:2379 is unhealthy: failed to commit proposal: ${why}`)

  it('a member that reports an alarm or an authentication error counts as responding', () => {
    expect(summarize(...unhealthyLines('Active Alarm(s): NOSPACE '))).toMatchObject({
      up: 2,
      errorIds: ['no-space'],
    })
    expect(summarize(...unhealthyLines('Active Alarm(s): CORRUPT '))).toMatchObject({
      up: 2,
      errorIds: ['corrupt'],
    })
    expect(summarize(...unhealthyLines('etcdserver: user name is empty'))).toMatchObject({
      up: 2,
      errorIds: ['no-name'],
    })
    expect(summarize(...unhealthyLines('etcdserver: rpc not supported for learner'))).toMatchObject({
      voters: 0,
    })
    expect(summarize(...unhealthyLines('context deadline exceeded'))).toMatchObject({ up: 0, errorIds: [] })
  })

  it('leaders of different clusters do not make each other stale', () => {
    const status = (n: number): string =>
      `{"Endpoint":"h${n}:2379","Status":{"header":{"cluster_id":${n},"member_id":${n}},"leader":${n},"raftTerm":${n}}}`
    expect(summarize(`[${status(1)},${status(2)}]`)).toMatchObject({
      deposed: 0,
      errorIds: ['other-cluster'],
    })
  })

  it('reads samples in Prometheus format and does not treat a zero counter as an error', () => {
    const found = summarize(
      'etcd_server_has_leader{instance="a:2379"} 1 1767261600000',
      'etcd_server_has_leader{instance="b:2379"} 1 1767261600000',
      'grpc_server_handled_total{grpc_code="DeadlineExceeded"} 0 1767261600000',
    )
    expect(found).toMatchObject({ up: 2, errorIds: [] })
  })
})
