import { expect, test } from 'vitest'

import { goQuote } from '../../base/go-format.ts'
import { isUsableMemberUrl, validateMemberUrls } from './member-url.ts'

// The expected errors are those of `member add n4 --peer-urls=…` in etcdctl 3.4.23.
test.each([
  ['http://10.0.0.4:2380', null],
  ['10.0.0.4:2380', 'parse "10.0.0.4:2380": first path segment in URL cannot contain colon'],
  [':2380', 'parse ":2380": missing protocol scheme'],
  ['n4', 'URL scheme must be http, https, unix, or unixs: n4'],
  ['n4:2380', 'URL scheme must be http, https, unix, or unixs: n4:2380'],
  ['/x', 'URL scheme must be http, https, unix, or unixs: /x'],
  ['ftp://a:1', 'URL scheme must be http, https, unix, or unixs: ftp://a:1'],
  ['http://a', 'URL address does not have the form "host:port": http://a'],
  ['http://a:x', 'parse "http://a:x": invalid port ":x" after host'],
])('validates the peer URL %s as etcdctl does', (url, error) => {
  expect(validateMemberUrls([url])).toBe(error)
})

// These errors are those of Go's `url.Parse`.
test.each([
  ['http://a$(echo${IFS}hello):1', 'invalid character "{" in host name'],
  ['http://a b:1', 'invalid character " " in host name'],
  ['http://a`id`:1', 'invalid character "`" in host name'],
  ['http://a\u001b[2J:1', 'net/url: invalid control character in URL'],
  ['http://a b@c:1', 'net/url: invalid userinfo'],
])('rejects %j, as etcd does', (url, error) => {
  expect(validateMemberUrls([url])).toBe(`parse ${goQuote(url)}: ${error}`)
})

test('an initial member needs a URL that etcd can listen on or resolve', () => {
  const usable = ['http://127.0.0.1:2379', 'https://cp-1.example.com:2380', 'http://[::1]:2380']
  const unusable = ['http://a$(id):1', 'http://a;id:1', 'http://a,b:1', 'http://a:65536', 'http://a:1\n']
  expect([...usable, ...unusable].filter(isUsableMemberUrl)).toEqual(usable)
})
