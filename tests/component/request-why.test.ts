import { expect, test } from 'vitest'

import { openPage } from '../support/page/open-page.ts'
import { clickButton } from '../support/page/user-actions.ts'

const START = 'set members=3\ncampaign n1\nwait until healthy\netcdctl put a 1\n'

test.each([
  [
    'crash n1\netcdctl put a 2 --endpoints=n2 &\nwait 3s\ncrash n3\nwait 3s',
    'Forwarded to n1, which was down',
    '?n2 forwarded it to n1, which was down, and Raft does not resend it. The timeout',
  ],
  [
    'crash n1\ncrash n2\ncrash n3\nrestart n2\nwait 3s\netcdctl get a --consistency=s --endpoints=n2',
    'n2 had reached no majority since its start',
    'and serves no client until it does. n2 could not reach a majority.',
  ],
  [
    'partition n2 | n1 n3\netcdctl put a 2 --endpoints=n2 &\nwait 500ms\nheal\nwait 6s',
    'n2 could not reach a majority',
    'n2 forwarded it to n1, but their link was cut',
  ],
  ['crash n2\netcdctl put a 2 --endpoints=n2', 'n2 was down', 'There was no connection to n2. n2 was down.'],
  ['etcdctl put a 2\netcdctl compact 3\netcdctl get a --rev=2', 'compacted', 'The history before revision 3'],
  ['etcdctl get a --rev=9', 'future revision', 'newest revision was 2.'],
  ['etcdctl lease revoke 1f', 'Refused', 'The lease has expired, was revoked, or was never granted.'],
])('after %j, the row says %j, and Why? says more', async (script, row, why) => {
  const page = await openPage('#seed=1&play=0&motion=reduced')
  await page.call((api) => api.load({ script: START + script }))
  const list = page.getByRole('region', { name: 'What happened' })
  const head = [...list.querySelectorAll('[data-row]')].findLast(({ textContent }) =>
    textContent.includes('→'),
  )!
  expect(head).toHaveTextContent(row)
  await page.user.click(head)
  await clickButton(page, /^Why/, list)
  expect(page.getByRole('article')).toHaveTextContent(why)
})
