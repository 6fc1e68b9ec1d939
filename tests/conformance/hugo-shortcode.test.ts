import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeEach, expect, test } from 'vitest'

import { formatHeadTags, formatSnippet, playgroundAttributes } from '../../src/embed/snippet.ts'
import { installBinaryOrSkip } from './install.ts'
import { hugoBinary } from './programs.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

let hugoPath = ''
beforeEach(async (context) => {
  hugoPath = await installBinaryOrSkip(context, hugoBinary)
})

/** Builds a one-page Hugo site under the base path `/docs/`, with the shortcode a few stills and a story. */
function buildSite(page: string): { html: string; errors: string } {
  const siteDir = mkdtempSync(join(tmpdir(), 'etcdscope-hugo-'))
  cpSync(join(root, 'hugo'), siteDir, { recursive: true })
  for (const [path, text] of Object.entries({
    'config.toml': 'baseURL = "https://example.org/docs/"',
    'layouts/index.html': '{{ .Content }}',
    'content/_index.markdown': `---\n---\n${page}`,
    'static/etcdscope/stills/en/lesson-votes.svg': '<svg/>',
    'static/etcdscope/stills/en/playground-wal.svg': '<svg/>',
    'static/stories/outage.txt': '# An outage',
  })) {
    mkdirSync(dirname(join(siteDir, path)), { recursive: true })
    writeFileSync(join(siteDir, path), text)
  }
  const { status, stdout, stderr } = spawnSync(hugoPath, { cwd: siteDir, encoding: 'utf8' })
  const html = status === 0 ? readFileSync(join(siteDir, 'public/index.html'), 'utf8') : ''
  rmSync(siteDir, { recursive: true })
  return { html, errors: stdout + stderr }
}

test('the snippets of a playground, a clip and a moment become elements, each with the script', () => {
  const figures = [
    playgroundAttributes('wal'),
    Object.entries({ lesson: 'votes', until: '2' }),
    Object.entries({ href: '#seed=7&t=2s' }),
  ]
  const { html } = buildSite(
    figures.map((attributes) => formatSnippet('hugo', { site: '', attributes })).join('\n\n'),
  )
  expect(html.match(/<(link|script|etcd-scope) .*/g)).toEqual(
    [
      `<etcd-scope playground view="wal"></etcd-scope>`,
      `<etcd-scope lesson="votes" until="2"></etcd-scope>`,
      '<etcd-scope href="#seed=7&amp;t=2s"></etcd-scope>',
    ].flatMap((element) => [...formatHeadTags('/docs/etcdscope/').split('\n'), element]),
  )
})

test.each([
  ['stories/outage.txt', '/docs/stories/outage.txt'],
  ['/stories/outage.txt', '/docs/stories/outage.txt'],
  ['https://other.example/outage.md', 'https://other.example/outage.md'],
])('the story %s is fetched from %s', (src, url) => {
  expect(buildSite(`{{< etcdscope src="${src}" step=2 />}}`).html).toContain(
    `<etcd-scope src="${url}" step="2"></etcd-scope>`,
  )
})

test('the shortcode keeps the author’s own still', () => {
  const { html } = buildSite(
    '{{< etcdscope href="#seed=7" >}}<img src="own.svg" alt="A cluster.">{{< /etcdscope >}}',
  )
  expect(html).toContain('<img src="own.svg" alt="A cluster."></etcd-scope>')
})

test.each([
  ['scene="two-leadres"', 'has no figure "two-leadres"'],
  ['src="outage.md"', 'there is no story static/outage.md'],
  ['dmeo="election"', 'a figure needs one of'],
])('%s fails the build', (attribute, error) => {
  expect(buildSite(`{{< etcdscope ${attribute} />}}`)).toEqual({
    html: '',
    errors: expect.stringContaining(error) as string,
  })
})
