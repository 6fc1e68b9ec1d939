import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createActor, SimulatedClock, type AnyStateNode } from 'xstate'

import type { ModeEvent } from './mode-events.ts'
import { armedTool, modesMachine, moves, playbackOf } from './modes.ts'
import { IDLE_AFTER_MS } from './playback.ts'
import { storyMachine } from './story-machine.ts'

function started(...events: readonly ModeEvent['type'][]) {
  const clock = new SimulatedClock()
  const actor = createActor(modesMachine, { clock })
  actor.start()
  const send = (type: ModeEvent['type']): void => actor.send({ type } as ModeEvent)
  events.forEach(send)
  return {
    clock,
    send,
    actor,
    mode: () => playbackOf(actor.getSnapshot()),
    state: () => actor.getSnapshot().value.playback,
    moves: () => moves(actor.getSnapshot()),
  }
}

test('a page without a sign of its reader pauses after three minutes, not before, and says that nobody was there', () => {
  const { clock, mode, state } = started('PLAY')
  clock.increment(IDLE_AFTER_MS - 1)
  expect(mode()).toBe('playing')
  clock.increment(1)
  expect(mode()).toBe('paused')
  expect(state()).toBe('idle')
})

test('a sign of the reader starts the idle clock again; one who comes back finds a paused page', () => {
  const { clock, send, mode, state } = started('PLAY')
  clock.increment(IDLE_AFTER_MS - 1)
  send('SIGN')
  clock.increment(IDLE_AFTER_MS - 1)
  expect(mode()).toBe('playing')
  clock.increment(1)
  send('SIGN')
  expect(state()).toBe('paused')
})

test('a hidden page stands still and plays on when it is seen again; a paused one stays paused', () => {
  const playing = started('PLAY', 'HIDE')
  expect([playing.mode(), playing.moves()]).toEqual(['paused', false])
  playing.send('SHOW')
  expect(playing.mode()).toBe('playing')
  expect(started('HIDE', 'SHOW').mode()).toBe('paused')
})

test.each([
  ['playing', ['PLAY', 'SCRUB_START']],
  ['paused', ['SCRUB_START']],
  ['playing', ['SCRUB_START', 'PLAY']],
  ['paused', ['PLAY', 'SCRUB_START', 'PAUSE']],
] as const)('a drag of the tape ends %s after %j', (end, events) => {
  const { send, mode } = started(...events)
  expect(mode()).toBe('scrubbing')
  send('SCRUB_END')
  expect(mode()).toBe(end)
})

test('only a new worker leads out of a halt', () => {
  const { send, mode } = started('PLAY', 'HALT', 'PLAY', 'SCRUB_START')
  expect(mode()).toBe('halted')
  send('REVIVE')
  expect(mode()).toBe('paused')
})

test.each([
  ['WRITE', 'WRITTEN'],
  ['CHOOSE', 'CHOSEN'],
  ['READ', 'LEAVE'],
  ['CHANGE', 'CHANGED'],
] as const)('a playing page waits from %s to %s', (begins, ends) => {
  const { send, mode, moves: goesOn } = started('PLAY', begins)
  expect([mode(), goesOn()]).toEqual(['playing', false])
  send(ends)
  expect(goesOn()).toBe(true)
})

test('time waits until the last reader has left', () => {
  const { send, moves: goesOn } = started('PLAY', 'READ', 'READ', 'LEAVE')
  expect(goesOn()).toBe(false)
  send('LEAVE')
  expect(goesOn()).toBe(true)
})

test('an armed tool is kept with what was picked, and gone when it is put down', () => {
  const { actor } = started('OFFER')
  actor.send({ type: 'ARM', tool: { kind: 'cut', from: null } })
  actor.send({ type: 'ARM', tool: { kind: 'cut', from: 'n1' } })
  expect(armedTool(actor.getSnapshot())).toEqual({ kind: 'cut', from: 'n1' })
  actor.send({ type: 'DISARM' })
  expect(armedTool(actor.getSnapshot())).toBeNull()
  expect(actor.getSnapshot().value.tool).toBe('away')
})

test.each([
  ['modes', Object.values(modesMachine.root.states)],
  ['story', [storyMachine.root]],
] as const)('the picture in the docs is the machine: %s', (_, regions) => {
  const doc = readFileSync(new URL('../../../../docs/modes.md', import.meta.url), 'utf8')
  expect(doc).toContain(['```mermaid', 'stateDiagram-v2', ...drawn(regions), '```'].join('\n'))
})

/** Regions of a machine, or a whole one, as composite states of a Mermaid state diagram. */
function drawn(regions: readonly AnyStateNode[]): readonly string[] {
  return regions.flatMap((region) => [
    `  state ${region.key} {`,
    `    [*] --> ${region.initial.target[0]?.key}`,
    ...Object.values(region.states).flatMap((state) =>
      [...arrows(state)].map(([to, events]) => `    ${state.key} --> ${to}: ${events.join(', ')}`),
    ),
    ...[...arrows(region)].map(
      ([to, events]) => `    note right of ${to}: ${events.join()} leads here from every state`,
    ),
    '  }',
  ])
}

/** Where events lead from a state to another one. */
function arrows(state: AnyStateNode): ReadonlyMap<string, readonly string[]> {
  const arrows = new Map<string, string[]>()
  for (const [event, transitions] of state.transitions)
    for (const { target } of transitions) {
      const to = target?.[0]?.key
      if (to === undefined || to === state.key) continue
      const names = arrows.get(to) ?? []
      const name = nameOf(event)
      if (!names.includes(name)) arrows.set(to, [...names, name])
    }
  return arrows
}

/** What xstate itself sends has long names. */
function nameOf(event: string): string {
  if (event.startsWith('xstate.after')) return event.includes('story') ? 'after 3 s' : 'three idle minutes'
  if (event.startsWith('xstate.done')) return 'done'
  return event.startsWith('xstate.error') ? 'failed' : event
}
