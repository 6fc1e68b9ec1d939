import { expect, test } from 'vitest'
import { createActor } from 'xstate'

import { stepMachine, type StepMachineEvent } from './step-machine.ts'
import { type StepSequence, chainSteps, type Step } from './step.ts'

const MOTION = {
  from: { at: 0, seq: 0 },
  to: { at: 1, seq: 0 },
  beats: [{ until: 1, minMs: 0, maxMs: 1 }],
  caption: [{ kind: 'text', text: 'Look.', strong: false }],
} as const

/** Opens three steps, with changes to the first. There are no side effects, so a test sends their `DONE` itself. */
function open(isAutoplay: boolean, first: Partial<Step> = {}, kind: 'story' | 'action' = 'story') {
  const actor = createActor(stepMachine).start()
  const sequence = {
    kind,
    isAutoplay,
    steps: chainSteps([{ ...MOTION, ...first }, MOTION, MOTION]),
    planned: [],
  } as StepSequence
  actor.send({ type: 'OPEN', sequence })
  /** Sends events, and returns the state and the step's index. */
  const send = (...events: readonly (StepMachineEvent | 'DONE' | 'NEXT' | 'BACK' | 'RESUME')[]): string => {
    for (const event of events) actor.send(typeof event === 'string' ? { type: event } : event)
    const { value, context } = actor.getSnapshot()
    return `${value} ${context.index}`
  }
  return { actor, send }
}

test('with autoplay, each step moves and is read, and only the last one waits', () => {
  const { send } = open(true)
  expect([send(), send('DONE'), send('DONE'), send('DONE')]).toEqual([
    'moving 0',
    'seeking 0',
    'reading 0',
    'moving 1',
  ])
  expect(send('NEXT')).toBe('moving 2')
  expect(send('DONE', 'DONE', 'DONE', 'NEXT')).toBe('waiting 2')
  expect(send('RESUME')).toBe('closed 0')
})

test('a continuous step rests only for a subcaption', () => {
  expect(open(true, { isContinuous: true }).send('DONE')).toBe('moving 1')
  expect(open(true, { isContinuous: true, subcaption: MOTION.caption }).send('DONE', 'DONE')).toBe(
    'reading 0',
  )
})

test('Back suspends autoplay until Play', () => {
  const { send } = open(true)
  expect(send('NEXT', 'BACK', 'DONE')).toBe('waiting 0')
  expect(send('NEXT', 'DONE', 'DONE')).toBe('waiting 1')
  expect(send('RESUME', 'DONE', 'DONE')).toBe('reading 2')
})

test('a question stops autoplay, and takes only its own choices, once it rests', () => {
  const { actor, send } = open(true, { isQuestion: true, choices: [2] })
  expect(send({ type: 'CHOOSE', choice: 0 })).toBe('moving 0')
  expect(send('NEXT', 'DONE', 'DONE', { type: 'CHOOSE', choice: 1 })).toBe('waiting 0')
  expect(send({ type: 'CHOOSE', choice: 0 })).toBe('moving 2')
  expect(actor.getSnapshot().context.turn).toEqual({ index: 0, choice: 0 })
})

test('Next advances at once after a motion has ended or was skipped, and from a still', () => {
  expect(open(false).send('DONE', 'DONE', 'NEXT')).toBe('moving 1')
  expect(open(false).send('NEXT', 'DONE', 'NEXT')).toBe('moving 1')
  expect(open(false, { beats: [] }).send('DONE', 'NEXT')).toBe('moving 1')
})

test('steps that do not exist are ignored', () => {
  const { send } = open(false)
  expect(send('BACK', { type: 'GO', index: 3 }, { type: 'REPLAY', index: 3 })).toBe('moving 0')
  expect(send({ type: 'CLOSE' }, 'NEXT', { type: 'GO', index: 0 }, { type: 'REPLAY' })).toBe('closed 0')
})

test('an action returns to free play without a rest', () => {
  expect(open(true, { next: null }, 'action').send('DONE')).toBe('closed 0')
})
