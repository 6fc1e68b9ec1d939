import { expect, test } from 'vitest'

import type { StorageView } from '../../../../model/frames/storage.ts'
import type { MemberView } from '../../../../model/frames/world.ts'
import { createStaticSession, renderHook } from '../../../../../tests/support/static-session.tsx'
import { createTestMemberView, createTestWorld } from '../../../../../tests/support/worlds.ts'
import { moveRevisionLine, sendRevisionLine, startRevisionLine } from './revision-line.ts'
import { useCloseUpActions } from './use-close-up-actions.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { createView } from '../../../../model/view.ts'

const LEARNER = { isLearner: true, isVoter: false }
/** Revisions 2 to 7, of which the last deletes `a`. */
const rows = ['c', 'b', 'd', 'b', 'a', 'a'].map((key, i) => ({
  main: i + 2,
  sub: 0,
  key,
  value: i === 5 ? null : '1',
}))

interface Extras {
  readonly selection?: AppSelection | null
  readonly hasAlarm?: boolean
}

/** Opens n1, a follower of n2. */
function open(
  changes: Partial<MemberView> = {},
  compacted = 0,
  { selection = null, hasAlarm = false }: Extras = {},
) {
  const world = createTestWorld([createTestMemberView('n1', changes), createTestMemberView('n2')])
  const history = {
    rows,
    compacted,
    revision: 7,
    rowCount: 6,
    watches: [],
    columns: [],
    olderRows: 0,
    newerRows: 0,
  }
  const storage = {
    member: 'n1',
    memory: history,
    db: { ...history, quota: { hasAlarm } },
    revisions: history,
  } as unknown as StorageView
  const session = createStaticSession(
    world,
    { stage: createView('inside', 'n1'), motion: 'reduced', selection },
    storage,
  )
  const actions = Object.values(renderHook(() => useCloseUpActions('n1'), session)).flat()
  const press = (label: string) => actions.find((action) => action.label === label)?.run()
  return { session, actions, press, line: () => session.store.getState().view.line }
}

test.each<[string, Partial<MemberView>, object]>([
  ['Delete “b”', {}, { request: { verb: 'del', key: 'b' }, to: ['n1'] }],
  ['Delete “b”', LEARNER, { to: ['n2'] }],
  ['Delete “b”', { status: 'paused' }, { to: ['n2'] }],
  ['Look up “c”', {}, { request: { verb: 'get', key: 'c', serializable: true } }],
  ['Watch “b”', {}, { request: { verb: 'watch', key: 'b', revision: 0 } }],
  ['Compact all history', {}, { request: { verb: 'compaction', revision: 7 } }],
])('%s with %j sends %j', (label, changes, input) => {
  const { session, press } = open(changes, 2)
  press(label)
  expect(session.sent).toMatchObject([input])
})

test('the buttons act on the key of a selected value', () => {
  const { actions } = open({}, 0, {
    selection: { kind: 'entry', member: 'n1', index: 9, term: 1, revision: 4 },
  })
  const labels = actions.map(({ label }) => label)
  expect(labels).toEqual(expect.arrayContaining(['Delete “d”', 'Watch “d”', 'Look up “d”']))
})

test('an alarm offers to defragment every member, and to disarm it', () => {
  const ids = open({}, 0, { hasAlarm: true }).actions.map(({ id }) => id)
  expect(ids.slice(-2)).toEqual(['defragmentAll', 'disarm'])
})

test.each<[Partial<MemberView>, number, string]>([
  [{}, 6, ''],
  [{}, 7, 'compaction'],
  [LEARNER, 0, 'watch get compaction defragment'],
  [{ status: 'down' }, 0, 'torn-write watch lease fill-page get compaction defragment'],
])('a member with %j, compacted at %i, disables "%s"', (changes, compacted, ids) => {
  const disabled = open(changes, compacted).actions.filter(({ isDisabled }) => isDisabled)
  expect(disabled.map(({ id }) => id).join(' ')).toBe(ids)
})

test.each([
  ['read', 4, 1, { request: { verb: 'get', key: 'b', revision: 7 }, to: ['n1'] }],
  ['compact', 5, 4, { request: { verb: 'compaction', revision: 7 }, to: ['n2'] }],
] as const)(
  'on a learner compacted at 3, the %s line starts at %i and goes from %i to 7',
  (kind, start, min, input) => {
    const { session, line } = open(LEARNER, 3)
    startRevisionLine(session, kind)
    expect(line()).toMatchObject({ kind, revision: start })
    moveRevisionLine(session, kind, -Infinity)
    expect(line()?.revision).toBe(min)
    moveRevisionLine(session, kind, Infinity)
    sendRevisionLine(session, line()!)
    expect(session.sent).toMatchObject([input])
  },
)
