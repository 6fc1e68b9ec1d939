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
const SVG = '<svg>\n<title>Five &quot;members&quot;.</title><desc>It is cut.</desc></svg>'
const STILL_ALT = 'Five &#34;members&#34;.'

let hugoPath = ''
beforeEach(async (context) => {
  hugoPath = await installBinaryOrSkip(context, hugoBinary)
})

/** Builds a one-page Hugo site under the base path `/docs/`, with the shortcode and a few stills. */
function buildSite(page: string): { html: string; errors: string } {
  const siteDir = mkdtempSync(join(tmpdir(), 'etcdscope-hugo-'))
  cpSync(join(root, 'hugo'), siteDir, { recursive: true })
  for (const [path, text] of Object.entries({
    'config.toml': 'baseURL = "https://example.org/docs/"',
    'layouts/index.html': '{{ .Content }}',
    'content/_index.markdown': `---\n---\n${page}`,
    'static/etcdscope/stills/en/lesson-votes.svg': SVG,
    'static/etcdscope/stills/zh/lesson-votes.svg': SVG,
    'static/etcdscope/stills/en/playground-wal.svg': SVG,
  })) {
    mkdirSync(dirname(join(siteDir, path)), { recursive: true })
    writeFileSync(join(siteDir, path), text)
  }
  const { status, stdout, stderr } = spawnSync(hugoPath, { cwd: siteDir, encoding: 'utf8' })
  const html = status === 0 ? readFileSync(join(siteDir, 'public/index.html'), 'utf8') : ''
  rmSync(siteDir, { recursive: true })
  return { html, errors: stdout + stderr }
}

test('the snippets of a playground, a clip and a moment become elements with stills, and load the script once', () => {
  const figures = [
    playgroundAttributes('wal'),
    Object.entries({ lesson: 'votes', until: '2' }),
    Object.entries({ href: '#seed=7&t=2s' }),
  ]
  const { html } = buildSite(
    figures.map((attributes) => formatSnippet('hugo', { site: '', attributes })).join('\n\n'),
  )
  const still = (name: string): string =>
    `<img src="/docs/etcdscope/stills/en/${name}.svg" alt="${STILL_ALT}" loading="lazy">`
  expect(html.match(/<(link|script|etcd-scope) .*/g)).toEqual([
    ...formatHeadTags('/docs/etcdscope/').split('\n'),
    `<etcd-scope playground view="wal">${still('playground-wal')}</etcd-scope>`,
    `<etcd-scope lesson="votes" until="2">${still('lesson-votes')}</etcd-scope>`,
    '<etcd-scope href="#seed=7&amp;t=2s"></etcd-scope>',
  ])
})

test('a still is in the figure’s language, or else in the one that exists', () => {
  const { html } = buildSite(
    '{{< etcdscope lesson="votes" lang="zh-CN" />}} {{< etcdscope playground=true view="wal" lang="zh" />}}',
  )
  expect(html.match(/stills\/[^"]+/g)).toEqual(['stills/zh/lesson-votes.svg', 'stills/en/playground-wal.svg'])
})

test('the shortcode keeps the author’s own still', () => {
  const { html } = buildSite(
    '{{< etcdscope href="#seed=7" >}}<img src="own.svg" alt="A cluster.">{{< /etcdscope >}}',
  )
  expect(html).toContain('<img src="own.svg" alt="A cluster."></etcd-scope>')
})

test.each([
  ['scene="two-leadres"', 'has no figure "two-leadres"'],
  ['dmeo="election"', 'a figure needs one of'],
])('%s fails the build', (attribute, error) => {
  expect(buildSite(`{{< etcdscope ${attribute} />}}`)).toEqual({
    html: '',
    errors: expect.stringContaining(error) as string,
  })
})
