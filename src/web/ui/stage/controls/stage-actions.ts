import type { Translator } from '../../../../i18n/translator.ts'
import type { World } from '../../../../model/frames/world.ts'
import type { Name } from '../../../../model/name.ts'
import type { Input } from '../../../../model/input/input.ts'
import { isNetworkLinkUp } from '../../../../model/frames/reachability.ts'
import { createLinkCutFaults } from '../../../session/fault-inputs.ts'

/** An action on a link or a message: a label, and the inputs to send. */
export interface StageAction {
  readonly id: string
  readonly label: string
  readonly inputs: readonly Input[]
}

const DELAY_MICROS = 50_000

/** Returns the actions for a Raft message that is in flight. */
export function getMessageActions(message: number, t: Translator): readonly StageAction[] {
  return [
    { id: 'drop', label: t('stage.drop'), inputs: [{ kind: 'drop', message }] },
    {
      id: 'duplicate',
      label: t('stage.duplicate'),
      inputs: [{ kind: 'duplicate', message }],
    },
    {
      id: 'delay',
      label: t('stage.delay'),
      inputs: [{ kind: 'delay', message, micros: DELAY_MICROS }],
    },
  ]
}

/** Returns the actions for the link between two members. The first cuts or restores both directions. */
export function getLinkActions(a: Name, b: Name, world: World, t: Translator): readonly StageAction[] {
  const { links } = world
  const cut = (from: Name, to: Name): boolean => links.cuts.some((one) => one.from === from && one.to === to)
  const one = (from: Name, to: Name): StageAction =>
    cut(from, to)
      ? {
          id: `${from}-${to}`,
          label: t('stage.restoreOneWay', { from, to }),
          inputs: [{ kind: 'restore-link', from, to }],
        }
      : { id: `${from}-${to}`, label: t('stage.cutThere', { from, to }), inputs: [{ kind: 'cut', from, to }] }
  const isPartitioned = !cut(a, b) && !isNetworkLinkUp(links, a, b)
  if (isPartitioned) return [{ id: 'heal', label: t('stage.heal'), inputs: [{ kind: 'heal' }] }]
  const anyCut = cut(a, b) || cut(b, a)
  const restoreInputs: readonly Input[] = [
    ...(cut(a, b) ? [{ kind: 'restore-link', from: a, to: b } as const] : []),
    ...(cut(b, a) ? [{ kind: 'restore-link', from: b, to: a } as const] : []),
  ]
  return [
    anyCut
      ? { id: 'both', label: t('stage.restoreLink'), inputs: restoreInputs }
      : { id: 'both', label: t('stage.cutBoth'), inputs: createLinkCutFaults(a, b) },
    one(a, b),
    one(b, a),
  ]
}
