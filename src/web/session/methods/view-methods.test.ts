import { expect, test } from 'vitest'

import { createHealthyTestWorld } from '../../../../tests/support/worlds.ts'
import { START_POS } from '../../../model/position.ts'
import { repairView } from '../store/repair-view.ts'
import { createAppStore } from '../store/app-store.ts'
import type { UiViewState } from '../store/app-state.ts'
import { createInitialAppState } from '../store/initial-state.ts'
import { createViewHandlers } from './view-methods.ts'
import { LOGS_VIEW, createView } from '../../../model/view.ts'

const N1 = { kind: 'member', member: 'n1' } as const
const N3 = { kind: 'member', member: 'n3' } as const
const WAL = { stage: { kind: 'wal', member: 'n1' }, selection: N1 } as const

test.each<
  [
    string,
    Partial<UiViewState>,
    (handlers: ReturnType<typeof createViewHandlers>) => void,
    Partial<UiViewState>,
  ]
>([
  [
    'Inside opens the leader',
    {},
    (m) => m.switchView({ view: 'inside' }),
    { stage: createView('inside', 'n2') },
  ],
  [
    'Inside prefers the selection',
    { selection: N3 },
    (m) => m.switchView({ view: 'inside' }),
    { stage: createView('inside', 'n3') },
  ],
  [
    'another member keeps the close-up',
    WAL,
    (m) => m.lookInside({ member: 'n3' }),
    { stage: createView('wal', 'n3'), selection: null },
  ],
  ['the same member keeps the selection', WAL, (m) => m.lookInside({ member: 'n1' }), WAL],
  [
    'the overview can be asked for',
    WAL,
    (m) => m.lookInside({ member: 'n1', closeUp: 'inside' }),
    { stage: createView('inside', 'n1') },
  ],
  [
    'a missing member gives way to the leader',
    {},
    (m) => m.lookInside({ member: 'n9' }),
    { stage: createView('inside', 'n2') },
  ],
  [
    'closing returns to Logs',
    { stage: LOGS_VIEW },
    (m) => ['n1', 'n3', null].forEach((member) => m.lookInside({ member })),
    { stage: LOGS_VIEW },
  ],
  ['Logs closes the member', WAL, (m) => m.switchView({ view: 'logs' }), { stage: LOGS_VIEW }],
  [
    'Logs follows the newest entries',
    { logsEnd: 4 },
    (m) => m.switchView({ view: 'logs' }),
    { logsEnd: null },
  ],
  ['a panel opens Details', {}, (m) => m.setView({ view: { panel: 'disk' } }), { isDetailsOpen: true }],
  [
    'a theme does not',
    {},
    (m) => m.setView({ view: { theme: 'dark' } }),
    { theme: 'dark', isDetailsOpen: false },
  ],
])('%s', (_, view, act, expected) => {
  const moment = { pos: START_POS, hash: '', world: createHealthyTestWorld(3), events: [] }
  const store = createAppStore({ ...createInitialAppState(view), moment }, (state) =>
    repairView(state, false),
  )
  act(createViewHandlers(store))
  expect(store.getState().view).toMatchObject(expected)
})
