import { expect, test } from 'vitest'

import { START_POS } from '../../../model/position.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import type { UiViewState } from '../store/app-state.ts'
import { createInitialAppState } from '../store/initial-state.ts'
import { formatMomentUrlHash } from './format-url.ts'
import { sideViewToViewState } from '../store/side-view-state.ts'
import { createView } from '../../../model/view.ts'

const show = (view: string, ...args: string[]) => sideViewToViewState({ view, args })

test.each<[Partial<UiViewState>, string]>([
  [{ panel: 'disk', showsNotation: true }, ''],
  [{ isDetailsOpen: true }, 'panel=console'],
  [
    { stage: createView('inside', 'n1'), selection: { kind: 'member', member: 'n2' } },
    'view=inside member=n1 select=member:n2',
  ],
  [
    { stage: createView('inside', 'n1'), selection: { kind: 'entry', member: 'n1', index: 4, term: 2 } },
    'view=inside select=entry:n1:4',
  ],
  [show('logs'), 'view=logs'],
  [show('terms'), 'view=logs notation=1'],
  [show('sequence'), 'view=sequence'],
  [{ ...show('wal', 'n2'), isDetailsOpen: true }, 'view=wal panel=disk select=member:n2'],
])('the link of view %# is paused, and names only what is on screen', (view, expected) => {
  const hash = formatMomentUrlHash(createInitialAppState(view), DEFAULT_RECORDING, START_POS)
  const pairs = decodeURIComponent(hash)
    .split('&')
    .filter((pair) => !/^([vtr]|inputs)=/.test(pair))
  expect(pairs.join(' ')).toBe(`${expected} play=0`.trim())
})
