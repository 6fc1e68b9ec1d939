import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'

import { main } from '../../../node/cli/main.ts'

async function check(html: string, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-check-docs-'))
  writeFileSync(join(folder, 'index.html'), `<!doctype html><html><body>${html}`)
  let printed = ''
  const write = (text: string): void => void (printed += text)
  const exit = await main(['check-docs', folder, ...flags], { out: write, err: write })
  rmSync(folder, { recursive: true })
  return { exit, printed }
}

test('each documented output gets a verdict, regardless of the site’s markup', async () => {
  const table = '$ etcdutl snapshot status b.db -w table\n| HASH | REVISION | TOTAL KEYS | TOTAL SIZE |'
  const { exit, printed } = await check(
    `<script src=/e/etcd-run.js data-release=3.6></script>
    <div class=highlight><pre><code><span class=ln>1</span>$ etcdctl put a &#34;1&#34;<br>OK</code></pre></div>
    <div data-before="put b 2"><pre>$ etcdctl get b\nb\n2 # the value</pre></div>
    <pre>$ etcdctl get c\nc\n3</pre>
    <pre>etcdctl lease grant 9\n# lease 2be7547fbc6a5afa granted with TTL(9s)</pre>
    <pre>$ etcdctl member remove a8266ecf031671f3\nRemoved member a8266ecf031671f3 from cluster</pre>
    <pre>etcdctl --cluster endpoint hashkv</pre>
    <pre>$ etcdctl snapshot save b.db\n${table}</pre>
    <pre>$ etcdctl get --help\nsomething</pre>
    <pre class=no-run>etcdctl nonsense</pre>`,
    '--json',
  )
  const { commands } = JSON.parse(printed) as { commands: { verdict: string }[] }
  expect(commands.map(({ verdict }) => verdict).join(' ')).toBe(
    'same same differs same outdated outdated unchecked outdated unchecked',
  )
  expect(exit).toBe(1)
})

test('a release declared by the page overrides --release', async () => {
  const block = '<pre>$ etcdctl version\netcdctl version: 3.5.2\nAPI version: 3.5</pre>'
  expect((await check(`<div data-etcd-release=v3.5></div>${block}`, '--release', '3.6')).exit).toBe(0)
  expect((await check(block, '--release', '3.6')).printed).toMatch(
    /^OUTDATED .*index.html, block 1: etcdctl version\n/,
  )
})

test('output that depends on other keys fails only with --strict, and a site without code blocks always fails', async () => {
  const block = '<pre>$ etcdctl get c\nc\n3</pre>'
  expect([(await check(block)).exit, (await check(block, '--strict')).exit]).toEqual([0, 1])
  expect(await check('<p>etcdctl</p>')).toMatchObject({
    exit: 2,
    printed: expect.stringContaining('found no block') as string,
  })
})

test('output from a different cluster or with unset variables is not outdated, but a mistyped release is an error', async () => {
  const blocks = [
    '$ etcdctl put $KEY $VALUE\nOK',
    '$ etcdctl endpoint health\n127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded',
    '$ etcdctl member list\n9bf1b35fc7761a23, unstarted, , http://10.0.1.13:2380, , false',
  ]
  const page = blocks.map((text) => `<pre>${text}</pre>`).join('')
  expect(await check(page)).toMatchObject({
    exit: 0,
    printed: expect.stringContaining('0 outdated, 2 differ, 1 not') as string,
  })
  expect(await check(`<div data-etcd-release=3,6></div>${page}`)).toMatchObject({
    exit: 2,
    printed: expect.not.stringContaining('no block') as string,
  })
})
