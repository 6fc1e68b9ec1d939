import { expect, test } from 'vitest'

import { validatePeerUrls } from './peer-urls.ts'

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
  expect(validatePeerUrls([url])).toBe(error)
})
