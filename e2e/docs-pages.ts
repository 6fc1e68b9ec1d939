import { expect, type Page } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

import { beforeOf, differenceOf, DOCS_PAGES, textOf, TYPED, type DocsPage } from '../tests/docs-pages.ts'

/** Pages of etcd's documentation for any maker of sites, and a reader who runs them from top to bottom. */

const FENCE = /^( *)```.*\n[^]*?^ *```$/gm

/** `website`: a checkout of etcd's site, whose blocks are then taken letter for letter. Each stands in a `<div>` that has its number. */
export function markdownOf(name: string, website?: string): string {
  const { release, blocks } = DOCS_PAGES[name] as DocsPage
  const source =
    website === undefined ? null : readFileSync(join(website, 'content/en/docs/v3.6', `${name}.md`), 'utf8')
  const own = [...(source ?? '').matchAll(FENCE)].map(([fence, indent = '']) =>
    fence.replace(new RegExp(`^${indent}`, 'gm'), ''),
  )
  const wrapped = Object.keys(blocks)
    .map(Number)
    .map((number) => {
      const before = beforeOf(name, number)
      const fence = own[number - 1] ?? `\`\`\`bash\n${textOf(name, number)}\n\`\`\``
      return `Block ${number}:\n\n<div id="block-${number}"${before === null ? '' : ` data-before="${before}"`}>\n\n${fence}\n\n</div>\n`
    })
  return `---\ntitle: ${name}\n---\n\n<div data-etcd-release="${release}"></div>\n\n${wrapped.join('\n')}`
}

export interface Ran {
  readonly number: number
  readonly outcome: 'as captured' | 'run, with nothing captured' | 'without a button' | 'otherwise'
  /** '' when nothing is wrong. */
  readonly difference: string
}

export async function runPage(page: Page, name: string): Promise<readonly Ran[]> {
  const ran: Ran[] = []
  await page.locator('etcd-run button').first().waitFor()
  for (const number of Object.keys((DOCS_PAGES[name] as DocsPage).blocks).map(Number)) {
    const block = page.locator(`#block-${number} etcd-run`)
    if ((await block.count()) === 0) {
      const isOwed = differenceOf(name, number, []) && textOf(name, number).includes('etcdctl')
      ran.push({ number, outcome: 'without a button', difference: isOwed ? 'it has no button' : '' })
      continue
    }
    await block.getByRole('button', { name: /^Run \S/ }).click()
    await block.getByRole('button', { name: 'Start over' }).waitFor()
    for (const text of TYPED[`${name} ${number}`] ?? []) {
      const before = await block.getByRole('log').textContent()
      await block.locator('input').fill(text)
      await block.locator('input').press('Enter')
      await expect.poll(() => block.getByRole('log').textContent()).not.toBe(before)
    }
    const stop = block.getByRole('button', { name: 'Stop', exact: true })
    if (await stop.isVisible()) await stop.click()
    await stop.waitFor({ state: 'hidden' })
    const lines = await block
      .getByRole('log')
      .evaluate((log) =>
        [...log.children].map((line) =>
          ['.command', '.out', '.err'].map((kind) =>
            [...line.querySelectorAll(kind)].map(({ textContent }) => textContent).join(''),
          ),
        ),
      )
    const printed = lines.map(([typed = '', stdout = '', stderr = '']) => ({
      command: typed.slice(2),
      stdout,
      stderr,
    }))
    const difference = differenceOf(name, number, printed)
    const outcome =
      difference === null ? 'run, with nothing captured' : difference === '' ? 'as captured' : 'otherwise'
    ran.push({ number, outcome, difference: difference ?? '' })
  }
  return ran
}
