import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeEach, expect, test } from 'vitest'

import { formatSnippet, playgroundAttributes } from '../../src/embed/snippet.ts'
import { installBinaryOrSkip } from './install.ts'
import { hugoBinary } from './programs.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const SVG =
  '<svg width="720" height="378"><title>Five &quot;members&quot;.</title><desc>It is cut.</desc></svg>'
/** The style with which an HTML snippet reserves its space. */
const BOX = /style="[^"]+"/.exec(formatSnippet('html', { site: '', attributes: [] }))?.[0] ?? 'none'

let hugoPath = ''
beforeEach(async (context) => {
  hugoPath = await installBinaryOrSkip(context, hugoBinary)
})

/** Builds a one-page Hugo site that uses the etcdscope module. */
function buildSite(page: string): { html: string; errors: string; files: readonly string[] } {
  const siteDir = mkdtempSync(join(tmpdir(), 'etcdscope-hugo-'))
  cpSync(join(root, 'hugo'), join(siteDir, 'themes/etcdscope'), { recursive: true })
  for (const [path, text] of Object.entries({
    'config.toml': 'theme = "etcdscope"',
    'layouts/index.html': '{{ .Content }}',
    'content/_index.markdown': `---\n---\n${page}`,
    'assets/outage.md': '# An outage',
    'assets/outage.svg': SVG,
    'static/etcdscope-0.1.0/guide/en/two-leaders-2.svg': SVG,
    'themes/etcdscope/static/etcdscope/etcd-scope.js': '//',
    'themes/etcdscope/static/etcdscope/guide/en/gallery.html': '<!doctype html>',
    'themes/etcdscope/static/etcdscope/guide/en/lease-keepalive-1.svg': SVG,
    'themes/etcdscope/static/etcdscope/guide/en/lease-keepalive-played.txt': 'AA',
    'themes/etcdscope/static/etcdscope/guide/en/learner.js':
      '(self.etcdscopeCaptions??={})["en/learner"]={"captions":["One.","Two."],"alts":["A.","B."]}\n',
    'themes/etcdscope/static/etcdscope/guide/en/playground-wal-1.svg': SVG,
  })) {
    mkdirSync(dirname(join(siteDir, path)), { recursive: true })
    writeFileSync(join(siteDir, path), text)
  }
  const { status, stdout, stderr } = spawnSync(hugoPath, { cwd: siteDir, encoding: 'utf8' })
  const html = status === 0 ? readFileSync(join(siteDir, 'public/index.html'), 'utf8') : ''
  const files =
    status === 0 ? readdirSync(join(siteDir, 'public'), { recursive: true, encoding: 'utf8' }) : []
  rmSync(siteDir, { recursive: true })
  return { html, errors: stdout + stderr, files }
}

test('the shortcode loads the requested version’s script once, and includes each poster with its caption', () => {
  const { html, files } = buildSite(
    '{{< etcdscope scene="two-leaders" step="2" version="0.1.0" />}}\n\n{{< etcdscope src="outage.md" release="3.6" />}}',
  )
  expect(html.match(/(?<=<script src=")[^"]+/g)).toEqual(['/etcdscope-0.1.0/etcd-scope.js'])
  expect(html).toContain(
    `<etcd-scope scene="two-leaders" step="2" ${BOX}><img src="/etcdscope-0.1.0/guide/en/two-leaders-2.svg" width="720" height="378"`,
  )
  expect(html).toMatch(
    /<etcd-scope release="3.6" src="\/outage.md" style="[^"]+"><img src="\/outage.svg".* alt="Five &#34;members&#34;."><p>It is cut.<\/p>/,
  )
  expect(files).toContain('outage.md')
})

test('the shortcode keeps the author’s own poster', () => {
  const { html } = buildSite(
    '{{< etcdscope href="#seed=7" >}}<img src="own.svg" alt="A cluster.">{{< /etcdscope >}}',
  )
  expect(html).toContain('<img src="own.svg" alt="A cluster."></etcd-scope>')
})

test('the Hugo snippets of a playground, a clip and a moment become the same elements as in HTML', () => {
  const snippets = [
    { attributes: playgroundAttributes('wal') },
    { attributes: Object.entries({ scene: 'lease-keepalive', until: '2' }) },
    { attributes: Object.entries({ href: '#seed=7&t=2s' }) },
  ]
  const { html, files } = buildSite(
    snippets.map((one) => formatSnippet('hugo', { site: '', ...one })).join('\n\n'),
  )
  expect(html).toContain(
    `<etcd-scope playground view="wal" ${BOX}><img src="/etcdscope/guide/en/playground-wal-1.svg"`,
  )
  expect(html).toContain(`<etcd-scope scene="lease-keepalive" until="2" ${BOX}>`)
  expect(html).toContain(`<etcd-scope href="#seed=7&amp;t=2s" ${BOX}>`)
  expect(files).toContain('etcdscope/guide/en/lease-keepalive-played.txt')
})

test('a step whose poster is not in the package gets a warning, and one that does not exist fails the build', () => {
  const { html, errors, files } = buildSite('{{< etcdscope scene="learner" step="2" />}}')
  expect(html).toContain(`<etcd-scope scene="learner" step="2" ${BOX}></etcd-scope>`)
  expect(errors).toContain('no still picture')
  expect(files).toContain('etcdscope/guide/en/learner.js')
  expect(buildSite('{{< etcdscope scene="learner" step="3" />}}').errors).toContain('or not this step of it')
})

test('an unknown scene fails the build', () => {
  expect(buildSite('{{< etcdscope scene="two-leadres" />}}')).toMatchObject({
    html: '',
    errors: expect.stringContaining('has no "two-leadres"') as string,
  })
})

test('an embed has its poster, and the whole guide is published, because the app links to its gallery', () => {
  const { html, files, errors } = buildSite('{{< etcdscope scene="lease-keepalive" />}}')
  expect(html).toContain('<img src="/etcdscope/guide/en/lease-keepalive-1.svg" width="720"')
  expect(errors).not.toContain('no still picture')
  expect(files.filter((file) => /^etcdscope\/.*\./.test(file)).sort()).toEqual([
    'etcdscope/etcd-scope.js',
    'etcdscope/guide/en/gallery.html',
    'etcdscope/guide/en/learner.js',
    'etcdscope/guide/en/lease-keepalive-1.svg',
    'etcdscope/guide/en/lease-keepalive-played.txt',
    'etcdscope/guide/en/playground-wal-1.svg',
  ])
})
