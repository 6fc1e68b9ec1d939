import { ChevronDown, ChevronUp } from 'lucide-react'
import { useLayoutEffect, useRef, type ComponentProps } from 'react'

import { isRemovedMember, type MemberView, type World } from '../../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Name } from '../../../model/name.ts'
import { nextSampleWrite } from '../../session/sample-requests.ts'
import { useApp, useSession, useWorldWithoutTimers, useIsLive } from '../../session/session-context.tsx'
import { HANDHELD_MEDIA_QUERY } from '../kit/breakpoints.ts'
import controls from '../kit/controls.module.css'
import { useMediaQuery, useViewport } from '../kit/use-media.ts'
import { useT } from '../kit/use-t.ts'
import { playAction } from '../shared/session-actions.ts'
import { useHidesHints, usePlaybackHold } from '../shared/session-hooks.ts'
import { getLinkActions } from '../stage/controls/stage-actions.ts'
import { memberRoleLabel } from '../stage/controls/StageHitTargets.tsx'
import { useStageControls } from '../stage/controls/use-stage-controls.ts'
import { Card } from './Card.tsx'
import { listMemberFaults, listRoleActions, type MemberAction } from './member-actions.ts'
import styles from './MemberCard.module.css'
import { MemberState } from './MemberState.tsx'
import { placeMemberCard } from './place-member-card.ts'
import { passFocusToMember } from '../kit/focus.ts'

const TOOLS_HEIGHT = 56

/**
 * The selected member's state, faults and actions. It floats beside the member, above everything else, so that the stage
 * keeps its size.
 */
export function MemberCard({ name }: { readonly name: Name }) {
  const t = useT()
  const world = useWorldWithoutTimers()
  const frame = useRef<HTMLDivElement>(null)
  const viewport = useViewport()
  const showsState = useApp(
    ({ view: { selection } }) => selection?.kind === 'member' && selection.showsState === true,
  )
  const isLogs = useApp(({ view }) => view.stage === 'logs' && view.inside === null)
  // On a phone, the card covers the caption.
  usePlaybackHold(useMediaQuery(HANDHELD_MEDIA_QUERY))
  // Any render may have changed the card's height, or have come with a move of the member.
  useLayoutEffect(() => {
    const element = frame.current
    if (element === null) return
    if (!element.matches(':popover-open')) element.showPopover()
    const button = document.querySelector('button[data-member][aria-pressed=true]')
    const stage = button?.closest('section') ?? element.parentElement
    if (stage === null) return
    const zoom = element.currentCSSZoom || 1
    const height = element.scrollHeight * zoom
    const area = stage.getBoundingClientRect()
    // The sequence view has no button for a member, so the card goes to its top right, below the tools.
    const corner = { x: area.right, y: area.y + TOOLS_HEIGHT, width: 0, height: 0 }
    const box = placeMemberCard(button?.getBoundingClientRect() ?? corner, area, height, viewport, isLogs)
    for (const [key, pixels] of Object.entries(box)) element.style.setProperty(key, `${pixels / zoom}px`)
  })
  const member = world?.members.find((one) => one.name === name)
  if (world === null || member === undefined) return null
  return (
    <div ref={frame} className={styles.frame} popover="manual">
      <Card
        label={t('stage.actionsOf', { what: name })}
        title={name}
        subtitle={`${memberRoleLabel(t, member)} · ${t('shell.term', member)}`}
      >
        <div data-actions="">
          <p className={styles.facts}>
            {t('stage.memberFacts', {
              last: member.last.index,
              commit: member.commit,
              revision: member.status === 'down' ? null : member.revision,
            })}
          </p>
          <Actions member={member} world={world} />
          <Links member={member} showsState={showsState} />
          {showsState && <MemberState name={name} />}
        </div>
      </Card>
    </div>
  )
}

function Actions({ member, world }: { readonly member: MemberView; readonly world: World }) {
  const t = useT()
  const session = useSession()
  const mode = { hidesHints: useHidesHints(), isLive: useIsLive() }
  const fsyncMs = useApp(({ run }) => run.recording?.config.fsyncMs ?? 4)
  const { name } = member
  // The card closes, so that it never covers what it causes.
  const perform = (run: MemberAction['run']): void => {
    passFocusToMember(name)
    session.select(null)
    playAction(session, () => run(session))
  }
  const renderButton = ({ label, isPrimary = false, run }: MemberAction) => (
    <Button key={label} className={isPrimary ? controls.solid : ''} onClick={() => perform(run)}>
      {label}
    </Button>
  )
  const openForm = (): void => {
    session.select({ kind: 'client', client: USER_CLIENT_NAME })
    session.updateForm({ ...nextSampleWrite(session.store.getState()), to: name })
  }
  const faults = listMemberFaults(member, world, t, fsyncMs * 1000)
  const links = world.members.flatMap((peer) => {
    const [both] = getLinkActions(name, peer.name, world, t)
    return peer.name === name || isRemovedMember(peer) || both?.id !== 'both'
      ? []
      : { peer: peer.name, inputs: both.inputs }
  })
  return (
    <>
      <div className={styles.row}>
        {faults.map(renderButton)}
        {member.status === 'running' && <Button onClick={openForm}>{t('stage.write')}</Button>}
      </div>
      <div className={styles.row}>{listRoleActions(member, world, t, mode).map(renderButton)}</div>
      {faults.length > 0 && links.length > 0 && (
        <div className={styles.row}>
          <span aria-hidden>{t('stage.cutLinkTo')}</span>
          {links.map(({ peer, inputs }) => {
            const isCut = inputs[0]?.kind === 'restore-link'
            const label = t(isCut ? 'stage.restoreLinkOf' : 'stage.cutLinkOf', { name: peer })
            return (
              <Button
                key={peer}
                className={isCut ? styles.cut : ''}
                aria-label={label}
                title={label}
                onClick={() => perform(() => session.act(...inputs))}
              >
                {peer}
              </Button>
            )
          })}
        </div>
      )}
    </>
  )
}

/** The ways to see more of a member: its close-ups, its server log and its Raft state. */
function Links({ member, showsState }: { readonly member: MemberView; readonly showsState: boolean }) {
  const t = useT('stage')
  const session = useSession()
  const { name } = member
  const { hasTabs, hasDetails } = useStageControls()
  // An embedded playground has no tabs to lead back.
  const canLookInside = (hasTabs || hasDetails) && !member.unstarted
  // An embed has only the panels that it was configured with.
  const hasLog = useApp(({ view }) => view.embed?.parts.includes('log') ?? !view.present)
  const renderLink = (label: string, open: () => void) => (
    <button
      type="button"
      className={controls.link}
      onClick={() => {
        passFocusToMember(name)
        session.select(null)
        open()
      }}
    >
      {label}
    </button>
  )
  const Chevron = showsState ? ChevronUp : ChevronDown
  return (
    <div className={styles.links}>
      {canLookInside && renderLink(t('walView'), () => session.lookInside(name, 'wal'))}
      {canLookInside && renderLink(t('revisionsView'), () => session.lookInside(name, 'revisions'))}
      {hasLog && renderLink(t('serverLog'), () => session.setView({ panel: 'log', serverLog: name }))}
      <button
        type="button"
        className={controls.link}
        aria-expanded={showsState}
        onClick={() =>
          session.select({ kind: 'member', member: name, ...(!showsState && { showsState: true }) })
        }
      >
        {t('state')}
        <Chevron size={14} aria-hidden />
      </button>
    </div>
  )
}

function Button({ className = '', ...props }: ComponentProps<'button'>) {
  return <button type="button" className={`${controls.button} ${className}`} {...props} />
}
