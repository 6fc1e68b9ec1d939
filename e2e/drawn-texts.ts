import type { Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/api.d.ts'

declare const etcdscope: Etcdscope

/** Returns the texts of the drawn marks of one kind, one per line. */
export async function readDrawnTexts(page: Page, kind: string): Promise<string> {
  const marks = await page.evaluate(() => etcdscope.drawn().marks)
  return marks.flatMap((mark) => (mark.kind === kind ? (mark.text ?? '') : [])).join('\n')
}
