import type { Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import {
  forEachInputDevice,
  locateMemberButton,
  locateMemberCard,
  locateShownView,
  readDrawnTexts,
} from './user-actions.ts'

/** The default run, led by n3. With reduced motion, an action leaves it paused, so nothing races with playback. */
const STILL = '#v=1&motion=reduced'

const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true })
const expectDrawn = (page: Page, kind: string) => expect.poll(() => readDrawnTexts(page, kind))

forEachInputDevice(0, ({ name, press }) => {
  test('a member is opened, a peer is switched to, and the stage keeps its size', async ({ page, site }) => {
    await page.goto(site + STILL)
    await expect(locateShownView(page)).toHaveText('Cluster')
    const before = await page.getByTestId('stage').boundingBox()
    await press(locateMemberButton(page, 'n2'))
    for (const label of ['Raft state and storage', 'WAL'])
      await press(locateMemberCard(page, 'n2').getByRole('button', { name: label }))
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
