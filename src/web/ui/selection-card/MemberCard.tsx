import { ChevronDown, ChevronUp, Scissors } from 'lucide-react'
import { useLayoutEffect, useRef, type ComponentProps } from 'react'

import { overlapArea } from '../../../renderer/graphics/geometry.ts'
import { MemberName } from '../shared/MemberName.tsx'
import type { MemberView, World } from '../../../model/frames/world.ts'
import type { Name } from '../../../model/name.ts'
import { useApp, useSession, useWorldWithoutTimers, useCapabilities } from '../../session/session-context.tsx'
import { HANDHELD_MEDIA_QUERY } from '../kit/breakpoints.ts'
import controls from '../kit/controls.module.css'
import { useMediaQuery, useViewport } from '../kit/use-media.ts'
import { Toolbar, ToolbarButton } from '../kit/Toolbar.tsx'
import { useT } from '../kit/use-t.ts'
import { playAction } from '../shared/session-actions.ts'
import { usePlaybackHold } from '../shared/session-hooks.ts'
import { useVoteOffer } from '../shared/use-vote-offer.ts'
import { memberRoleLabel } from '../stage/controls/StageHitTargets.tsx'
import { useStageControls } from '../stage/controls/use-stage-controls.ts'
import { Card } from './Card.tsx'
import { listMemberFaults, listRequests, listRoleActions, type MemberAction } from './member-actions.ts'
import styles from './MemberCard.module.css'
import { MemberState } from './MemberState.tsx'
import { placeMemberCard } from './place-member-card.ts'
import { passFocusToMember } from '../kit/focus.ts'

const GROUPS = ['process', 'network', 'disk', 'role'] as const

/** Floats a member's card beside the member, above everything else, so that the stage keeps its size. */
export function FloatingMemberCard({ name }: { readonly name: Name }) {
  const frame = useRef<HTMLDivElement>(null)
  const viewport = useViewport()
  const isRow = useApp(({ view }) => view.stage.kind !== 'cluster')
  // A change of the world may move the member, and so may a render of the stage.
  useWorldWithoutTimers()
  useLayoutEffect(() => {
    const element = frame.current
    const button = document.querySelector('button:is([data-member], [data-lane])[aria-pressed=true]')
    if (element?.parentElement == null || element.firstElementChild === null || button === null) return
    if (!element.matches(':popover-open')) element.showPopover()
    const zoom = element.currentCSSZoom || 1
    const [member, stage] = [button.getBoundingClientRect(), element.parentElement.getBoundingClientRect()]
    const revealFocus = (): void => {
      const focused = document.querySelector(':focus-visible:not(main)')
      element.toggleAttribute(
        'data-covers-focus',
        focused !== null && focused !== button && covers(element, focused),
      )
    }
    const place = (): void => {
      const box = placeMemberCard(member, stage, element.scrollHeight * zoom, viewport, isRow)
      for (const [key, pixels] of Object.entries(box)) element.style.setProperty(key, `${pixels / zoom}px`)
      revealFocus()
    }
    place()
    // The card's height changes when its rows wrap at the new width, and when its state arrives.
    const observer = new ResizeObserver(place)
    observer.observe(element.firstElementChild)
    const events = ['focusin', 'focusout', 'scroll']
    for (const type of events) addEventListener(type, revealFocus)
    return () => {
      observer.disconnect()
      for (const type of events) removeEventListener(type, revealFocus)
    }
  })
  return (
    <div ref={frame} className={styles.frame} popover="manual">
      <MemberCard name={name} />
    </div>
  )
}

/** Returns whether a card covers more than half of an element outside it. */
function covers(card: Element, element: Element): boolean {
  const [a, b] = [card.getBoundingClientRect(), element.getBoundingClientRect()]
  return !card.contains(element) && overlapArea(a, b) > (b.width * b.height) / 2
}

/** The selected member's state, requests, faults and actions. */
export function MemberCard({ name }: { readonly name: Name }) {
  const t = useT()
  const world = useWorldWithoutTimers()
  const showsState = useApp(
    ({ view: { selection } }) => selection?.kind === 'member' && selection.showsState === true,
  )
  // On a phone, the card covers the caption.
  usePlaybackHold(useMediaQuery(HANDHELD_MEDIA_QUERY))
  const member = world?.members.find((one) => one.name === name)
  if (world === null || member === undefined) return null
  return (
    <Card
      label={t('stage.actionsOf', { what: name })}
      title={name}
      focusSuccessor={`button:is([data-member=${JSON.stringify(name)}], [data-lane=${JSON.stringify(name)}])`}
      subtitle={`${memberRoleLabel(t, member)} · ${t('shell.term', member)}`}
    >
      <div className={styles.content} data-actions="">
        <p className={styles.facts}>
          {member.needsRepair === true
            ? t('stage.memberDamaged')
            : t('stage.memberFacts', {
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
  )
}

function Actions({ member, world }: { readonly member: MemberView; readonly world: World }) {
  const t = useT()
  const session = useSession()
  const mode = { hidesHints: useCapabilities().hidesHints, voteOffer: useVoteOffer(member.name) }
  const fsyncMs = useApp(({ run }) => run.recording?.config.fsyncMs ?? 4)
  const { name } = member
  // The card closes, so that it never covers what it causes.
  const perform = (run: MemberAction['run']): void => {
    passFocusToMember(name)
    session.select(null)
    playAction(session, () => run(session))
  }
  const renderButton = ({ label, hint, peer, isOn, isDisabled, isPrimary = false, run }: MemberAction) => (
    <Button
      key={label}
      className={isPrimary ? controls.solid : styles.plain}
      title={peer === undefined ? hint : label}
      aria-label={peer && label}
      aria-pressed={isOn}
      disabled={isDisabled}
      onClick={() => perform(run)}
    >
      {peer !== undefined && <Scissors size={12} aria-hidden />}
      {peer === undefined ? label : <MemberName name={peer} />}
    </Button>
  )
  const groups = {
    ...listMemberFaults(member, world, t, fsyncMs * 1000),
    role: listRoleActions(member, world, t, mode),
  }
  return (
    <>
      <Toolbar className={styles.requests} aria-label={t('stage.requestsGroup')}>
        {listRequests(member, t).map(renderButton)}
      </Toolbar>
      <div className={styles.groups}>
        {GROUPS.filter((id) => groups[id].length > 0).map((id) => (
          <div key={id} className={styles.group}>
            <span aria-hidden>{t(`stage.${id}Group`)}</span>
            <Toolbar aria-label={t(`stage.${id}Group`)}>{groups[id].map(renderButton)}</Toolbar>
          </div>
        ))}
      </div>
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
  const { offersServerLog } = useCapabilities()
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
      {offersServerLog &&
        renderLink(t('serverLog'), () => session.setView({ panel: 'server-log', serverLog: name }))}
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
  return <ToolbarButton className={`${controls.button} ${className}`} {...props} />
}
