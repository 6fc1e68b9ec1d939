import { expect, test } from 'vitest'

import { DocsPageSession } from '../worker/page-session.ts'

test.each([
  ['3.5.37', 'ETCDCTL_ENDPOINTS', 85],
  ['3.5.37', 'ETCDCTL_UNKNOWN', 93],
  ['3.6.17', 'ETCDCTL_ENDPOINTS', 86],
  ['3.7.4', 'ETCDCTL_UNKNOWN', 94],
] as const)('etcdctl %s logs %s from line %i of its source', (release, variable, line) => {
  const text = `${variable}=localhost:2379 etcdctl --endpoints=localhost:2379 get foo`
  const responses = new DocsPageSession([{ text, runnable: true, before: null }], release).act({
    action: 'run',
    block: 0,
  })
  expect(JSON.stringify(responses)).toContain(`flags/flag.go:${line}`)
})
