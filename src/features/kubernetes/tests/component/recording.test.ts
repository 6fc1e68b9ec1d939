import { expect, test } from 'vitest'

import { DEFAULT_RECORDING } from '../../../../model/recording/default-recordings.ts'
import { readSession } from '../../../../node/read-guide.ts'
import { decodeSessionRecording } from '../../../../story/recorded-session.ts'
import { openPage } from '../../../../../tests/support/page/open-page.ts'
import {
  clickTab,
  getMemberButton,
  readInputs,
  readStatuses,
  readStoryState,
  runLine,
} from '../../../../../tests/support/page/user-actions.ts'

test('the reader can seek to the end of the recording, but cannot change it, share it or take it to the playground', async () => {
  const source = /Recorded from a real Kubernetes/
  const error = /Kubernetes cannot react to you in a recording.*npm run serve/
  const page = await openPage('#scene=kubernetes-apply&step=3', { reducedMotion: true })
  const { length } = readInputs(page)
  expect(page.document.body).toHaveTextContent(source)
  await page.call((api) => api.seek('3000s'))
  expect(readStoryState(page)).toBe('takenOver')
  await page.call((api) => api.play())
  expect(page.getByRole('button', { name: 'Play' })).toBeVisible()
  const { end } = decodeSessionRecording(readSession('kubernetes-apply')!)
  expect(Number.parseFloat(page.api.state().at)).toBeCloseTo(end!.at / 1e6, 2)

  await clickTab(page, 'Cluster')
  await page.user.click(getMemberButton(page, 'n2'))
  await page.user.keyboard('kpn{Control>}z{/Control}')
  expect(page.queryAllByRole('button', { name: /^(Crash|Write)/ })).toEqual([])
  const { exit, stderr } = await runLine(page, 'crash n1')
  expect([exit, stderr]).toEqual([2, expect.stringMatching(error)])
  expect(readStatuses(page)).toMatch(error)
  expect(readInputs(page).length).toBe(length)
  expect(new URL(page.api.link()).hash).toBe('#scene=kubernetes-apply&step=3')
  expect(page.hash).not.toMatch(/[#&]r=/)

  await page.user.click(page.getByRole('link', { name: 'etcdscope' }))
  expect(readInputs(page).length).toBe(DEFAULT_RECORDING.inputs.length)
  expect(await runLine(page, 'crash n1')).toMatchObject({ exit: 0 })
  expect(page.document.body).not.toHaveTextContent(source)
})
