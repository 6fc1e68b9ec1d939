import { expect, test } from 'vitest'

import { ADD_MEMBER, startActingWorker, storageGoal } from '../../../tests/support/acting-worker.ts'
import type { Input } from '../../model/input/input.ts'

const WRITE_TEN = storageGoal('write-ten')
const crash = (member: string): Input => ({ kind: 'crash', member })
const puts = (count: number): string[] => Array.from({ length: count }, () => 'put')

test.each([false, true])(
  'three overlapping actions finish, and are undone and redone one by one (reload: %s)',
  (reloads) => {
    const worker = startActingWorker()
    worker.plan(WRITE_TEN)
    worker.plan(WRITE_TEN)
    worker.act(crash('n2'))
    const { recording } = worker.state()
    if (reloads) worker.reload()
    for (const left of [['crash', ...puts(20)], puts(20), puts(10)]) {
      expect(worker.verbs().toSorted()).toEqual(left)
      worker.undo()
    }
    expect(worker.verbs()).toEqual([])
    for (let i = 0; i < 3; i++) worker.redo()
    expect(worker.state().recording).toEqual(recording)
  },
)

test('acting after a rewind discards only the actions that had not begun', () => {
  const worker = startActingWorker()
  worker.plan(WRITE_TEN)
  worker.skip(300)
  worker.plan(ADD_MEMBER)
  worker.skip(-170)
  worker.act(crash('n1'))
  expect(worker.verbs()).toEqual([...puts(3), 'crash', ...puts(7)])
  const later = worker.replay().replies.filter(({ at }) => at > worker.state().pos.at + 30_000)
  expect(later.filter(({ status }) => status === 'ok')).toHaveLength(7)
})

test.each(['write-ten', 'lease', 'fill-page', 'torn-write'] as const)(
  '%s does not repair the cluster',
  (action) => {
    const worker = startActingWorker()
    worker.act(...['n2', 'n3', 'n4', 'n5'].map(crash))
    worker.plan(storageGoal(action))
    worker.act(crash('n1'))
    expect(worker.plan(storageGoal(action))).toEqual({ why: 'nobody-runs' })
    expect(worker.verbs()).not.toContain('restart')
  },
)

test('a replacement that would have failed completes if the quorum returns in time', () => {
  const worker = startActingWorker()
  worker.plan({ kind: 'remove-member', member: 'n1', replace: true })
  worker.act(...['n2', 'n4', 'n5'].map((member): Input => ({ kind: 'pause', member })))
  expect(worker.verbs()).not.toContain('member-add')
  worker.act(...['n2', 'n4', 'n5'].map((member): Input => ({ kind: 'resume', member })))
  expect(worker.verbs().slice(-2)).toEqual(['member-add', 'start'])
})

test.each(['act', 'watched', 'unwatched', 'console'])(
  'a start waits for the addition before it (%s)',
  (how) => {
    const worker = startActingWorker()
    worker.plan({ kind: 'add-member', learner: false, start: false })
    if (how === 'act') worker.act({ kind: 'start', member: 'n6' })
    else worker.line('start n6', { watch: how !== 'unwatched', typed: how === 'console' })
    worker.act(crash('n2'))
    expect(worker.verbs().slice(1)).toEqual(how === 'unwatched' ? ['start', 'crash'] : ['crash', 'start'])
  },
)

test('a watched line waits for the one before it, but not for a stream, and faults and scheduled lines go first', () => {
  const worker = startActingWorker()
  worker.line('etcdctl watch a')
  worker.line('etcdctl put a 1')
  expect(worker.line('etcdctl get a --consistency=s')).toMatchObject({ stdout: 'a\n1\n', exit: 0 })
  worker.line('crash n5')
  worker.line('etcdctl del b', { isScheduled: true })
  expect(worker.verbs().filter((verb) => verb !== 'put')).toEqual(['watch', 'crash', 'del', 'get'])
  expect(worker.state().recording.inputs.at(-1)!.pos.at - worker.state().pos.at).toBeLessThan(500_000)
})

test('an action that has already happened adds no input and no undo step', () => {
  const worker = startActingWorker()
  const faults: Input[] = [
    crash('n2'),
    { kind: 'cut', from: 'n1', to: 'n2' },
    { kind: 'partition', groups: [['n2'], ['n1', 'n3', 'n4', 'n5']] },
  ]
  const replace = { kind: 'remove-member', member: 'n2', replace: true } as const
  expect(worker.act({ kind: 'heal' })).toEqual(worker.state().pos)
  worker.act(...faults)
  worker.plan(replace)
  const { recording, undoPoints, pos } = worker.state()
  expect(worker.act(...faults, { kind: 'restart', member: 'n1' }, { kind: 'start', member: 'n6' })).toEqual(
    pos,
  )
  expect(worker.plan(replace)).toMatchObject({ kind: 'planned', steps: [] })
  expect(worker.line('crash n2')).toMatchObject({ exit: 1 })
  expect(worker.state()).toMatchObject({ recording, undoPoints })
  worker.act(crash('n2'), crash('n4'))
  expect(worker.verbs().filter((verb) => verb === 'crash')).toHaveLength(2)
})
