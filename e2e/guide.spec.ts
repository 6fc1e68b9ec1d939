import type { Page } from '@playwright/test'

import { main } from '../src/node/cli/main.ts'
import {
  chooseFromMenu,
  locatePageLink,
  advanceTime,
  locateMemberButtons,
  putKey,
  tap,
} from './user-actions.ts'
import { runClockUntil, stopClock } from './page-clock.ts'
import { expect, test } from './site.ts'
import { locateNextButton, waitForStep } from './story-steps.ts'
import { storyTitle } from './story-title.ts'

// With reduced motion, the page starts paused and stories jump between steps. Animated steps are covered by
// `layers.spec.ts` and `presentation.spec.ts`.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const story = (page: Page) => page.getByRole('region', { name: 'Story' })

test('the user’s run survives a reload and a visit to a lesson', async ({ page, site }) => {
  await page.goto(site)
  await putKey(page, 'hello', '1')
  await advanceTime(page, 1)
  await page.getByRole('tab', { name: 'Logs' }).click()
  const written = page
    .getByRole('table', { name: 'Raft logs' })
    .getByRole('button', { name: 'hello=1' })
    .first()
  await expect(written).toBeVisible()
  await page.reload()
  await expect(written).toBeVisible()
  await locatePageLink(page, 'Learn').click()
  await page.getByRole('button', { name: storyTitle('lesson-why-a-majority') }).click()
  await waitForStep(page)
  await expect(page).toHaveURL(/#lesson=why-a-majority$/)
  await page.goBack()
  await expect(page.getByRole('searchbox')).toBeVisible()
  await page.goBack()
  await expect(written).toBeVisible()
})

test('search finds glossary terms and error messages', async ({ page, site }) => {
  await page.goto(`${site}#page=learn`)
  const guide = page.getByRole('main')
  await expect(guide.getByRole('heading', { name: 'Leader election' })).toBeVisible()
  await page.getByRole('searchbox').fill('tombstone')
  await expect(guide.getByRole('button', { name: /^tombstone glossary/ })).toBeVisible()

  await test.step('it says that it found nothing', async () => {
    await page.getByRole('searchbox').fill('zookeeper')
    await expect(guide.getByRole('status')).toContainText('No results')
  })
  await test.step('a glossary term opens the step that shows it', async () => {
    await page.getByRole('searchbox').fill('heartbeat')
    await page.getByRole('button', { name: /^heartbeat glossary/ }).click()
    await expect(page).toHaveURL(/#lesson=heartbeats&step=4$/)
    await page.goBack()
  })
  await test.step('an error message opens its scene, whose URL follows the step', async () => {
    await page.getByRole('searchbox').fill('database space exceeded')
    const firstHit = guide.getByRole('listitem').getByRole('button').first()
    // The previous results stay until the new ones are ready.
    await expect(firstHit).toContainText('database space exceeded')
    await firstHit.click()
    await waitForStep(page)
    await expect(page).toHaveURL(/#scene=space-quota$/)
    await locateNextButton(page).click()
    await expect(page).toHaveURL(/#scene=space-quota&step=2$/)
  })
})

test('a lesson works by keyboard: a question blocks playback, an answer continues it, and Escape exits', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=why-a-majority&step=4&motion=reduced`)
  const answers = page.getByRole('group', { name: 'Answers' })
  await expect(answers).toBeVisible()
  // An introductory lesson has no timeline until full detail is turned on.
  await page.keyboard.press('e')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeDisabled()
  await page.keyboard.press('1')
  await expect(answers).toBeHidden()
  await expect(story(page)).toContainText('the replicas disagree')
  await page.keyboard.press('Escape')
  await expect(page).toHaveURL(/#page=learn&/)
  await expect(page.locator('[data-story]')).toHaveCount(0)
})

test('a lesson prints as a handout with an image per step, the questions, the summary and the answers', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=votes&motion=reduced`)
  await waitForStep(page)
  await page.getByRole('heading', { name: 'Votes and stale logs' }).getByRole('button').click()
  await page.getByRole('menuitem', { name: 'Handout' }).click()
  const handout = page.locator('[data-handout]')
  await expect(handout.getByRole('listitem').getByRole('img', { name: /./ })).toHaveCount(11)
  await expect(handout.getByRole('heading', { name: 'Summary' })).toBeVisible()
  await expect(handout.getByRole('heading', { name: 'Answers' })).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await expect(handout).toBeVisible()
  await expect(page.locator('#root')).toBeHidden()
  await page.emulateMedia({ media: null })
  await page.getByRole('button', { name: 'Close', exact: true }).click()
  await expect(handout).toHaveCount(0)
})

test('the New cluster dialog validates its settings, starts the cluster and updates the URL', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await chooseFromMenu(page, 'More actions', 'New cluster…')
  const dialog = page.getByRole('dialog', { name: 'New cluster' })
  const start = dialog.getByRole('button', { name: 'Start' })
  await expect(start).toBeInViewport({ ratio: 1 })
  await expect(dialog.getByLabel('Members').getByRole('option')).toContainText([
    '2: none can fail',
    '4: any one can fail',
    '5: any 2 can fail',
  ])
  await dialog.getByLabel('Members').selectOption({ label: '3: any one can fail' })
  await dialog.getByLabel('Election timeout').fill('400')
  await expect(dialog.getByRole('status')).toContainText('500 ms or more')
  await expect(start).toBeDisabled()
  await dialog.getByLabel('Election timeout').fill('2000')
  await start.click()
  await expect(dialog).toHaveCount(0)
  await expect(locateMemberButtons(page)).toHaveCount(3)
  await expect(page).toHaveURL(/&members=3&.*set\.electionMs=2000/)
  await page.reload()
  await expect(locateMemberButtons(page)).toHaveCount(3)
  await page.goBack()
  await expect(locateMemberButtons(page)).toHaveCount(5)
})

test('a glossary term in a caption opens a definition that closes without leaving the story and links to a demo scene', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#scene=up-to-date-log&step=3&motion=reduced`)
  await waitForStep(page)
  const term = page.locator('[data-caption]').getByRole('button', { name: 'vote' })
  await term.focus()
  await page.keyboard.press('Enter')
  const card = page.getByRole('dialog', { name: 'vote' })
  await expect(card).toContainText('support for a candidate')
  await page.keyboard.press('Escape')
  await expect(card).toHaveCount(0)
  await expect(term).toBeFocused()
  await expect(page).toHaveURL(/#scene=up-to-date-log/)
  await page.keyboard.press('Enter')
  await card.getByRole('button', { name: /^See it happen/ }).click()
  await waitForStep(page)
  await expect(page).toHaveURL(/#scene=split-vote&motion=reduced$/)
  await expect(card).toHaveCount(0)
})

test('a playlist advances from one scene to the next', async ({ page, site }) => {
  await page.goto(`${site}#page=teach&motion=reduced`)
  await page.getByRole('button', { name: '16 stories' }).click()
  await page
    .getByRole('region', { name: storyTitle('raft-lecture') })
    .getByRole('button', { name: storyTitle('majority-overlap') })
    .click()
  await waitForStep(page)
  for (let step = 1; step <= 4; step++) {
    await locateNextButton(page).click()
    await waitForStep(page)
  }
  await expect(page).toHaveURL(/#playlist=raft-lecture&scene=leader-election&motion=reduced$/)

  await test.step('a playlist URL without a scene starts at the first one', async () => {
    await page.goto(`${site}#playlist=two-replicas,majority-overlap&motion=reduced`)
    await expect(page.getByRole('banner')).toContainText('Why not two replicas?')
    await waitForStep(page)
    await locateNextButton(page).click()
    await expect(page).toHaveURL(/#playlist=two-replicas(,|%2C)majority-overlap&scene=two-replicas&/)
  })
})

test('an exercise is found by search and solved by pointer, and the CLI grades its link', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#page=learn`)
  await page.getByRole('searchbox').fill('n3 the leader')
  await page
    .getByRole('main')
    .getByRole('button', { name: /^Make n3 the leader/ })
    .click()
  const exercise = page.getByRole('region', { name: 'Exercise' })
  await expect(exercise).toContainText('all five members running')
  await expect(page).toHaveURL(/#exercise=n3-leads$/)
  await exercise.getByRole('button', { name: 'Hint' }).click()
  await expect(exercise).toContainText('ignore vote requests')

  await page.getByRole('button', { name: /^n3, follower/ }).click()
  await page.getByRole('button', { name: 'Transfer leadership' }).click()
  await advanceTime(page, 2)
  await expect(exercise).toContainText('Solved.')
  await exercise.getByRole('button', { name: 'Copy my solution' }).click()
  await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  let gradeOutput = ''
  await main(['grade', `Ada ${link}`], { out: (text) => (gradeOutput += text), err: () => undefined })
  expect(gradeOutput).toMatch(/^Ada +n3-leads +solved after \S+ s in 1 action\n$/)

  await test.step('a reload keeps the progress, and the guide marks the exercise as solved', async () => {
    await page.reload()
    await expect(exercise).toContainText('Solved.')
    await page.getByRole('banner').getByRole('button', { name: 'Learn' }).click()
    await expect(page.locator('[data-exercise]')).toHaveCount(0)
    await page.getByRole('searchbox').fill('n3 the leader')
    await expect(page.getByRole('button', { name: 'Make n3 the leader solved' })).toBeVisible()
  })
})

test.describe('on a phone, in Chinese', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, locale: 'zh-CN' })

  test('in an exercise, the narration replaces the instructions after an action, until it is undone', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#exercise=pre-vote`)
    const exercise = page.getByRole('region', { name: '练习' })
    await expect(page.locator('[data-exercise=attempting]')).toBeVisible()
    await tap(page.getByRole('button', { name: '让 n2 宕机' }))
    await expect(exercise.locator('[data-caption]')).toBeHidden()
    await tap(page.getByRole('button', { name: '更多操作' }))
    await tap(page.getByRole('menuitem', { name: '撤销' }))
    await expect(exercise.locator('[data-caption]')).toBeVisible()
  })

  test('playback waits while a member’s card is open, for a time-critical action', async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await page.clock.install()
    await page.goto(`${site}#exercise=uncommitted-entry`)
    await expect(page.locator('[data-exercise=attempting]')).toBeVisible()
    await stopClock(page)
    await tap(page.locator('[aria-keyshortcuts=e]'))
    await tap(page.getByRole('button', { name: '更多操作' }))
    await tap(page.getByRole('menuitem', { name: '自定义请求…' }))
    await page.getByRole('textbox', { name: '键' }).fill('color')
    await page.getByRole('textbox', { name: '值' }).fill('red')
    await tap(page.getByRole('button', { name: '发送' }))
    // n3 has appended the write, and the followers' responses are still in flight.
    const leader = page.getByRole('button', { name: /^n3，领导者，.*日志到 13/ })
    await runClockUntil(page, () => leader.isVisible(), 100)
    await tap(leader)
    await expect(page.getByRole('region', { name: '操作：n3' })).toBeVisible()
    const readPlayhead = () => page.evaluate(() => window.etcdscope!.state().at)
    const heldAt = await readPlayhead()
    await page.clock.fastForward(500)
    expect(await readPlayhead()).toBe(heldAt)
    await tap(page.getByRole('button', { name: '让 n3 宕机' }))
    await expect(page.getByRole('button', { name: /^n3，宕机/ })).toBeVisible()
    await advanceTime(page, 8)
    await runClockUntil(page, () => page.locator('[data-exercise=solved]').isVisible())
  })

  test('search results scroll into view', async ({ page, site }) => {
    await page.goto(`${site}#page=learn`)
    await page.getByRole('searchbox').fill('读到旧值')
    await expect(page.getByRole('button', { name: /^什么时候会读到旧值/ })).toBeInViewport({ ratio: 1 })
  })

  test('a lesson works by touch', async ({ page, site }) => {
    await page.goto(`${site}#lesson=why-a-majority&motion=reduced`)
    await waitForStep(page)
    for (let i = 0; i < 3; i++) {
      await tap(locateNextButton(page))
      await waitForStep(page)
    }
    const choices = page.getByRole('group', { name: '选项' }).getByRole('button')
    const story = page.getByRole('region', { name: '讲解' })
    await tap(choices.nth(2))
    await expect(story).toContainText('答对了：都不成功')
    const box = await locateNextButton(page).boundingBox()
    expect((box?.y ?? 900) + (box?.height ?? 0)).toBeLessThanOrEqual(844)
    await tap(page.getByRole('button', { name: '上一步' }))
    await tap(choices.nth(0))
    await expect(story).toContainText('不对：都成功')

    await test.step('a phone in landscape shows the stage beside the caption', async () => {
      await page.setViewportSize({ width: 844, height: 390 })
      await expect.poll(async () => (await page.getByRole('main').boundingBox())?.height).toBeGreaterThan(300)
      await expect(locateNextButton(page)).toBeInViewport({ ratio: 1 })
      await page.setViewportSize({ width: 390, height: 844 })
    })

    await test.step('leaving the lesson for the playground keeps the stage large enough for touch', async () => {
      await tap(page.getByRole('heading', { level: 2 }).getByRole('button'))
      await expect(page.getByText('Esc')).toBeHidden()
      await tap(page.getByRole('menuitem', { name: '从这里自由探索' }))
      await expect(story).toHaveCount(0)
      const stageBox = await page.getByRole('main').boundingBox()
      expect(stageBox?.height).toBeGreaterThan(280)
    })
  })
})

test('a scene and an exercise with the same id have separate URLs', async ({ page, site }) => {
  await page.goto(`${site}#scene=two-leaders&motion=reduced`)
  await waitForStep(page)
  await page.evaluate(() => (location.hash = '#exercise=two-leaders'))
  await expect(page.locator('[data-exercise=attempting]')).toBeVisible()
})
