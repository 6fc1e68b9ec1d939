import { expect, type Page } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

import {
  getCodeBlockSetup,
  diffAgainstCapturedOutput,
  DOCS_PAGE_FIXTURES,
  buildCodeBlockText,
  DOCS_PROMPT_ANSWERS,
  type DocsPageFixture,
} from '../tests/docs-pages.ts'

/**
 * Helpers that turn etcd's documentation pages into Markdown for any static site generator, and run their code blocks
 * from top to bottom.
 */

const FENCE = /^( *)```.*\n[^]*?^ *```$/gm

/**
 * Returns the Markdown of a documentation page, with each code block wrapped in a numbered `<div>`. If `website` is the
 * path of a checkout of etcd's website, the blocks are copied verbatim from it.
 */
export function buildDocsMarkdown(name: string, website?: string): string {
  const { release, blocks } = DOCS_PAGE_FIXTURES[name] as DocsPageFixture
  const source =
    website === undefined ? null : readFileSync(join(website, 'content/en/docs/v3.6', `${name}.md`), 'utf8')
  const websiteFences = [...(source ?? '').matchAll(FENCE)].map(([fence, indent = '']) =>
    fence.replace(new RegExp(`^${indent}`, 'gm'), ''),
  )
  const wrapped = Object.keys(blocks)
    .map(Number)
    .map((number) => {
      const before = getCodeBlockSetup(name, number)
      const fence = websiteFences[number - 1] ?? `\`\`\`bash\n${buildCodeBlockText(name, number)}\n\`\`\``
      return `Block ${number}:\n\n<div id="block-${number}"${before === null ? '' : ` data-before="${before}"`}>\n\n${fence}\n\n</div>\n`
    })
  return `---\ntitle: ${name}\n---\n\n<div data-etcd-release="${release}"></div>\n\n${wrapped.join('\n')}`
}

export interface DocsBlockResult {
  readonly number: number
  readonly outcome: 'as captured' | 'run, with nothing captured' | 'without a button' | 'otherwise'
  /** How the output differs from the captured output of real etcd. Empty if it does not. */
  readonly difference: string
}

/** Clicks Run on every code block of a documentation page in order, and compares each output with that of real etcd. */
export async function runDocsPage(page: Page, name: string): Promise<readonly DocsBlockResult[]> {
  const results: DocsBlockResult[] = []
  await page.locator('etcd-run button').first().waitFor()
  for (const number of Object.keys((DOCS_PAGE_FIXTURES[name] as DocsPageFixture).blocks).map(Number)) {
    const block = page.locator(`#block-${number} etcd-run`)
    if ((await block.count()) === 0) {
      const needsButton =
        diffAgainstCapturedOutput(name, number, []) && buildCodeBlockText(name, number).includes('etcdctl')
      results.push({ number, outcome: 'without a button', difference: needsButton ? 'it has no button' : '' })
      continue
    }
    await block.getByRole('button', { name: /^Run \S/ }).click()
    await block.getByRole('button', { name: 'Start over' }).waitFor()
    for (const text of DOCS_PROMPT_ANSWERS[`${name} ${number}`] ?? []) {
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
    const difference = diffAgainstCapturedOutput(name, number, printed)
    const outcome =
      difference === null ? 'run, with nothing captured' : difference === '' ? 'as captured' : 'otherwise'
    results.push({ number, outcome, difference: difference ?? '' })
  }
  return results
}
