import { expect as expectSoon } from '@playwright/test'
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { test } from 'vitest'

import { chromiumBinary } from '../../../../../tests/conformance/chromium.ts'
import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import { realEtcdBinary } from '../../../../../tests/conformance/programs.ts'
import { defaultPatchRelease } from '../../../../model/releases/release-name.ts'
import { startServeProcess } from '../../../../../tests/support/serve-process.ts'

const TIMEOUT_MILLIS = 180_000
const expect = expectSoon.configure({ timeout: TIMEOUT_MILLIS })

test('a put from real etcdctl appears on the stage, and Crash closes the member’s port', async (context) => {
  const { dir } = await installBinaryOrSkip(context, realEtcdBinary(defaultPatchRelease('3.6')))
  const browser = await installBinaryOrSkip(
    context,
    chromiumBinary((launched) => context.onTestFinished(() => launched.close())),
  )
  const serve = await startServeProcess()
  context.onTestFinished(async () => {
    await serve.stop()
  })
  const etcdctl = (...args: string[]) =>
    promisify(execFile)(join(dir, 'etcdctl'), [`--endpoints=${serve.endpoints[0]}`, ...args])
  const page = await browser.newPage()
  page.setDefaultTimeout(TIMEOUT_MILLIS)
  await page.goto(serve.url)
  await expect(page.getByText('Live', { exact: true })).toBeVisible()

  expect((await etcdctl('--command-timeout=60s', '--dial-timeout=60s', 'put', 'color', 'red')).stdout).toBe(
    'OK\n',
  )
  const row = page.getByRole('button', { name: /^put color red ?· @grpc-go/ })
  await expect(row).toContainText('Saved')
  // The stage is a canvas while it plays, and SVG when it pauses on a row.
  await row.click()
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await expect(page.getByRole('main')).toContainText('color=red')

  await page.getByRole('button', { name: 'Crash n1' }).click()
  await expect(page.getByRole('button', { name: /^n1, down/ })).toBeVisible()
  await expect(etcdctl('get', 'color')).rejects.toThrow('connection refused')
})
