/** Presses and calls that do not wait for each other. `tests/support/command-order.ts` checks their order at random. */
import { expect, type Locator, type Page } from '@playwright/test'

import type { Recording } from '../src/model/recording/recording.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { holdHttpRequests } from './hold-requests.ts'
import { expectLive, locateFrame } from './host-page.ts'
import { test } from './site.ts'
import { advanceTime, locateMemberButton, locatePowerButton, waitForIdle } from './user-actions.ts'

const locateButton = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

/** Returns the kind of each recorded input, or for a request its verb. */
async function readInputs(page: Page): Promise<readonly string[]> {
  await waitForIdle(page)
  const { inputs } = await page.evaluate<Recording>('etcdscope.recording()')
  return inputs.map(({ input }) => (input.kind === 'client' ? input.request.verb : input.kind))
}

/** Opens a paused playground, and returns a function that lists the inputs since then in alphabetical order. */
async function openPlayground(page: Page, url: string): Promise<() => Promise<readonly string[]>> {
  await page.goto(url)
  await expect(locatePowerButton(page, 'n1')).toBeVisible()
  const { length } = await readInputs(page)
  return async () => (await readInputs(page)).slice(length).toSorted()
}

/** Presses a button and pauses in the same task, so that no simulated time passes. */
function pressAndPause(button: Locator): Promise<void> {
  return button.evaluate((element: HTMLElement) => {
    element.click()
    window.etcdscope!.pause()
  })
}

const puts = (count: number) => Array<string>(count).fill('put')

const ACTIONS = [
  ['Write 10', 'wal', puts(10)],
  ['Crash during a write', 'wal', ['torn-write', 'put']],
  ['Lease a key', 'revisions', ['lease-grant', 'put']],
  ['Grow the tree', 'db', puts(6)],
  ['Add member', 'cluster', ['member-add', 'start']],
  ['Replace', 'cluster', ['member-remove', 'member-add', 'start']],
] as const

for (const [row, [name, view, inputs]] of ACTIONS.entries())
  for (const fault of rotateColumns(row, ['Crash n1', 'Crash n3', 'Partition']))
    test(`${name} finishes after ${fault}, or says why not`, async ({ page, site }) => {
      const readNewInputs = await openPlayground(page, `${site}#view=${view}&play=0`)
      if (name === 'Replace') await pressAndPause(locatePowerButton(page, 'n5'))
      for (const seconds of [0, 0.005, 0.2]) {
        const before = await readNewInputs()
        if (name === 'Replace') await locateMemberButton(page, 'n5').click()
        await pressAndPause(locateButton(page, name))
        if (seconds > 0) await advanceTime(page, seconds)
        await pressAndPause(
          fault === 'Partition' ? locateButton(page, fault) : locatePowerButton(page, fault.slice(-2)),
        )
        const sent = (await readNewInputs()).filter((kind) => (inputs as readonly string[]).includes(kind))
        if (view !== 'cluster' || sent.length === inputs.length) expect(sent).toEqual(inputs.toSorted())
        else {
          // The rest depended on a membership change that has failed.
          expect(sent).toEqual(inputs.slice(0, Math.max(1, sent.length)).toSorted())
          await page.evaluate('etcdscope.act("wait 5.1s")')
          await expect(page.locator('main')).toContainText(
            /member (add|remove) n\d.{0,20}(outcome unknown|no reply|timed out|unhealthy)/,
          )
        }
        await page.keyboard.press('Escape')
        await page.evaluate(`etcdscope.show({ view: '${view}' }), etcdscope.undo(), etcdscope.undo()`)
        expect(await readNewInputs()).toEqual(before)
      }
    })

test('Write 10 twice writes 20, and three overlapping actions are undone one by one', async ({
  page,
  site,
}) => {
  const readNewInputs = await openPlayground(page, `${site}#view=wal&play=0`)
  for (const button of [
    locateButton(page, 'Write 10'),
    locateButton(page, 'Write 10'),
    locatePowerButton(page, 'n1'),
  ]) {
    await pressAndPause(button)
    await advanceTime(page, 0.1)
  }
  for (const left of [['crash', ...puts(20)], puts(20), puts(10)]) {
    expect(await readNewInputs()).toEqual(left)
    await locateButton(page, 'Undo').click()
  }
  expect(await readNewInputs()).toEqual([])
})

test('calls and scrubs take effect in order, and ready() waits for them', async ({ page, site }) => {
  await openPlayground(page, `${site}#play=0`)
  const readState = () => page.evaluate(() => window.etcdscope!.ready().then(() => window.etcdscope!.state()))
  const start = await readState()
  // Only the first of these needs the worker.
  await page.getByRole('slider', { name: 'Timeline' }).evaluate((slider) => {
    for (const key of ['Home', 'End'])
      slider.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))
  })
  expect((await readState()).traceHash).toBe(start.traceHash)

  await page.evaluate('void etcdscope.seek("2s"), void etcdscope.act("crash n1")')
  expect(Number.parseFloat((await readState()).at)).toBe(2)
  expect(await page.evaluate('etcdscope.recording().inputs.at(-1)')).toMatchObject({
    pos: { at: 2_000_000 },
    input: { kind: 'crash' },
  })

  await page.evaluate('void etcdscope.act("crash n2"), void etcdscope.step(), etcdscope.play()')
  expect((await readState()).playing).toBe(true)
})

test('Partition shows that it was pressed while an exercise loads, and then counts', async ({
  page,
  site,
}) => {
  const release = await holdHttpRequests(page, /exercise-two-leaders/)
  await page.goto(`${site}#exercise=two-leaders`)
  await locateButton(page, 'Partition').click()
  await expect(locateButton(page, 'Partition')).toHaveAttribute('data-pending')
  release()
  expect((await readInputs(page)).at(-1)).toBe('partition')
  await expect(page.locator('[data-exercise=attempting]')).toBeVisible()
  await expect(locateButton(page, 'Heal')).not.toHaveAttribute('data-pending')
})

test('in the article, quick presses replace a member', async ({ page, site }) => {
  await page.goto(`${site}guide/en/how-etcd-works.html#replace-member`)
  const figure = page.locator('#replace-member')
  await expectLive(figure)
  for (const name of ['Remove n3', 'Add n4', 'Start n4'])
    await locateFrame(figure).getByRole('button', { name }).click()
  await expect(locateFrame(figure).locator('[data-exercise=solved]')).toBeVisible()
})
