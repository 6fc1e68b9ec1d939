/** A documentation page with figures in it, for the tests of `<etcd-scope>`. */
import type { FrameLocator, Locator, Page } from '@playwright/test'

import type { EtcdScopeElement, MomentSnapshot } from '../src/embed/api.d.ts'
import { expect } from './site.ts'

export interface HostPageOptions {
  readonly css?: string
  readonly headers?: Readonly<Record<string, string>>
}

/** Opens a page next to the site's files, with the snippet's two tags and then `body`. Does not wait for it to load. */
export async function openHostPage(
  page: Page,
  site: string,
  body: string,
  { css = '', headers = {} }: HostPageOptions = {},
): Promise<void> {
  const html = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
    <title>Docs</title><link rel="stylesheet" href="etcd-scope.css"><link rel="stylesheet" href="docs/theme.css">
    <script src="etcd-scope.js" defer></script>${body}`
  const theme = `body{max-width:688px;margin:auto;font:16px/1.5 sans-serif}hr{height:3000px;border:0}${css}`
  await page.route(`${site}docs/theme.css`, (route) =>
    route.fulfill({ contentType: 'text/css', body: theme }),
  )
  await page.route(`${site}host.html`, (route) =>
    route.fulfill({ contentType: 'text/html', headers, body: html }),
  )
  await page.goto(`${site}host.html`, { waitUntil: 'domcontentloaded' })
}

export function locateFrame(figure: Locator): FrameLocator {
  return figure.locator('iframe').contentFrame()
}

/** Waits until a figure shows its frame. Unlike a call, this does not wake it. */
export async function expectLive(figure: Locator): Promise<void> {
  await expect(figure.locator('iframe:not([inert])')).toBeAttached()
}

export function readFigureState(figure: Locator): Promise<MomentSnapshot> {
  return figure.evaluate((element: EtcdScopeElement) => element.state())
}
