import type { EtcdScopeElement, MomentSnapshot } from '../src/embed/api.d.ts'
import { holdHttpRequests } from './hold-requests.ts'
import { serveEmbedHostPage } from './servers.ts'
import { expect, test } from './site.ts'

/** No call may be lost, whenever it comes. */

const hostPage = (attributes: string): string =>
  `<!doctype html><html lang="en"><title>Docs</title><script src="etcdscope/etcd-scope.js"></script>
  <etcd-scope ${attributes}></etcd-scope><div></div>`

const listDown = ({ members }: MomentSnapshot): readonly string[] =>
  members.flatMap(({ name, alive }) => (alive ? [] : name))

test('the page is not ready before its story has loaded, and calls made meanwhile run after it, in order', async ({
  page,
  site,
}) => {
  const release = await holdHttpRequests(page, /stories\/en\/two-leaders/)
  const requested = page.waitForRequest(/stories\/en\/two-leaders/)
  await page.goto(`${site}#scene=two-leaders&embed=stage+narration&controls=play`, { waitUntil: 'commit' })
  await requested
  await page.waitForFunction(() => (window.etcdscope?.traceHash() ?? '') !== '')
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'loading')
  const result = await page.evaluateHandle(() => {
    const api = window.etcdscope!
    api.show({ theme: 'dark' })
    return { done: Promise.all([api.act('crash n4'), api.act('crash n5'), api.act('restart n4')]) }
  })
  release()
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  expect(await result.evaluate(({ done }) => done)).toMatchObject([{ exit: 0 }, { exit: 0 }, { exit: 0 }])
  expect(listDown(await page.evaluate(() => window.etcdscope!.state()))).toEqual(['n5'])
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
})

test('a message posted before the page script has loaded is answered', async ({ page }) => {
  const docs = await serveEmbedHostPage(
    '<!doctype html><title>Docs</title><iframe src="etcdscope/#scene=two-leaders&embed=stage"></iframe>',
  )
  const release = await holdHttpRequests(page, /assets\/page-.*\.js$/)
  await page.goto(docs.url, { waitUntil: 'commit' })
  await page.waitForFunction(() => 'etcdscopeBoot' in (frames[0] ?? {}))
  const reply = await page.evaluateHandle(() => ({
    state: new Promise<MomentSnapshot>((resolve) => {
      addEventListener('message', ({ data }: MessageEvent<{ id?: number; result: MomentSnapshot }>) => {
        if (data.id === 1) frames[0]?.postMessage({ etcdscope: 1, id: 2, call: 'state' }, '*')
        if (data.id === 2) resolve(data.result)
      })
      frames[0]?.postMessage({ etcdscope: 1, id: 1, call: 'act', args: ['crash n5'] }, '*')
    }),
  }))
  release()
  expect(listDown(await reply.evaluate(({ state }) => state))).toEqual(['n5'])
  await docs.close()
})

test('the element keeps a call that comes before it is attached, after it is changed, or before it is moved', async ({
  page,
}) => {
  const docs = await serveEmbedHostPage(hostPage('scene="two-leaders"'))
  await page.goto(docs.url)
  const states = await page.evaluate(async () => {
    const crash = async (element: EtcdScopeElement, name: string, then = (): void => undefined) => {
      const acted = element.act(`crash ${name}`)
      then()
      await acted
      return element.state()
    }
    const [old, box] = [document.querySelector('etcd-scope')!, document.querySelector('div')!]
    const created = document.createElement('etcd-scope')
    created.setAttribute('playground', '')
    const attached = await crash(created, 'n1', () => box.append(created))
    const moved = await crash(old, 'n5', () => box.append(old))
    old.setAttribute('scene', 'leader-election')
    return [attached, moved, await crash(old, 'n2')]
  })
  expect(states.map(listDown)).toEqual([['n1'], ['n5'], ['n2']])
  await docs.close()
})

test('a call to a removed element rejects', async ({ page }) => {
  const docs = await serveEmbedHostPage(hostPage('scene="two-leaders"'))
  await page.goto(docs.url)
  const element = page.locator('etcd-scope')
  const removed = element.evaluate((one: EtcdScopeElement) => {
    const pending = one.state()
    one.remove()
    return pending
  })
  await expect(removed).rejects.toThrow('The element was removed from the page.')
  await docs.close()
})

test('an embed in the full app plays its story itself if the site lacks the played copy', async ({
  page,
  site,
  allowNotFound,
}) => {
  allowNotFound(/\/stories\//)
  await page.route(/\/stories\//, (route) => route.fulfill({ status: 404 }))
  await page.goto(`${site}#scene=snapshot-transfer&step=2&embed=stage+narration&controls=play`)
  await expect(page.locator('[data-story=here]')).toContainText('snapshot')
})
