import { memo, useState } from 'react'

import { clientDisplayName } from '../../i18n/format.ts'
import { useT } from '../../i18n/use-t.ts'
import type { ArmedStageTool } from '../../session/machines/mode-events.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import type { Flight, MemberView, World } from '../../../model/protocol/view/world.ts'
import type { Name } from '../../../model/input/input.ts'
import { isFlightSelectable } from '../../scene/flights.ts'
import { countPendingRequests } from '../../scene/client-cards.ts'
import { boxAround, clampBoxToStage, type Box } from '../../scene/geometry.ts'
import type { StageLayout } from '../../scene/layout.ts'
import { isNetworkLinkUp } from '../../../model/protocol/view/reachability.ts'
import { linkMidpoint } from '../../scene/selection.ts'
import {
  toFlightDrawParams,
  filterFlightsForCaption,
  type StaticSceneParams,
  type StageLayoutPlan,
} from '../../scene/stage-scene.ts'
import { flightPosition } from '../../scene/tracks.ts'
import type { AppSelection } from '../../session/store/app-state.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { usePlayheadEffect } from '../kit/use-playhead-effect.ts'
import { memberAriaLabel, messageAriaLabel } from './scene-texts.ts'
import styles from './Stage.module.css'
import { handleMemberClick } from './use-tool.ts'

interface TargetsProps {
  readonly world: World
  readonly plan: StageLayoutPlan
  readonly selection: AppSelection | null
  readonly armed: ArmedStageTool | null
}

/** Invisible buttons over the drawn stage, which make it usable by pointer, keyboard and screen reader. */
export function StageHitTargets(props: TargetsProps) {
  const t = useT()
  const { world, plan, selection } = props
  const session = useSession()
  return (
    <>
      <div role="group" aria-label={t('stage.members')}>
        {world.members.map((member) => (
          <MemberButton
            key={member.name}
            member={member}
            layout={plan.layout}
            armed={props.armed}
            pressed={isPressed(member.name, props)}
          />
        ))}
      </div>
      {selection?.kind === 'member' && <LinkButtons {...props} of={selection.member} />}
      {plan.layout.partitionLines.length > 0 && plan.partitionLabel !== null && (
        <button
          type="button"
          className={styles.target}
          style={boxStyle(boxAround(plan.partitionLabel.at, 44, 44))}
          aria-label={t('stage.wallButton')}
          aria-pressed={selection?.kind === 'partition'}
          onClick={() => session.select({ kind: 'partition' })}
        />
      )}
      {plan.cards.map((port) => {
        const client = world.clients.find((one) => one.name === port.client)
        const waiting = client === undefined ? 0 : countPendingRequests(client)
        return (
          <button
            key={port.client}
            type="button"
            className={styles.target}
            style={boxStyle(clampBoxToStage(toTouchTarget(port.box), plan.layout.size))}
            aria-label={t('stage.clientButton', { name: clientDisplayName(port.client, t.lang), waiting })}
            aria-expanded={selection?.kind === 'client' && selection.client === port.client}
            onClick={() => session.select({ kind: 'client', client: port.client })}
          />
        )
      })}
    </>
  )
}

/** Extends a box to the minimum touch target height of 44 px. */
function toTouchTarget(box: Box): Box {
  const more = Math.max(0, 44 - box.height)
  return { ...box, y: box.y - more / 2, height: box.height + more }
}

function isPressed(name: Name, { armed, selection }: TargetsProps): boolean {
  return armed?.kind === 'partition'
    ? armed.side.includes(name)
    : selection?.kind === 'member' && selection.member === name
}

const MemberButton = memo(function MemberButton({
  member,
  layout,
  armed,
  pressed,
}: {
  readonly member: MemberView
  readonly layout: StageLayout
  readonly armed: ArmedStageTool | null
  readonly pressed: boolean
}) {
  const t = useT()
  const session = useSession()
  const { name } = member
  const spot = layout.positions.get(name)
  if (spot === undefined) return null
  const wide = Math.max(44, 152 * layout.k)
  const choose = (): void => {
    const { moment } = session.store.getState()
    if (moment !== null) handleMemberClick(session, moment.world, armed, name)
  }
  return (
    <button
      type="button"
      className={`${styles.target} ${styles.round} ${armed === null ? '' : styles.aimed}`}
      style={boxStyle(clampBoxToStage(boxAround(spot, wide, wide), layout.size))}
      aria-label={memberAriaLabel(t, member)}
      aria-pressed={pressed}
      data-member={name}
      onClick={choose}
      onPointerEnter={() => session.hover({ kind: 'member', member: name })}
      onPointerLeave={() => session.hover(null)}
    />
  )
})

/** Buttons for the selected member's links, for keyboard use. With a pointer, the line itself is clickable. */
function LinkButtons({ world, plan, of, selection }: TargetsProps & { readonly of: string }) {
  const t = useT()
  const session = useSession()
  return (
    <div role="group" aria-label={t('stage.links')}>
      {plan.links
        .filter((link) => link.a === of || link.b === of)
        .map((link) => {
          const other = link.a === of ? link.b : link.a
          const open =
            isNetworkLinkUp(world.links, link.a, link.b) && isNetworkLinkUp(world.links, link.b, link.a)
          return (
            <button
              key={other}
              type="button"
              className={styles.target}
              style={boxStyle(boxAround(linkMidpoint(link), 24, 24))}
              aria-label={t(open ? 'stage.linkButton' : 'stage.linkCut', { a: of, b: other })}
              aria-pressed={selection?.kind === 'link'}
              onClick={() => session.select({ kind: 'link', a: link.a, b: link.b })}
            />
          )
        })}
    </div>
  )
}

/**
 * One button for each message in flight, shown while paused. In an embed they are not tab stops, so that the user can
 * tab past quickly.
 */
export function InFlightMessageButtons({
  world,
  plan,
  selection,
  input: { texts, highlights, entryAt },
}: TargetsProps & { readonly input: StaticSceneParams }) {
  const t = useT()
  const session = useSession()
  const flights = useApp(({ run }) => run.flights)
  const isInlineEmbed = useApp(({ view }) => view.embed !== null && view.embed.controls !== 'full')
  const [at, setAt] = useState(() => session.playhead())
  usePlayheadEffect(setAt)
  const side = useMediaQuery('(pointer: coarse)') ? 44 : 28
  const moving = {
    world,
    flights: [...flights.values()],
    at,
    electionMicros: 0,
    viewMs: (time: number) => session.viewMs(time),
    selection: selection?.kind === 'message' ? selection : null,
    hover: null,
    highlights,
    entryAt,
    texts,
  }
  const input = toFlightDrawParams(moving, plan)
  const flying = filterFlightsForCaption(moving, input.labeledIds).filter((flight) =>
    isFlightSelectable(flight, input),
  )
  return (
    <div role="group" aria-label={t('stage.messages')}>
      {flying.map((flight: Flight) => {
        const point = flightPosition(flight, input)
        if (point === null) return null
        return (
          <button
            key={flight.id}
            type="button"
            className={`${styles.target} ${styles.message}`}
            style={boxStyle(boxAround(point, side, side))}
            tabIndex={isInlineEmbed ? -1 : 0}
            aria-label={messageAriaLabel(t, flight)}
            aria-pressed={selection?.kind === 'message' && selection.id === flight.id}
            onClick={() => session.select({ kind: 'message', id: flight.id })}
            onPointerEnter={() => session.hover({ kind: 'message', id: flight.id })}
            onPointerLeave={() => session.hover(null)}
          />
        )
      })}
    </div>
  )
}

function boxStyle({ x, y, width, height }: Box): Record<string, string> {
  return { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }
}
