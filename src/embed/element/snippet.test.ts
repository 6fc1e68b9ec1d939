import { expect, test } from 'vitest'

import { formatSnippet, SNIPPET_FORMAT_IDS } from './snippet.ts'

test('quotes in a value are escaped for each format', () => {
  const snippet = { site: '/e/', attributes: Object.entries({ title: 'Who "leads"?' }) }
  expect(formatSnippet('html', snippet)).toContain('title="Who &quot;leads&quot;?"')
  expect(formatSnippet('mdx', snippet)).toContain('title="Who &quot;leads&quot;?"')
  expect(formatSnippet('hugo', snippet)).toBe('{{< etcdscope title="Who \\"leads\\"?" />}}')
})

test.each(SNIPPET_FORMAT_IDS)('a %s snippet includes a custom poster and its caption, escaped', (format) => {
  const poster = { src: 'own.svg', width: 720, height: 378, alt: '"n5" <there>.', caption: 'Who {leads}?' }
  expect(formatSnippet(format, { site: '', attributes: [['src', 'outage.md']], poster })).toMatch(
    /<p>Who &#123;leads&#125;\?<\/p>\s+<img alt="&quot;n5&quot; &lt;there>." .* src="own.svg" \/>/,
  )
})
