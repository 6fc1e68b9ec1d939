import { expect, test } from 'vitest'

import { listGoalItems } from './exercise.ts'
import { parseStoryCondition } from './conditions/parse-condition.ts'
import { parseStoryLine } from './page/script-line.ts'

function parseGoal(text: string) {
  const action = parseStoryLine({ text: `goal ${text}`, line: 1 })?.action
  return action?.kind === 'goal' ? [action.label, action.condition.text] : null
}

test.each([
  ['Make room: cp-2 is removed', 'Make room', 'cp-2 is removed'],
  ['Fix: n1 leads', 'Fix', 'n1 leads'],
  ['Step 1: don\'t lose "a" and recover: n1 leads', 'Step 1: don\'t lose "a" and recover', 'n1 leads'],
  ['恢复集群：n1 leads', '恢复集群', 'n1 leads'],
  ['Break it: "get" fails with "etcdserver: no"', 'Break it', '"get" fails with "etcdserver: no"'],
  ['"get" fails with "etcdserver: no"', undefined, '"get" fails with "etcdserver: no"'],
])('the goal %s has the label %s', (text, label, condition) => {
  expect(parseGoal(text)).toEqual([label, condition])
})

test('a label must be short, and needs a valid condition', () => {
  expect(() => parseGoal(`${'a'.repeat(121)}: n1 leads`)).toThrow('1 to 120 characters')
  expect(() => parseGoal('Fix it: n1 laeds')).toThrow(/^(?!.*Fix it).*laeds/)
})

test('the conditions of a label are one item, which is reached when all of them are', () => {
  const goals = [
    { ...parseStoryCondition('n1 leads'), label: 'Recover' },
    { ...parseStoryCondition('n2 is up'), label: 'Recover' },
    parseStoryCondition('n3 is up'),
  ]
  const list = (...reached: boolean[]) => listGoalItems(goals, ({ text }) => text, reached)
  expect(list(false, true, true)).toEqual([
    { text: 'Recover', isReached: false },
    { text: 'n3 is up', isReached: true },
  ])
  expect(list(true, true, false).map(({ isReached }) => isReached)).toEqual([true, false])
})
