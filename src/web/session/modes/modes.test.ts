import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createActor, SimulatedClock, type AnyStateNode } from 'xstate'

import type { UiModeEvent } from './mode-events.ts'
import { uiModesMachine, isPlayheadAdvancing, selectPlaybackMode, PAUSE_WHEN_IDLE_MS } from './modes.ts'
import { stepMachine } from '../steps/step-machine.ts'
import { storyMachine } from '../story/story-machine.ts'

function started(...events: readonly UiModeEvent['type'][]) {
  const clock = new SimulatedClock()
  const actor = createActor(uiModesMachine, { clock })
  actor.start()
  const send = (type: UiModeEvent['type']): void => actor.send({ type })
  events.forEach(send)
  return {
    clock,
    send,
    actor,
    mode: () => selectPlaybackMode(actor.getSnapshot()),
    state: () => actor.getSnapshot().value.playback,
    moves: () => isPlayheadAdvancing(actor.getSnapshot()),
  }
}

test('playback goes idle after exactly three minutes without user interaction', () => {
  const { clock, mode, state } = started('PLAY')
  clock.increment(PAUSE_WHEN_IDLE_MS - 1)
  expect(mode()).toBe('playing')
  clock.increment(1)
  expect(mode()).toBe('paused')
  expect(state()).toBe('idle')
})

test('user interaction resets the idle timer, and after going idle leaves playback paused', () => {
  const { clock, send, mode, state } = started('PLAY')
  clock.increment(PAUSE_WHEN_IDLE_MS - 1)
  send('INTERACTION')
  clock.increment(PAUSE_WHEN_IDLE_MS - 1)
  expect(mode()).toBe('playing')
  clock.increment(1)
  send('INTERACTION')
  expect(state()).toBe('paused')
})

test('hiding the tab suspends playback until it is visible again, and a paused tab stays paused', () => {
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
] as const)('scrubbing ends in %s after %j', (end, events) => {
  const { send, mode } = started(...events)
  expect(mode()).toBe('scrubbing')
  send('SCRUB_END')
  expect(mode()).toBe(end)
})

test('only a worker restart leaves the halted state', () => {
  const { send, mode } = started('PLAY', 'HALT', 'PLAY', 'SCRUB_START')
  expect(mode()).toBe('halted')
  send('RESTART')
  expect(mode()).toBe('paused')
})

test.each([
  ['OPEN_FORM', 'CLOSE_FORM'],
  ['HOLD', 'LEAVE'],
] as const)('playback is suspended from %s to %s', (begins, ends) => {
  const { send, mode, moves: isAdvancing } = started('PLAY', begins)
  expect([mode(), isAdvancing()]).toEqual(['playing', false])
  send(ends)
  expect(isAdvancing()).toBe(true)
})

test('the user’s pause outlasts a console line, and ends with Play', () => {
  const modes = createActor(uiModesMachine).start()
  const events = [
    { type: 'PAUSE', isByUser: true },
    { type: 'PLAY', onlyFor: 'console' },
    { type: 'PAUSE' },
    { type: 'PLAY' },
    { type: 'PAUSE' },
  ] as const
  const flags = events.map((event) => (modes.send(event), modes.getSnapshot().context.isPausedByUser))
  expect(flags).toEqual([true, true, true, false, false])
})

test('playback resumes only after the last hold is released', () => {
  const { send, moves: isAdvancing } = started('PLAY', 'HOLD', 'HOLD', 'LEAVE')
  expect(isAdvancing()).toBe(false)
  send('LEAVE')
  expect(isAdvancing()).toBe(true)
})

test.each([
  ['modes', Object.values(uiModesMachine.root.states)],
  ['story', [storyMachine.root]],
  ['step', [stepMachine.root]],
] as const)('the diagram in the docs matches the %s machine', (_, regions) => {
  const doc = readFileSync(new URL('../../../../docs/modes.md', import.meta.url), 'utf8')
  expect(doc).toContain(['```mermaid', 'stateDiagram-v2', ...toMermaid(regions), '```'].join('\n'))
})

/** Renders a machine or its regions as composite states of a Mermaid state diagram. */
function toMermaid(regions: readonly AnyStateNode[]): readonly string[] {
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

/** Returns the events that lead out of a state, grouped by target state. */
function arrows(state: AnyStateNode): ReadonlyMap<string, readonly string[]> {
  const arrows = new Map<string, string[]>()
  for (const [event, transitions] of state.transitions)
    for (const { target } of transitions) {
      const to = target?.[0]?.key
      if (to === undefined || to === state.key) continue
      const names = arrows.get(to) ?? []
      const name = shortEventName(event)
      if (!names.includes(name)) arrows.set(to, [...names, name])
    }
  return arrows
}

/** Shortens the names of XState's built-in events. */
function shortEventName(event: string): string {
  if (event.startsWith('xstate.after')) return event.includes('story') ? 'after 3 s' : 'three idle minutes'
  if (event.startsWith('xstate.done')) return 'done'
  return event.startsWith('xstate.error') ? 'failed' : event
}
