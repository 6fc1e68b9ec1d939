import type { Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/api.d.ts'
import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import {
  forEachInputDevice,
  locateMemberButton,
  readLastInput,
  locateMemberCard,
  locateShownView,
  actAndSkip,
} from './user-actions.ts'

declare const etcdscope: Etcdscope

/** The default run, led by n3. With reduced motion, an action leaves it paused, so nothing races with playback. */
const STILL = '#v=1&motion=reduced'
const INSIDE = `${STILL}&t=5.8s&view=inside&select=member:n2`

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true })
/** Returns the texts of the drawn marks of one kind. */
function drawn(page: Page, kind: string): Promise<string[]> {
  return page.evaluate(
    (wanted) => etcdscope.drawn().marks.flatMap((mark) => (mark.kind === wanted ? (mark.text ?? '') : [])),
    kind,
  )
}

const expectDrawn = (page: Page, kind: string) =>
  expect.poll(async () => (await drawn(page, kind)).join('\n'))

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expectDrawn(page, 'wal-segment').toContain('.wal')
}

/** Performs an action, waits until it is recorded, and lets the cluster finish it. */
async function perform(page: Page, action: () => Promise<void>, seconds = 0.2): Promise<void> {
  await actAndSkip(page, action, seconds)
}

forEachInputDevice(0, ({ name, press }) => {
  test('a member is opened, a peer is switched to, and the stage keeps its size', async ({ page, site }) => {
    await page.goto(site + STILL)
    await expect(locateShownView(page)).toHaveText('Cluster')
    const before = await page.getByTestId('stage').boundingBox()
    await press(locateMemberButton(page, 'n2'))
    await press(locateMemberCard(page, 'n2').getByRole('button', { name: 'WAL' }))
    await expect(page).toHaveURL(/view=wal&select=member:n2/)
    await expect(locateShownView(page)).toHaveText('WAL')
    await expectDrawn(page, 'wal-segment').toContain('.wal')
    expect(await page.getByTestId('stage').boundingBox()).toEqual(before)
    await press(locateMemberButton(page, 'n4'))
    await expect(page).toHaveURL(/view=wal&select=member:n4/)
    expect(await axeViolations(page)).toEqual([])
    if (name !== 'by keyboard') await press(tab(page, 'Cluster'))
    else await tab(page, 'WAL').press('Home')
    await expectDrawn(page, 'wal-segment').toBe('')
    await expect(page).not.toHaveURL(/view=/)
  })
})

forEachInputDevice(1, ({ press }) => {
  test('a member is written to, crashed and restarted, and the Revisions view deletes a key', async ({
    page,
    site,
  }) => {
    await open(page, site + INSIDE)
    await perform(page, () => press(button(page, 'Write a key')))
    expect(await readLastInput(page)).toMatchObject({ request: { verb: 'put' }, to: ['n2'] })
    await expectDrawn(page, 'wal-record').toContain('20')
    await perform(page, () => press(button(page, 'Crash n2')))
    await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/down/)
    await perform(page, () => press(button(page, 'Restart n2')))
    await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/follower/)
    await page.evaluate(() => etcdscope.show({ view: 'revisions' }))
    await perform(page, () => press(page.getByRole('button', { name: /^Delete/ })))
    expect(await readLastInput(page)).toMatchObject({ request: { verb: 'del' } })
  })
})

forEachInputDevice(2, ({ name, press }) => {
  test('Show me opens the leader for a storage event, and returns to the cluster for another', async ({
    page,
    site,
  }) => {
    await page.goto(site + STILL)
    const start = async (topic: string): Promise<void> => {
      // A phone lists the demos in a menu.
      if (name === 'by touch') await press(button(page, 'Show me'))
      await press(name === 'by touch' ? page.getByRole('menuitem', { name: topic }) : button(page, topic))
    }
    await start('WAL rotation')
    await expect(locateShownView(page)).toHaveText('WAL')
    await expectDrawn(page, 'wal-segment').toContain('.wal')
    await start('Heartbeats')
    await expect(locateShownView(page)).toHaveText('Cluster')
  })
})
