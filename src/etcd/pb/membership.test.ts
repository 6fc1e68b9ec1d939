import { expect, test } from 'vitest'
import { readExpectedDataDir } from '../../../tests/support/datadir.ts'
import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { idToHex, id64, parseId64 } from '../../base/id64.ts'
import {
  computeAddedMemberId,
  computeClusterId,
  decodeMember,
  encodeMember,
  computeInitialMemberId,
} from './membership.ts'

const member = { id: id64(9560622008986472282n), name: 's1', clientURLs: [], isLearner: false }

test.each(['a-single', 'c-snapshots', 'c2-two-segments'])(
  'derives the IDs of the real cluster %s from its peer URLs and the default token',
  (name) => {
    const [member] = Object.values(readExpectedDataDir(name).dirs)
    const { peerURLs } = member!.entries.conf_changes[0]!.context!
    const id = computeInitialMemberId(peerURLs, 'etcd-cluster')
    expect(idToHex(id)).toBe(member!.member_id)
    expect(idToHex(computeClusterId([id]))).toBe(member!.cluster_id)
  },
)

test("derives the IDs of the three members in etcd's documentation from their URLs and token", () => {
  const ids = [2380, 22380, 32380].map((port) =>
    computeInitialMemberId([`http://127.0.0.1:${port}`], 'etcd-cluster-1'),
  )
  expect(ids.map(idToHex)).toEqual(['bf9071f4639c75cc', '91bc3c398fb3c146', 'fd422379fda50e48'])
  expect(idToHex(computeClusterId(ids))).toBe('59a05384c9b79ee')
})

test('the cluster ID does not depend on the order of members', () => {
  const [member] = Object.values(readExpectedDataDir('b-three').dirs)
  const ids = member!.entries.conf_changes.map(({ node }) => parseId64(node)!)
  expect(idToHex(computeClusterId(ids))).toBe(member!.cluster_id)
  expect(computeClusterId(ids.toReversed())).toBe(computeClusterId(ids))
})

test('a member ID depends on the token or timestamp, but not on the order of peer URLs', () => {
  expect(computeInitialMemberId(['http://b:1', 'http://a:1'], 't')).toBe(
    computeInitialMemberId(['http://a:1', 'http://b:1'], 't'),
  )
  expect(computeInitialMemberId(['http://a:1'], 't')).not.toBe(computeInitialMemberId(['http://a:1'], 'u'))
  expect(computeAddedMemberId(['http://a:1'], 17)).toBe(computeInitialMemberId(['http://a:1'], '17'))
})

test('encodes a member as etcd does in a conf change', () => {
  expect(decodeUtf8(encodeMember({ ...member, peerURLs: ['http://127.0.0.1:23800'] }))).toBe(
    '{"id":9560622008986472282,"peerURLs":["http://127.0.0.1:23800"],"name":"s1"}',
  )
})

test("escapes the same characters as Go's JSON encoder", () => {
  const text = decodeUtf8(encodeMember({ ...member, name: 'a&b<c>', peerURLs: ['http://h:1/?x=1&y=2'] }))
  expect(text).toContain('"name":"a\\u0026b\\u003cc\\u003e"')
  expect(decodeMember(encodeUtf8(text))).toMatchObject({ ok: true, value: { name: 'a&b<c>' } })
})

test("an ID above 2^53 round-trips through a member's JSON", () => {
  const learner = {
    ...member,
    name: '',
    peerURLs: ['http://h:1'],
    clientURLs: ['http://h:2'],
    isLearner: true,
  }
  expect(decodeMember(encodeMember(learner))).toEqual({ ok: true, value: learner })
})

test('decodes a promotion, which has no URLs', () => {
  const promoted = decodeMember(encodeUtf8('{"id":13589255602016254293,"peerURLs":null,"isPromote":true}'))
  expect(promoted).toMatchObject({ ok: true, value: { id: id64(13589255602016254293n), peerURLs: [] } })
})

test('rejects JSON that is not a member', () => {
  expect(decodeMember(encodeUtf8('{"id":12')).ok).toBe(false)
  expect(decodeMember(encodeUtf8('[]')).ok).toBe(false)
})
