import type { Page } from '@playwright/test'

import { main } from '../src/node/cli/main.ts'
import { advance, members, put } from './hands.ts'
import { expect, test } from './site.ts'

// With reduced motion the page starts paused and a story jumps from step to step. `signs.spec.ts` and `lecture-hall.spec.ts` play steps.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

const story = (page: Page) => page.getByRole('region', { name: 'Story' })
const next = (page: Page) => page.locator('[aria-keyshortcuts=ArrowRight]')
/** The sentence stands, and the picture shows what it says. */
const told = (page: Page) => expect(page.locator('[data-story=here]')).toBeVisible()

test('what a reader did outlives a reload, and a look at a lesson', async ({ page, site }) => {
  await page.goto(site)
  await put(page, 'hello', '1')
  await advance(page, 1)
  await page.getByRole('tab', { name: 'Log' }).click()
  const written = page.getByRole('tabpanel', { name: 'Log' }).getByText('hello=1').first()
  await expect(written).toBeVisible()
  await page.reload()
  await expect(written).toBeVisible()
  await page.getByRole('tab', { name: 'Guide' }).click()
  await page.getByRole('button', { name: /^Start/ }).click()
  await told(page)
  await expect(page).toHaveURL(/#lesson=why-a-majority$/)
  await page.goBack()
  await page.getByRole('tab', { name: 'Log' }).click()
  await expect(written).toBeVisible()
})

test('the search comes when somebody types, and hands what a terminal printed to Inspect', async ({
  page,
  site,
}) => {
  const scripts: string[] = []
  page.on('request', (request) => scripts.push(request.url()))
  await page.goto(site)
  const guide = page.getByRole('tabpanel', { name: 'Guide' })
  await expect(guide.getByRole('heading', { name: 'Lessons' })).toBeVisible()
  const hasCome = (): boolean => scripts.some((url) => url.includes('part-Found-'))
  expect(hasCome()).toBe(false)
  await page.getByRole('searchbox').fill('Error: etcdserver: too many learner members in cluster')
  await expect(guide.getByText('one learner at a time')).toBeVisible()
  expect(hasCome()).toBe(true)
  await guide.getByRole('button', { name: 'Open the text in Inspect' }).click()
  await expect(page.getByText('etcdctl member promote ID')).toBeVisible()
})

test('searching for an error message finds its scene, and the scene’s URL opens it', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await page.getByRole('searchbox').fill('database space exceeded')
  await page
    .getByRole('tabpanel', { name: 'Guide' })
    .getByRole('listitem')
    .getByRole('button')
    .first()
    .click()
  await told(page)
  await expect(page).toHaveURL(/#scene=no-space$/)
  await next(page).click()
  await expect(page).toHaveURL(/#scene=no-space&step=2$/)
  await told(page)
  const said = await page.locator('[data-said]').textContent()
  await page.goto('about:blank')
  await page.goto(`${site}#scene=no-space&step=2`)
  await told(page)
  await expect(page.locator('[data-said]')).toHaveText(said ?? '')
})

test('a lesson by keyboard alone: a question hides the future, answers play, Escape leaves', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=why-a-majority&motion=reduced`)
  await told(page)
  const answers = page.getByRole('group', { name: 'Answers' })
  while (!(await answers.isVisible())) {
    await page.keyboard.press('ArrowRight')
    await told(page)
  }
  // A first lesson has no line of time until everything is shown.
  await page.keyboard.press('e')
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeDisabled()
  await page.keyboard.press('1')
  await expect(answers).toBeHidden()
  await expect(story(page)).toContainText('there are two truths')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('region', { name: 'What just happened' }).first()).toBeVisible()
  await expect(page.locator('[data-story]')).toHaveCount(0)
})

test('a lesson goes on paper: a picture for each step, the questions, and the answers behind them', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=who-may-lead&motion=reduced`)
  await told(page)
  await page.getByRole('heading', { name: 'Several servers want to lead' }).getByRole('button').click()
  await page.getByRole('button', { name: 'Handout' }).click()
  const sheet = page.locator('[data-handout]')
  await expect(sheet.getByRole('img', { name: /^The cluster in step/ })).toHaveCount(13)
  await expect(sheet.getByRole('heading', { name: 'Answers' })).toBeVisible()
  await page.emulateMedia({ media: 'print' })
  await expect(sheet).toBeVisible()
  await expect(page.locator('#root')).toBeHidden()
})

test('a new cluster is made without a word of the address, and its link says the same', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'New cluster…' }).click()
  const dialog = page.getByRole('dialog', { name: 'New cluster' })
  const start = dialog.getByRole('button', { name: 'Start' })
  await dialog.getByLabel('Members').selectOption({ label: '3: any one may fail' })
  await dialog.getByLabel('Election time-out').fill('400')
  await expect(dialog.getByRole('status')).toContainText('500 ms or more')
  await expect(start).toBeDisabled()
  await dialog.getByLabel('Election time-out').fill('2000')
  await start.click()
  await expect(dialog).toHaveCount(0)
  await expect(members(page)).toHaveCount(3)
  await expect(page).toHaveURL(/&members=3&.*set\.electionMs=2000/)
  await page.reload()
  await expect(members(page)).toHaveCount(3)
  await page.goBack()
  await expect(members(page)).toHaveCount(5)
})

test('a term in a sentence says what it is for, closes alone, and leads to where it happens', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#scene=later-term&step=3&motion=reduced`)
  await told(page)
  const word = page.locator('[data-said]').getByRole('button', { name: 'vote' })
  await word.focus()
  await page.keyboard.press('Enter')
  const card = page.getByRole('dialog', { name: 'vote' })
  await expect(card).toContainText('yes to a candidate')
  await page.keyboard.press('Escape')
  await expect(card).toHaveCount(0)
  await expect(word).toBeFocused()
  await expect(page).toHaveURL(/#scene=later-term/)
  await page.keyboard.press('Enter')
  await card.getByRole('button', { name: /^See it happen/ }).click()
  await told(page)
  await expect(page).toHaveURL(/#scene=split-vote&motion=reduced$/)
  await expect(card).toHaveCount(0)
})

test('one lecture leads from each of its scenes to the next', async ({ page, site }) => {
  await page.goto(`${site}#lens=guide&motion=reduced`)
  await page.getByRole('button', { name: /^One lecture/ }).click()
  await page
    .getByRole('region', { name: 'In a row' })
    .getByRole('button', { name: 'Why a majority?' })
    .click()
  await told(page)
  for (let stop = 1; stop <= 4; stop++) {
    await next(page).click()
    await told(page)
  }
  await expect(page).toHaveURL(/#playlist=one-lecture&scene=first-election&motion=reduced$/)

  await test.step('its address alone begins with the first', async () => {
    await page.goto('about:blank')
    await page.goto(`${site}#playlist=five-minutes&motion=reduced`)
    await told(page)
    await expect(page).toHaveURL(/#playlist=five-minutes&scene=two-copies&motion=reduced$/)
  })
})

test('an exercise is found, solved by pointer, and its link judged by the command line', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await page.getByRole('searchbox').fill('n3 the leader')
  await page
    .getByRole('tabpanel', { name: 'Guide' })
    .getByRole('button', { name: /^Make n3 the leader/ })
    .click()
  const exercise = page.getByRole('region', { name: 'Exercise' })
  await expect(exercise).toContainText('all five members are up')
  await expect(page).toHaveURL(/#exercise=n3-leads$/)
  await exercise.getByRole('button', { name: 'Hint' }).click()
  await expect(exercise).toContainText('vote for nobody else')

  await page.getByRole('button', { name: /^n3, follower/ }).click()
  await page.getByRole('tab', { name: 'Members' }).click()
  await page.getByRole('button', { name: 'Hand over to n3' }).click()
  await advance(page, 2)
  await expect(exercise).toContainText('Solved.', { timeout: 20_000 })
  await exercise.getByRole('button', { name: 'Copy my solution' }).click()
  await expect(page.getByRole('status').filter({ hasText: 'Copied' })).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  let judged = ''
  await main(['grade', `Ada ${link}`], { out: (text) => (judged += text), err: () => undefined })
  expect(judged).toMatch(/^Ada +n3-leads +solved after \S+ s in 1 action\n$/)

  await test.step('a reload goes on with it, and the guide remembers', async () => {
    await page.reload()
    await expect(exercise).toContainText('Solved.')
    await page.getByRole('banner').getByRole('button', { name: 'Guide' }).click()
    await expect(page.locator('[data-exercise]')).toHaveCount(0)
    await page.getByRole('searchbox').fill('n3 the leader')
    await expect(page.getByRole('button', { name: 'Make n3 the leader solved' })).toBeVisible()
  })
})

test.describe('on a phone, in Chinese', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, locale: 'zh-CN' })

  test('in an exercise the task makes room for what the run says, and for the way back', async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#exercise=undisturbed`)
    const exercise = page.getByRole('region', { name: '练习' })
    await expect(page.locator('[data-exercise=trying]')).toBeVisible()
    await page.locator('button[data-member=n2]').tap()
    await page
      .getByRole('button', { name: /^(宕机|崩溃)$/ })
      .first()
      .tap()
    await expect(exercise.locator('[data-said]')).toBeHidden()
    await exercise.getByRole('button', { name: '撤销' }).tap()
    await expect(exercise.locator('[data-said]')).toBeVisible()
  })

  test('what two taps need in time waits for the second one', async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await page.goto(`${site}#exercise=three-disks`)
    await expect(page.locator('[data-exercise=trying]')).toBeVisible()
    await page.locator('[aria-keyshortcuts=e]').tap()
    await page.getByRole('button', { name: /^你，客户端/ }).tap()
    await page.getByRole('textbox', { name: '键' }).fill('color')
    await page.getByRole('textbox', { name: '值' }).fill('red')
    await page.getByRole('button', { name: '发送' }).tap()
    // It has the write, and the answers are on their way.
    await page.getByRole('button', { name: /^n3，领导者，.*日志到 13/ }).tap()
    await expect(page.getByText('等你操作')).toBeVisible()
    await page.getByRole('button', { name: '宕机', exact: true }).tap()
    await expect(page.locator('[data-exercise=solved]')).toBeVisible({ timeout: 20_000 })
  })

  test('what a search finds comes into sight', async ({ page, site }) => {
    await page.goto(site)
    await page.getByRole('searchbox').fill('只剩一台还能读吗')
    await expect(page.getByRole('button', { name: '什么时候会读到旧值？' })).toBeInViewport({ ratio: 1 })
  })

  test('a lesson by taps', async ({ page, site }) => {
    await page.goto(`${site}#lesson=why-a-majority&motion=reduced`)
    await told(page)
    for (let i = 0; i < 3; i++) {
      await next(page).tap()
      await told(page)
    }
    const choices = page.getByRole('group', { name: '选项' }).getByRole('button')
    const story = page.getByRole('region', { name: '讲解' })
    await choices.nth(2).tap()
    await expect(story).toContainText('答对了：都不返回成功')
    const box = await next(page).boundingBox()
    expect((box?.y ?? 900) + (box?.height ?? 0)).toBeLessThanOrEqual(844)
    await page.getByRole('button', { name: '上一步' }).tap()
    await choices.nth(0).tap()
    await expect(story).toContainText('不对：都返回成功')

    await test.step('a phone on its side shows the picture beside the words', async () => {
      await page.setViewportSize({ width: 844, height: 390 })
      await expect.poll(async () => (await page.getByRole('main').boundingBox())?.height).toBeGreaterThan(300)
      await expect(next(page)).toBeInViewport({ ratio: 1 })
      await page.setViewportSize({ width: 390, height: 844 })
    })

    await test.step('whoever leaves it to play alone has a picture as large as a hand needs', async () => {
      await page.getByRole('heading', { level: 2 }).getByRole('button').tap()
      await expect(page.getByText('Esc')).toBeHidden()
      await page.getByRole('button', { name: '从这里自己玩' }).tap()
      await expect(story).toHaveCount(0)
      const picture = await page.getByRole('main').boundingBox()
      expect(picture?.height).toBeGreaterThan(280)
    })
  })
})

for (const [lang, see, code] of [
  ['en', 'See it happen', 'The code that decided'],
  ['zh', '看演示', '做出决定的代码'],
] as const) {
  test(`a why-card shows the code that decided, and opens the scene that shows the same thing happen (${lang})`, async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#seed=12&t=1.4s&play=0&motion=reduced&lang=${lang}`)
    // Of a sentence in the narration.
    await page.getByRole('button', { name: /\bw$/ }).waitFor()
    await page.keyboard.press('w')
    await page.getByRole('article').getByRole('button', { name: code }).click()
    await expect(page.getByRole('article').getByRole('figure')).toContainText('this.matchTerm(at)true')
    await page.getByRole('article').getByRole('button', { name: see }).click()
    await told(page)
    await expect(page).toHaveURL(new RegExp(`#scene=[\\w-]+&lang=${lang}&motion=reduced$`))
    await expect(page.getByRole('article')).toHaveCount(0)
  })
}

test('a scene and an exercise of the same name are two addresses', async ({ page, site }) => {
  await page.goto(`${site}#scene=two-leaders&motion=reduced`)
  await told(page)
  await page.evaluate(() => (location.hash = '#exercise=two-leaders'))
  await expect(page.locator('[data-exercise=trying]')).toBeVisible()
})
