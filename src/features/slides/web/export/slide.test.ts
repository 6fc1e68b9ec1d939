import { expect, onTestFinished, test } from 'vitest'

import { driveSession } from '../../../../../tests/support/session-driver.ts'
import { createExportSession, drawSlide } from './slide.ts'
import { LOGS_VIEW } from '../../../../model/view.ts'

test('a slide hides the hints that its page hides', async () => {
  const { session: page } = await driveSession({ play: false, view: { stage: LOGS_VIEW } })
  await page.act({ kind: 'crash', member: 'n1' })
  const at = page.playhead()
  const session = createExportSession(page, at, 'en')
  onTestFinished(() => [page, session].forEach((one) => one.dispose()))
  await session.settled()
  const listHints = async () => {
    const { marks } = await drawSlide(page, session, at, 'en')
    return marks.flatMap((mark) => (mark.kind === 'text' && mark.text.match(/3 needed|survivable/g)) || [])
  }
  expect(await listHints()).toEqual(['3 needed', 'survivable'])
  page.store.setState({ route: { page: 'learn' } })
  expect(await listHints()).toEqual([])
})
