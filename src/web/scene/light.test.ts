import { expect, test } from 'vitest'

import type { Light } from './light.ts'
import type { Mark } from './mark.ts'
import { stageScene } from './stage-scene.ts'
import { aFlight, aStage, calmWorld } from '../../../tests/support/worlds.ts'

const SPEAKS: Light = {
  named: ['n1', 'n2'],
  ends: ['n2'],
  entries: [
    { member: 'n1', index: 18, term: 3 },
    // Not there yet, and there with another term.
    { member: 'n1', index: 20, term: 3 },
    { member: 'n1', index: 17, term: 4 },
  ],
  writes: [],
  targets: [{ kind: 'client', client: 'c1' }],
}

const marksOf = (light: Light | null): readonly Mark[] => stageScene(aStage(calmWorld(5), { light }))

test('a sentence makes nobody pale: that would look like a member that is down', () => {
  const dials = (light: Light | null) => marksOf(light).filter(({ id }) => id.startsWith('member:'))
  expect(dials(SPEAKS)).toEqual(dials(null))
})

test('while a sentence stands, a message that sets out at that very moment is left out, unless it is lit', () => {
  const flight = aFlight(7, { type: 'MsgProp' })
  const isDrawn = (light: Light | null, at: number): boolean =>
    stageScene(aStage(calmWorld(5), { light, flights: [flight], at })).some(({ id }) =>
      id.startsWith('message:7'),
    )
  const { at } = flight.sent
  expect(isDrawn(null, at)).toBe(true)
  expect(isDrawn(SPEAKS, at)).toBe(false)
  expect(isDrawn(SPEAKS, at + 1000)).toBe(true)
  expect(isDrawn({ ...SPEAKS, targets: [{ kind: 'message', id: 7 }] }, at)).toBe(true)
})

test('corners stand round the entries that are meant and that are there, and round a client', () => {
  const lit = marksOf(SPEAKS).flatMap(({ id }) => (id.startsWith('lit:') ? [id] : []))
  expect(lit.sort()).toEqual(['lit:0:selection:selected', 'lit:n1:18', 'lit:n2:19'])
})
