import { X } from 'lucide-react'
import { useLayoutEffect, useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Flight, World } from '../../../model/protocol/view/world.ts'
import { isFlightSelectable } from '../../scene/flights.ts'
import {
  boxAround,
  circleOverlapDepth,
  inflateBox,
  overlapArea,
  clampBoxToStage,
  type Box,
  type Point,
} from '../../scene/geometry.ts'
import type { StageTexts } from '../../scene/scene-texts.ts'
import { stageItemBoundingBox, linkMidpoint, type SelectableStageItem } from '../../scene/selection.ts'
import { toFlightDrawParams, type StageLayoutPlan } from '../../scene/stage-scene.ts'
import { estimateTextWidth } from '../../scene/text-width.ts'
import { flightPosition } from '../../scene/tracks.ts'
import { usePlaybackHold } from '../kit/use-playback-hold.ts'
import { HANDHELD_MEDIA_QUERY, useMediaQuery } from '../kit/use-media.ts'
import { formatFlightLabel } from '../kit/flight-label.ts'
import { Toolbar, ToolbarButton } from '../kit/Toolbar.tsx'
import { getStageActions, type StageAction } from './stage-actions.ts'
import styles from './Stage.module.css'
import { sendSimInputs } from './use-tool.ts'

/** Toolbar height for touch input, in pixels. It is shorter with a mouse. */
const TOOLBAR_HEIGHT = 46

interface ToolbarProps {
  readonly world: World
  readonly target: SelectableStageItem
}

/** A floating toolbar next to the selection on the stage, with the actions available for it, primary action first. */
export function SelectionToolbar({
  world,
  plan,
  target,
  texts,
  onCrowded,
}: ToolbarProps & {
  readonly plan: StageLayoutPlan
  readonly texts: StageTexts
  /** Called when there is no position near the selection where the toolbar would cover nothing. */
  readonly onCrowded: () => void
}) {
  const session = useSession()
  const actionSet = useTargetActions({ world, target })
  const flight = actionSet?.flight ?? null
  const sceneInput = {
    world,
    flights: [],
    at: session.playhead(),
    electionMicros: 0,
    selection: null,
    hover: null,
    highlights: null,
  }
  const viewMs = (time: number): number => session.viewMs(time)
  const point =
    flight === null
      ? null
      : flightPosition(flight, toFlightDrawParams({ ...sceneInput, viewMs, texts }, plan))
  const near = anchorOf(target, plan, point)
  const labels = (actionSet?.actions ?? []).map((action) => action.label)
  const placement = near === null ? null : placeToolbar(near, labels, plan)
  const crowded = actionSet !== null && placement?.free === false
  useLayoutEffect(() => {
    if (crowded) onCrowded()
  }, [crowded, onCrowded])
  if (actionSet === null || crowded) return null
  const style = placement === null ? undefined : { left: `${placement.box.x}px`, top: `${placement.box.y}px` }
  return <ActionToolbar actionSet={actionSet} style={style} />
}

/**
 * The selection toolbar, docked under the stage. On a phone it holds playback until the user acts, because a message
 * would otherwise arrive between two taps.
 */
export function DockedSelectionToolbar(props: ToolbarProps) {
  const actionSet = useTargetActions(props)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const acts = useApp(({ run }) => run.userActions.length)
  const [before] = useState(acts)
  usePlaybackHold(isHandheld && actionSet !== null && acts === before)
  return actionSet === null ? null : <ActionToolbar actionSet={actionSet} docked />
}

interface ActionSet {
  readonly name: string
  readonly actions: readonly StageAction[]
  readonly flight: Flight | null
}

/** Actions that the Members panel already shows for the selected member. The toolbar omits them to save space. */
const MEMBERS_PANEL_ACTIONS: readonly string[] = ['campaign', 'log']

/**
 * Returns the actions available for a stage target, or null if there are none, as for a message that has already
 * arrived.
 */
function useTargetActions({ world, target }: ToolbarProps): ActionSet | null {
  const t = useT()
  const session = useSession()
  const [flights, fsyncMs] = useApp(({ run }) => [run.flights, run.recording?.config.fsyncMs ?? 4])
  // An embed has only the panels that it was configured with.
  const hasMembersPanel = useApp(({ view }) => view.embed?.parts.includes('members') ?? true)
  const isMembersPanelOpen =
    useApp(({ view }) => view.panel === 'members' && (view.isDetailsOpen || view.embed !== null)) &&
    hasMembersPanel
  const flight = target.kind === 'message' ? (flights.get(target.id) ?? null) : null
  const now = { at: session.playhead(), viewMs: (time: number) => session.viewMs(time) }
  if (target.kind === 'message' && (flight === null || !isFlightSelectable(flight, now))) return null
  const actions = getStageActions(target, world, t, fsyncMs * 1000).filter(
    ({ id, log }) =>
      (log === undefined || hasMembersPanel) && !(isMembersPanelOpen && MEMBERS_PANEL_ACTIONS.includes(id)),
  )
  if (actions.length === 0) return null
  const message = flight === null ? '' : formatFlightLabel(t, flight)
  const name = t('stage.actionsOf', { what: targetName(target, message, t('stage.wallButton')) })
  return { name, actions, flight }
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
  const run = ({ inputs, log, write, remove }: StageAction): void => {
    if (write !== undefined) {
      session.select({ kind: 'client', client: write.client })
      return session.updateForm({ verb: 'put', to: write.to })
    }
    if (log !== undefined) return session.setView({ panel: 'members', serverLog: { member: log } })
    // The button may disappear after its action, so move keyboard focus to the member.
    if (document.activeElement?.matches(':focus-visible') === true)
      document.querySelector<HTMLElement>('button[data-member][aria-pressed=true]')?.focus()
    // A member's menu closes, so that it never covers what it causes.
    if (session.store.getState().view.selection?.kind === 'member') session.select(null)
    void (remove === undefined ? sendSimInputs(session, inputs) : session.removeMember(remove))
  }
  return (
    <Toolbar
      className={docked ? styles.docked : styles.row}
      style={style}

      aria-label={actionSet.name}
      data-actions=""
    >
      {actionSet.actions.map((action) => (
        <ToolbarButton key={action.id} className={styles.act} onClick={() => run(action)}>
          {action.label}
        </ToolbarButton>
      ))}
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

function anchorOf(target: SelectableStageItem, plan: StageLayoutPlan, flightAt: Point | null): Box | null {
  if (target.kind === 'message') {
    return flightAt === null ? null : { x: flightAt.x - 20, y: flightAt.y - 20, width: 40, height: 40 }
  }
  const label =
    plan.partitionLabel === null
      ? null
      : { x: plan.partitionLabel.at.x - 22, y: plan.partitionLabel.at.y - 22, width: 44, height: 44 }
  return stageItemBoundingBox(target, plan.layout, plan.links, plan.cards, label)
}

/** Maximum distance of the toolbar from the selection, and the step between candidate positions, in pixels. */
const MAX_DISTANCE = 150
const SEARCH_STEP = 12

/**
 * Finds the position nearest to the selection (below, above or beside it) where the toolbar covers the least. `free` is
 * false if it still covers something important.
 */
function placeToolbar(
  near: Box,
  labels: readonly string[],
  plan: StageLayoutPlan,
): { readonly box: Box; readonly free: boolean } {
  const { size } = plan.layout
  const width = labels.reduce((sum, label) => sum + estimateTextWidth(label, 14, 560) + 25, 40)
  const center = near.x + near.width / 2 - width / 2
  const preferred = { x: center, y: near.y + near.height + 8, width, height: TOOLBAR_HEIGHT }
  const edge = { width: size.width - 8, height: size.height - 4 }
  let best = clampBoxToStage(preferred, edge)
  let minCost = overlapCost(best, near, plan)
  for (
    let y = near.y - TOOLBAR_HEIGHT - MAX_DISTANCE;
    y <= near.y + near.height + MAX_DISTANCE;
    y += SEARCH_STEP
  )
    for (let x = near.x - width - MAX_DISTANCE; x <= near.x + near.width + MAX_DISTANCE; x += SEARCH_STEP) {
      const box = clampBoxToStage({ ...preferred, x: Math.max(8, x), y: Math.max(4, y) }, edge)
      const distance = Math.hypot(box.x - preferred.x, box.y - preferred.y)
      if (distance >= minCost) continue
      const cost = distance + overlapCost(box, near, plan)
      if (cost < minCost) [best, minCost] = [box, cost]
    }
  return { box: best, free: glyphOverlapDepth(best, plan) < 3 && coveredTextArea(best, plan) < 1 }
}

/**
 * Returns the area of labels, cards and buttons under a box, in px². A toolbar that would cover any is docked instead.
 */
function coveredTextArea(box: Box, { layout, cards, memberLabels, partitionLabel }: StageLayoutPlan): number {
  const others = [...layout.reserved, ...[...cards, ...memberLabels].map((one) => one.box)]
  return [...others, ...(partitionLabel === null ? [] : [partitionLabel.box])].reduce(
    (sum, one) => sum + overlapArea(box, one),
    0,
  )
}

/**
 * Returns the weighted cost of what a toolbar here would cover: member glyphs most, then labels and cards, then link
 * handles.
 */
function overlapCost(box: Box, near: Box, plan: StageLayoutPlan): number {
  const { reserved } = plan.layout
  const solid = [near, ...reserved, ...plan.cards.map((port) => port.box)]
  const textBoxes = [
    ...plan.memberLabels.map((plate) => plate.box),
    ...(plan.partitionLabel === null ? [] : [plan.partitionLabel.box]),
  ]
  const handles = plan.links.filter(
    (link) => overlapArea(box, boxAround(linkMidpoint(link), 24, 24)) > 0,
  ).length
  return (
    glyphOverlapDepth(box, plan) * 90 +
    [...solid, ...textBoxes].reduce((sum, other) => sum + overlapArea(box, inflateBox(other, 3)), 0) * 3 +
    handles * 60
  )
}

/** Returns how far a box reaches into member glyphs, in pixels. */
function glyphOverlapDepth(box: Box, { layout }: StageLayoutPlan): number {
  const deep = [...layout.positions.values()].map((at) => circleOverlapDepth(box, at, 78 * layout.k))
  return deep.reduce((sum, depth) => sum + Math.max(0, depth), 0)
}

function targetName(target: SelectableStageItem, message: string, partitionName: string): string {
  switch (target.kind) {
    case 'member':
      return target.member
    case 'link':
      return `${target.a} – ${target.b}`
    case 'client':
      return target.client
    case 'message':
      return message
    case 'partition':
      return partitionName
  }
}
