import { expect, test } from 'vitest'

import { formatSnippet } from './snippet.ts'

test('quotes in a value are escaped for each format', () => {
  const snippet = { site: '/e/', attributes: Object.entries({ title: 'Who "leads"?' }) }
  expect(formatSnippet('html', snippet)).toContain('title="Who &quot;leads&quot;?"')
  expect(formatSnippet('mdx', snippet)).toContain('title="Who &quot;leads&quot;?"')
  expect(formatSnippet('hugo', snippet)).toBe('{{< etcdscope title="Who \\"leads\\"?" />}}')
})
