import type { Locator } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import {
  chooseFromMenu,
  locateMemberButton,
  locateMemberButtons,
  locateMemberCard,
  tabTo,
} from './user-actions.ts'

test('a message opens in flight, can be delayed, and then says what its receiver did', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&set.workload=0&t=3s&play=0`)
  await expect(locateMemberButton(page, 'n3')).toBeVisible()
  await page.evaluate(`etcdscope.act('etcdctl put a 1 &').then(() => etcdscope.seek('3050ms'))`)
  // The pointer goes through a message's button to the stage.
  const message = page.getByRole('button', { name: /^append 13, n4 to n3/ })
  await waitForQuiet(page)
  await message.hover({ force: true })
  await expect(page.getByRole('region', { name: 'The cluster' })).toHaveCSS('cursor', 'pointer')
  await message.click({ force: true })
  const card = page.getByRole('region', { name: 'AppendEntries from n4 to n3' })
  await expect(card.getByRole('row', { name: 'prevLogIndex Index 12' })).toBeVisible()
  await expect(card).toContainText('it reaches n3 at 3.050 s')
  expect(await axeViolations(page)).toEqual([])

  await card.getByRole('button', { name: 'Delay 50 ms' }).click()
  await expect(card).toContainText('it reaches n3 at 3.100 s')
  await card.getByRole('button', { name: 'Skip ahead' }).click()
  // The leader has sent the entry again in the meantime.
  await expect(card).toContainText('Its prevLogIndex, 12, is below n3’s commitIndex, 13.')
  await expect(card.getByRole('button', { name: 'Drop' })).toHaveCount(0)
})

test('on a laptop, a member’s card opens above the list, moves no member, and unfolds its state for a link', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.goto(`${site}#v=1&t=3s&play=0`)
  await expect(locateMemberButton(page, 'n3')).toBeVisible()
  await page.evaluate(`etcdscope.act('as you etcdctl put a 1')`)
  await waitForQuiet(page)
  const readSeats = () =>
    page.evaluate(() =>
      window.etcdscope!.drawn().marks.flatMap(({ kind, box }) => (kind === 'member' ? [box] : [])),
    )
  const seats = await readSeats()
  const memberCard = locateMemberCard(page, 'n2')

  await test.step('the keyboard reaches the card and the list, and Escape returns to the member', async () => {
    await locateMemberButton(page, 'n2').press('Space')
    await tabTo(page, /^Write$/, 52)
    await tabTo(page, /^put a 1 → /, 20)
    await locateMemberCard(page, 'n2').getByRole('button', { name: 'Write', exact: true }).focus()
    await expect(memberCard).toBeInViewport({ ratio: 1 })
    await expectClear(memberCard, page.locator('[data-member], [data-activity-rows]'))
    await waitForQuiet(page)
    expect(await readSeats()).toEqual(seats)
    expect(await axeViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await expect(memberCard).toHaveCount(0)
    await expect(locateMemberButton(page, 'n2')).toBeFocused()
  })

  await locateMemberButton(page, 'n3').click()
  await page.getByRole('button', { name: 'Raft state and storage' }).click()
  await expect(page).toHaveURL(/select=member:n3:state/)
  await page.reload()
  const card = page.getByRole('region', { name: 'State of n3' })
  await expect(card.getByRole('row', { name: 'votedFor Vote n3' })).toBeVisible()
  await expect(card.getByRole('row', { name: 'n1 16 15' })).toBeVisible()
  expect(await axeViolations(page)).toEqual([])
})

/** Expects that `card` is on screen, and that no point of any of `subjects` shows it. */
async function expectClear(card: Locator, subjects: Locator): Promise<void> {
  await expect(card).toBeInViewport()
  await expect(subjects.first()).toBeInViewport()
  const countCovered = async () =>
    subjects.evaluateAll(
      (elements, cover) => {
        const shares = [0.02, 0.25, 0.5, 0.75, 0.98]
        return elements.filter((element) => {
          const { x, y, width, height } = element.getBoundingClientRect()
          return shares.some((across) =>
            shares.some((down) =>
              cover?.contains(document.elementFromPoint(x + across * width, y + down * height)),
            ),
          )
        }).length
      },
      await card.elementHandle(),
    )
  await expect.poll(countCovered).toBe(0)
}

for (const [width, height, embed] of [
  [1366, 768, ''],
  [360, 740, ''],
  [844, 390, ''],
  [688, 520, '&embed=stage,narration&controls=full'],
] as const)
  test.describe(() => {
    // With a mouse, so low a window scrolls.
    test.use({ hasTouch: height < 400 })
    test(`at ${width}x${height}, no card, form or explanation covers its member`, async ({ page, site }) => {
      await page.setViewportSize({ width, height })
      const getUrl = (view: string) => `${site}#v=1&t=6s&play=0&motion=reduced&view=${view}${embed}`
      for (const view of ['wal', 'sequence', 'logs', 'cluster']) {
        await page.goto(getUrl(view))
        await waitForQuiet(page)
        for (const name of view === 'wal' ? ['n3'] : ['n1', 'n3', 'n5']) {
          const member =
            view === 'sequence'
              ? page.getByRole('button', { name, exact: true })
              : locateMemberButton(page, name)
          await member.press('Space')
          // An opened member fills the part of the stage that is scrolled into view.
          await expectClear(
            locateMemberCard(page, name),
            view === 'wal' ? page.getByTestId('stage').locator('..') : member,
          )
          await locateMemberCard(page, name).getByRole('button', { name: 'Close' }).click()
        }
      }
      const members = locateMemberButtons(page)
      await page.keyboard.press('m')
      await expectClear(page.getByRole('region', { name: / from n\d to n\d/ }), members)
      await page.keyboard.press('Escape')
      await chooseFromMenu(page, 'More actions', 'Custom request…')
      await expectClear(page.getByRole('form'), members)
      // The form would outlast a change of the hash.
      await page.goto('about:blank')
      await page.goto(getUrl('cluster&select=member:n3:state'))
      await page.getByRole('region', { name: 'State of n3' }).getByText('Why?').first().click()
      await expectClear(page.getByRole('article'), members)
      // The stage is still high enough to keep the top member clear of the tabs.
      await locateMemberButton(page, 'n1').click({ trial: true })
    })
  })
