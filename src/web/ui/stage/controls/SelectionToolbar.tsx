import { Ellipsis, X } from 'lucide-react'
import { useLayoutEffect, useState, type ReactNode } from 'react'

import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { Name } from '../../../../model/name.ts'
import type { World } from '../../../../model/frames/world.ts'
import { estimateTextWidth } from '../../../../renderer/graphics/text-width.ts'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import { HANDHELD_MEDIA_QUERY, NARROW_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { lazyComponent } from '../../kit/lazy-component.tsx'
import { Toolbar, ToolbarButton } from '../../kit/Toolbar.tsx'
import { CardDock } from './CardDock.tsx'
import { getStageActions, type StageAction } from './stage-actions.ts'
import styles from '../Stage.module.css'
import { playAction } from '../../shared/session-actions.ts'
import { boxCenter, inflateBox, type Box } from '../../../../renderer/graphics/geometry.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { outerRimPoint } from '../../../../renderer/layout/place-box.ts'
import { placeBoxCached } from '../../../../renderer/shared/placement.ts'
import type { SelectableStageItem } from '../../../../model/frames/emphasis.ts'
import { findTargetBox } from '../../../../renderer/shared/selection.ts'
import { Menu, MenuItem } from '../../kit/Menu.tsx'
import { useCanLookInside } from './use-stage-controls.ts'
import { FONT_SIZE, WEIGHT } from '../../../../renderer/graphics/measures.ts'

/** Toolbar height for touch input, in pixels. It is shorter with a mouse. */
const TOOLBAR_HEIGHT = 46

/** The number of actions that get a button, plus a member's State where there is room. The rest are in a menu. */
const MAX_BUTTONS = 4

const MessageCard = lazyComponent(
  async () => (await import('../../selection-card/MessageCard.tsx')).MessageCard,
)
const MemberCard = lazyComponent(async () => (await import('../../selection-card/MemberCard.tsx')).MemberCard)

interface ToolbarProps {
  readonly world: World
  readonly target: SelectableStageItem
}

/** A floating toolbar next to the selection on the stage, with the actions available for it, primary action first. A card is always docked. */
export function SelectionToolbar({
  world,
  layout,
  items,
  target,
  onCrowded,
}: ToolbarProps & {
  readonly layout: StageLayout
  readonly items: readonly DrawnItem[]
  /** Called when there is no position near the selection where the toolbar would cover nothing. */
  readonly onCrowded: () => void
}) {
  const actionSet = useTargetActions({ world, target })
  const hasCard = useTargetCard(target) !== null
  const own = findTargetBox(target, items, layout)
  const buttonCount = actionSet?.buttonCount ?? 0
  const labels = (actionSet?.actions ?? [])
    .map(({ label }, i) => (i < buttonCount ? label : '…'))
    .slice(0, buttonCount + 1)
  const placement =
    own &&
    placeBoxCached(layout, {
      width: Math.ceil(
        labels.reduce((sum, label) => sum + estimateTextWidth(label, FONT_SIZE.body, WEIGHT.medium) + 25, 40),
      ),
      height: TOOLBAR_HEIGHT,
      near: target.kind === 'member' ? outerRimPoint(layout, target.member) : boxCenter(own),
      taken: [
        ...(target.kind === 'member' ? listLogRowBoxes(layout, target.member) : [inflateBox(own, 4)]),
        ...items.flatMap(({ kind, box }) => (['client', 'quorum', 'partition'].includes(kind) ? box : [])),
      ],
    })
  const crowded = hasCard || (actionSet !== null && placement?.isFree === false)
  useLayoutEffect(() => {
    if (crowded) onCrowded()
  }, [crowded, onCrowded])
  if (actionSet === null || crowded) return null
  const style = placement === null ? undefined : { left: `${placement.box.x}px`, top: `${placement.box.y}px` }
  return <ActionToolbar actionSet={actionSet} style={style} />
}

/** Returns the box of a member's row in the Logs view, and none in other views. */
function listLogRowBoxes({ logs, positions }: StageLayout, member: Name): readonly Box[] {
  const center = positions.get(member)
  if (logs === undefined || center === undefined) return []
  return [{ ...logs.cells, y: center.y - logs.cellHeight / 2, height: logs.cellHeight }]
}

/**
 * The selection toolbar, docked under the stage. On a phone it holds playback until the user acts, because a message
 * would otherwise arrive between two taps.
 */
export function DockedSelectionToolbar(props: ToolbarProps) {
  const actionSet = useTargetActions(props)
  const card = useTargetCard(props.target)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const acts = useApp(({ run }) => run.userActions.length)
  const [before] = useState(acts)
  usePlaybackHold(isHandheld && (card ?? actionSet) !== null && acts === before)
  if (card !== null) return <CardDock>{card}</CardDock>
  return actionSet === null ? null : <ActionToolbar actionSet={actionSet} docked />
}

/** Returns the card that a target opens in place of a toolbar, or null. */
function useTargetCard(target: SelectableStageItem): ReactNode {
  const showsState = useApp(
    ({ view: { selection } }) => selection?.kind === 'member' && selection.showsState === true,
  )
  if (target.kind === 'message') return <MessageCard key={target.id} id={target.id} />
  return target.kind === 'member' && showsState ? <MemberCard name={target.member} /> : null
}

interface ActionSet {
  readonly name: string
  readonly actions: readonly StageAction[]
  /** How many of the actions get a button. */
  readonly buttonCount: number
}

/** Actions that the Members panel already shows for the selected member. The toolbar omits them to save space. */
const MEMBERS_PANEL_ACTIONS: readonly string[] = ['campaign', 'log']

/** Returns the actions for a stage target's toolbar, or null if there are none. A message's actions are in its card. */
function useTargetActions({ world, target }: ToolbarProps): ActionSet | null {
  const t = useT()
  const fsyncMs = useApp(({ run }) => run.recording?.config.fsyncMs ?? 4)
  // An embed has only the panels that it was configured with.
  const hasMembersPanel = useApp(({ view }) => view.embed?.parts.includes('members') ?? true)
  const isMembersPanelOpen =
    useApp(({ view }) => view.panel === 'members' && (view.isDetailsOpen || view.embed !== null)) &&
    hasMembersPanel
  const isInside = useApp(({ view }) => view.inside !== null)
  const canOpen = useCanLookInside() && !isInside
  const hasRoomForState = !useMediaQuery(NARROW_MEDIA_QUERY)
  if (target.kind === 'message') return null
  const actions = getStageActions(target, world, t, fsyncMs * 1000).filter(
    ({ id, log, inside }) =>
      (inside === undefined || canOpen) &&
      (log === undefined || hasMembersPanel) &&
      !(isMembersPanelOpen && MEMBERS_PANEL_ACTIONS.includes(id)),
  )
  if (actions.length === 0) return null
  const name = t('stage.actionsOf', { what: targetName(target, t('stage.wallButton')) })
  const throughState = hasRoomForState ? actions.findIndex(({ id }) => id === 'state') + 1 : 0
  return { name, actions, buttonCount: Math.max(MAX_BUTTONS, throughState) }
}

function ActionToolbar({
  actionSet,
  docked = false,
  style,
}: {
  readonly actionSet: ActionSet
  readonly docked?: boolean
  readonly style?: Record<string, string> | undefined
}) {
  const t = useT()
  const session = useSession()
  const run = ({ inputs, log, write, remove, replace = false, inside, state }: StageAction): void => {
    if (write !== undefined) {
      session.select({ kind: 'client', client: write.client })
      return session.updateForm({ verb: 'put', to: write.to })
    }
    if (log !== undefined) return session.setView({ panel: 'members', serverLog: { member: log } })
    // The button may disappear after its action, so move keyboard focus to the member.
    if (document.activeElement?.matches(':focus-visible') === true)
      document.querySelector<HTMLElement>('button[data-member][aria-pressed=true]')?.focus()
    if (inside !== undefined) return session.lookInside(inside)
    if (state !== undefined) return session.select({ kind: 'member', member: state, showsState: true })
    // A member's menu closes, so that it never covers what it causes.
    if (session.store.getState().view.selection?.kind === 'member') session.select(null)
    playAction(session, () =>
      remove === undefined ? session.act(...inputs) : session.removeMember(remove, { replace }),
    )
  }
  return (
    <Toolbar
      className={docked ? styles.docked : styles.row}
      style={style}
      aria-label={actionSet.name}
      data-actions=""
    >
      {actionSet.actions.slice(0, actionSet.buttonCount).map((action) => (
        <ToolbarButton key={action.id} className={styles.act} onClick={() => run(action)}>
          {action.label}
        </ToolbarButton>
      ))}
      {actionSet.actions.length > actionSet.buttonCount && (
        <Menu
          trigger={
            <ToolbarButton className={styles.act} aria-label={t('stage.otherActions')}>
              <Ellipsis size={16} aria-hidden />
            </ToolbarButton>
          }
        >
          {actionSet.actions.slice(actionSet.buttonCount).map((action) => (
            <MenuItem key={action.id} onSelect={() => run(action)}>
              {action.label}
            </MenuItem>
          ))}
        </Menu>
      )}
      <ToolbarButton
        className={styles.act}
        aria-label={t('stage.close')}
        onClick={() => session.select(null)}
      >
        <X size={16} aria-hidden />
      </ToolbarButton>
    </Toolbar>
  )
}

function targetName(
  target: Exclude<SelectableStageItem, { kind: 'message' }>,
  partitionName: string,
): string {
  switch (target.kind) {
    case 'member':
      return target.member
    case 'link':
      return `${target.a} – ${target.b}`
    case 'client':
      return target.client
    case 'partition':
      return partitionName
  }
}
