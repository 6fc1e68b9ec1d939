import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it, test } from 'vitest'

import { LANGS } from '../../web/i18n/catalogue.ts'
import { pasted as en } from '../../web/i18n/en/pasted.ts'
import { pasted as zh } from '../../web/i18n/zh/pasted.ts'
import { calledOf, clusterOf, type Pasted } from './reading.ts'
import { readPasted } from './read-pasted.ts'
import { SAYING_IDS, sayingIn } from './sayings.ts'

/** What three real servers of each release answered: all up, one killed, then two. */
const PLACE = new URL('../../../tests/fixtures/pasted/', import.meta.url)
const SESSIONS = readdirSync(PLACE).map((file) => {
  const texts = JSON.parse(readFileSync(new URL(file, PLACE), 'utf8')) as Readonly<Record<string, string>>
  return [file.replace('.json', ''), texts] as const
})

function read(text: string): Pasted {
  const reading = readPasted(text)
  if (!reading.ok) throw new Error(reading.error)
  return reading.value
}

test.each(SESSIONS)('every form of what etcdctl %s prints says the same of the cluster', (release, texts) => {
  for (const [name, text] of Object.entries(texts)) {
    const reading = read(text)
    const { voters, up, leader, releases } = clusterOf(reading)
    expect([voters, up], name).toEqual([3, name.includes('noleader') ? 1 : name.includes('down') ? 2 : 3])
    if (!name.startsWith('status')) continue
    expect(releases, name).toEqual([release])
    if (!name.includes('noleader') && !name.includes('down')) expect(leader?.endpoint, name).toMatch(/020$/)
    if (name.includes('noleader')) expect(reading.sayings.map(({ id }) => id)).toContain('no-leader')
  }
})

test('status and list of members come together: names, addresses, who leads', () => {
  const [, texts = {}] = SESSIONS.at(-1) ?? []
  for (const form of ['simple', 'table', 'json', 'fields']) {
    const reading = read(`${texts['status table']}\n${texts[`members ${form}`]}`)
    expect(reading.members.map(calledOf).toSorted(), form).toEqual(['infra1', 'infra2', 'infra3'])
    expect(clusterOf(reading).leader?.name).toBe('infra3')
  }
})

test('lag, versions that differ and a full db are seen', () => {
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
])('%s is known', (line, id) => {
  expect(read(line).sayings.map((saying) => saying.id)).toEqual([id])
})

test('of two that say that they lead the one in the newer term does, and the other does not count', () => {
  const status = (place: number, leads: boolean, term: number): string =>
    `10.0.0.${place}:2379, 8e9e05c5216469${place}d, 3.5.33, 25 kB, ${leads}, false, ${term}, 9300, 9300, `
  const { leader, deposed, up } = clusterOf(
    read([status(1, true, 4), status(2, true, 5), status(3, false, 5)].join('\n')),
  )
  expect([leader?.endpoint, deposed.map(calledOf), up]).toEqual(['10.0.0.2:2379', ['10.0.0.1:2379'], 2])
})

test('the numbers of a member that is well are no complaints', () => {
  const { members, sayings } = read(`# TYPE grpc_server_handled_total counter
grpc_server_handled_total{grpc_code="DeadlineExceeded",grpc_method="Put"} 0
etcd_server_has_leader 1
etcd_server_id{server_id="d794a66729b461eb"} 1
etcd_server_is_leader 1
etcd_server_quota_backend_bytes 2.147483648e+09`)
  expect(sayings).toEqual([])
  expect(members).toMatchObject([{ id: 'd794a66729b461eb', leads: true, quota: 2_147_483_648 }])
})

test('what an election ended, and what was said yesterday, is not the present', () => {
  const line = (at: string, msg: string): string => JSON.stringify({ level: 'info', ts: at, msg })
  const lost = line('2026-01-02T03:04:05.1Z', 'raft.node: 1a lost leader 2b at term 3')
  const elected = line('2026-01-02T03:04:06.3Z', 'raft.node: 1a elected leader 3c at term 4')
  const later = line('2026-01-03T03:04:06.3Z', 'slow fdatasync')
  const known = (text: string): readonly string[] => read(text).sayings.map(({ id }) => id)
  expect(known(lost)).toEqual(['no-leader'])
  expect(known(`${elected}\n${lost}`)).toEqual(['elected'])
  expect(known(`${lost}\n${later}`)).toEqual(['disk-slow'])
})

test('a report that has such answers inside is read', () => {
  const header = { member_id: 1, raft_term: 4 }
  const EpStatus = { header, version: '3.5.33', leader: 1, raftIndex: 9, raftTerm: 4 }
  const report = { results: [{ name: 'status', epStatusList: [{ Endpoint: '10.0.0.1:2379', EpStatus }] }] }
  expect(read(JSON.stringify(report, null, 2)).members).toMatchObject([
    { endpoint: '10.0.0.1:2379', leads: true, term: 4 },
  ])
})

test('what is unknown, empty or cut is refused', () => {
  const [, texts = {}] = SESSIONS[0] ?? []
  expect(readPasted('hello')).toEqual({ ok: false, error: 'unknown' })
  expect(readPasted(' \n')).toEqual({ ok: false, error: 'unknown' })
  expect(readPasted((texts['status json'] ?? '').slice(0, 150))).toEqual({ ok: false, error: 'cut' })
})

test('each saying has its words, and none hides behind another', () => {
  const texts = { en, zh } as const
  for (const id of SAYING_IDS) for (const lang of LANGS) expect(texts[lang][`says-${id}`]).not.toBe('')
  expect(sayingIn('etcdserver: request timed out, possibly due to previous leader failure')).toBe('elections')
})

test('who says that it leads while another has applied a newer term leads no more', () => {
  const { leader, deposed, knowsLeader } = clusterOf(
    read(`10.0.0.1:2379, 8e9e05c52164691d, 3.5.33, 25 kB, true, false, 4, 90, 90,
10.0.0.2:2379, 8e9e05c52164692d, 3.5.33, 25 kB, false, false, 5, 93, 93, `),
  )
  expect([leader, deposed.map(calledOf), knowsLeader]).toEqual([null, ['10.0.0.1:2379'], false])
})

const saidIn = (text: string): readonly string[] => {
  const pasted = readPasted(text)
  return pasted.ok ? pasted.value.sayings.map(({ id }) => id) : []
}

test('hashes behind different compactions are no sign of damage', () => {
  const hashes = (...compacted: readonly number[]): string =>
    JSON.stringify(
      compacted.map((revision, i) => ({
        Endpoint: `10.0.0.${i}:2379`,
        HashKV: { hash: 1000 + i, compact_revision: revision, hash_revision: 100 },
      })),
    )
  expect([saidIn(hashes(50, 90)), saidIn(hashes(50, 50))]).toEqual([[], ['corrupt']])
})

test('the present is the end of a log, however long it is and whatever its time zones', () => {
  const lost = '2026-03-01T10:00:00.000Z etcdserver: no leader'
  const elected = (at: string): string => `${at} raft.node: 8e9e05c5 elected leader 91bc3c39 at term 9`
  const long = `${lost}\n${'.\n'.repeat(50_000)}${elected('2026-03-02T10:00:00.000Z')}`
  expect(saidIn(long)).not.toContain('no-leader')
  expect(saidIn(`${elected('2026-03-01T17:00:00.000123+0800')}\n${lost}`)).toContain('no-leader')
})

describe('says no more than the text does', () => {
  function understood(...lines: readonly string[]): {
    up: number
    voters: number
    deposed: number
    said: readonly string[]
  } {
    const pasted = readPasted(lines.join('\n'))
    if (!pasted.ok) throw new Error(pasted.error)
    const { up, voters, deposed } = clusterOf(pasted.value)
    return { up, voters, deposed: deposed.length, said: pasted.value.sayings.map(({ id }) => id) }
  }
  const ill = (why: string): readonly string[] =>
    ['a', 'b'].map((host) => `${host}:2379 is unhealthy: failed to commit proposal: ${why}`)

  it('who tells of an alarm, or asks for a name, has answered', () => {
    expect(understood(...ill('Active Alarm(s): NOSPACE '))).toMatchObject({ up: 2, said: ['no-space'] })
    expect(understood(...ill('Active Alarm(s): CORRUPT '))).toMatchObject({ up: 2, said: ['corrupt'] })
    expect(understood(...ill('etcdserver: user name is empty'))).toMatchObject({ up: 2, said: ['no-name'] })
    expect(understood(...ill('etcdserver: rpc not supported for learner'))).toMatchObject({ voters: 0 })
    expect(understood(...ill('context deadline exceeded'))).toMatchObject({ up: 0, said: [] })
  })

  it('leaders of two clusters have not deposed each other', () => {
    const status = (n: number): string =>
      `{"Endpoint":"h${n}:2379","Status":{"header":{"cluster_id":${n},"member_id":${n}},"leader":${n},"raftTerm":${n}}}`
    expect(understood(`[${status(1)},${status(2)}]`)).toMatchObject({ deposed: 0, said: ['other-cluster'] })
  })

  it.each([
    ['Jan 01 10:00:00 h etcd[1]: *', 'Jan 01 10:00:02 h etcd[1]: *'],
    ['{"ts":1767261600.1,"msg":"*"}', '{"ts":1767261602.1,"msg":"*"}'],
    ['*', '*'],
  ])('an election ends the time without a leader in lines like %s', (first, second) => {
    const [lost, elected] = ['82 lost leader 91 at term 2', '82 elected leader 91 at term 3']
    expect(understood(first.replace('*', lost), second.replace('*', elected)).said).toEqual(['elected'])
    expect(understood(first.replace('*', elected), second.replace('*', lost)).said).toContain('no-leader')
  })

  it('reads numbers as Prometheus prints them, and takes none that stands at 0 for a complaint', () => {
    const found = understood(
      'etcd_server_has_leader{instance="a:2379"} 1 1767261600000',
      'etcd_server_has_leader{instance="b:2379"} 1 1767261600000',
      'grpc_server_handled_total{grpc_code="DeadlineExceeded"} 0 1767261600000',
    )
    expect(found).toMatchObject({ up: 2, said: [] })
  })
})
