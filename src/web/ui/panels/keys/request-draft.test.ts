import { expect, test } from 'vitest'

import { EMPTY_REQUEST_DRAFT, draftToRequest, type RequestDraft } from './request-draft.ts'

function of(draft: Partial<RequestDraft>, read = 0) {
  return draftToRequest({ ...EMPTY_REQUEST_DRAFT, ...draft }, read)
}

test('a put requires a key and accepts an optional lease', () => {
  expect(of({ value: '1' })).toBeNull()
  expect(of({ key: 'a', value: '' })).toEqual({ verb: 'put', key: 'a', value: '' })
  expect(of({ key: 'a', lease: 'A9D1' })).toMatchObject({ lease: 'a9d1' })
  expect(of({ key: 'a', lease: 'mine' })).toBeNull()
})

test('a compaction defaults to the revision at the read line', () => {
  expect(of({ verb: 'compaction' })).toBeNull()
  expect(of({ verb: 'compaction' }, 8)).toEqual({ verb: 'compaction', revision: 8, physical: false })
  expect(of({ verb: 'compaction', number: '5' }, 8)).toMatchObject({ revision: 5 })
  expect(of({ verb: 'compaction', number: 'five' }, 8)).toBeNull()
})

test('a watch starts at the next revision unless one is given', () => {
  expect(of({ verb: 'watch', key: 'a', prefix: true })).toMatchObject({
    revision: 0,
    span: { kind: 'prefix' },
  })
  expect(of({ verb: 'watch', key: 'a', number: '3' })).toMatchObject({ revision: 3 })
})

test('a txn has a comparison and can have several operations per branch', () => {
  const draft: Partial<RequestDraft> = {
    verb: 'txn',
    compare: { target: 'VERSION', key: 'a', result: 'GREATER', value: ' 2 ' },
    then: { verb: 'put', keys: 'a=1  b=x=y' },
    else: { verb: 'del', keys: 'c' },
  }
  expect(of(draft)).toEqual({
    verb: 'txn',
    compare: [{ target: 'VERSION', key: 'a', result: 'GREATER', value: '2' }],
    success: [
      { verb: 'put', key: 'a', value: '1' },
      { verb: 'put', key: 'b', value: 'x=y' },
    ],
    failure: [{ verb: 'del', key: 'c' }],
  })
  expect(of({ ...draft, then: { verb: 'put', keys: 'a' } })).toBeNull()
  expect(of({ ...draft, compare: { target: 'VERSION', key: 'a', result: 'EQUAL', value: 'two' } })).toBeNull()
})

test.each<[Partial<RequestDraft>, unknown]>([
  [{ verb: 'del' }, null],
  [
    { verb: 'del', key: 'a' },
    { verb: 'del', key: 'a' },
  ],
  [
    { verb: 'del', key: 'a', prefix: true },
    { verb: 'del', key: 'a', span: { kind: 'prefix' } },
  ],
  [{ verb: 'lease-grant' }, { verb: 'lease-grant', ttl: 60, id: '0' }],
  [
    { verb: 'lease-grant', number: '5' },
    { verb: 'lease-grant', ttl: 5, id: '0' },
  ],
  [
    { verb: 'lease-revoke', lease: ' A9 ' },
    { verb: 'lease-revoke', id: 'a9' },
  ],
  [{ verb: 'lease-revoke' }, null],
  [{ verb: 'defragment' }, { verb: 'defragment' }],
])('the draft %j becomes the request %j', (draft, request) => {
  expect(of(draft)).toEqual(request)
})
