import { ChevronDown, ChevronUp, Scissors } from 'lucide-react'
import { useLayoutEffect, useRef, useState, type ComponentProps, type ReactNode } from 'react'

import { overlapArea } from '../../../renderer/graphics/geometry.ts'
import { MemberName } from '../shared/MemberName.tsx'
import type { MemberView, World } from '../../../model/frames/world.ts'
import type { Name } from '../../../model/name.ts'
import { useApp, useSession, useWorldWithoutTimers, useCapabilities } from '../../session/session-context.tsx'
import { HANDHELD_MEDIA_QUERY } from '../kit/breakpoints.ts'
import controls from '../kit/controls.module.css'
import { useMediaQuery, useViewport } from '../kit/use-media.ts'
import { getScale, toOwnPixels } from '../kit/use-size.ts'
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

/** A member's card as a popover beside the member, for a stage that has no place for it. */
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
    const scale = getScale(element)
    const member = toOwnPixels(button.getBoundingClientRect(), scale)
    const stage = toOwnPixels(element.parentElement.getBoundingClientRect(), scale)
    const room = toOwnPixels({ x: 0, y: 0, ...viewport }, scale)
    const revealFocus = (): void => {
      const focused = document.querySelector(':focus-visible:not(main)')
      element.toggleAttribute(
        'data-covers-focus',
        focused !== null && focused !== button && covers(element, focused),
      )
    }
    const place = (): void => {
      const box = placeMemberCard(member, stage, element.scrollHeight, room, isRow)
      // The top layer escapes the transforms around it, so the card scales itself.
      const placed = { ...box, left: box.left * scale, top: box.top * scale }
      for (const [key, pixels] of Object.entries(placed)) element.style.setProperty(key, `${pixels}px`)
      element.style.scale = String(scale)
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
  const session = useSession()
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
        <Disclosure
          label={t('stage.state')}
          isOpen={showsState}
          onToggle={() =>
            session.select({ kind: 'member', member: name, ...(!showsState && { showsState: true }) })
          }
        >
          <Links member={member} />
          <MemberState name={name} />
        </Disclosure>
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
  const [showsMore, setShowsMore] = useState(false)
  // The card closes, to make room for what it causes.
  const perform = (run: MemberAction['run']): void => {
    passFocusToMember(name)
    session.select(null)
    playAction(session, () => run(session))
  }
  const renderButton = ({ label, hint, peer, isOn, isDisabled, isPrimary = false, run }: MemberAction) => (
    <Button
      key={label}
      className={isPrimary ? controls.solid : undefined}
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
  const { common, more, links } = listMemberFaults(member, world, t, fsyncMs * 1000)
  const renderGroup = (
    label: string,
    actions: readonly MemberAction[],
    { hasHeading = true, columns = '' } = {},
  ) =>
    actions.length > 0 && (
      <div className={styles.group}>
        {hasHeading && <span aria-hidden>{label}</span>}
        <div role="group" className={columns} aria-label={label}>
          {actions.map(renderButton)}
        </div>
      </div>
    )
  return (
    <>
      {renderGroup(t('stage.requestsGroup'), listRequests(member, t), { hasHeading: false })}
      {renderGroup(t('stage.faultsGroup'), common, { columns: styles.threeColumns })}
      {renderGroup(t('stage.roleGroup'), listRoleActions(member, world, t, mode))}
      {more.length > 0 && (
        <Disclosure
          label={t('stage.moreFaults')}
          isOpen={showsMore}
          onToggle={() => setShowsMore(!showsMore)}
        >
          {renderGroup(t('stage.moreFaults'), more, { hasHeading: false })}
          {renderGroup(t('stage.links'), links, { columns: styles.fourColumns })}
        </Disclosure>
      )}
    </>
  )
}

/** A part of the card that is one click away. It scrolls into view when it opens. */
function Disclosure({
  label,
  isOpen,
  onToggle,
  children,
}: {
  readonly label: string
  readonly isOpen: boolean
  readonly onToggle: () => void
  readonly children: ReactNode
}) {
  const frame = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    // `scrollIntoView` would also scroll the page around a figure.
    const [element, scroller] = [frame.current, frame.current?.closest('section')?.parentElement]
    if (isOpen && element !== null) scroller?.scrollTo({ top: element.offsetTop })
  }, [isOpen])
  const Chevron = isOpen ? ChevronUp : ChevronDown
  return (
    <div ref={frame} className={styles.disclosure}>
      <button type="button" aria-expanded={isOpen} onClick={onToggle}>
        {label}
        <Chevron size={16} aria-hidden />
      </button>
      {isOpen && children}
    </div>
  )
}

/** The ways to see more of a member: its close-ups and its server log. */
function Links({ member }: { readonly member: MemberView }) {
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
  return (
    <div className={styles.links}>
      {canLookInside && renderLink(t('walView'), () => session.lookInside(name, 'wal'))}
      {canLookInside && renderLink(t('revisionsView'), () => session.lookInside(name, 'revisions'))}
      {offersServerLog &&
        renderLink(t('serverLog'), () => session.setView({ panel: 'server-log', serverLog: name }))}
    </div>
  )
}

function Button({ className = '', ...props }: ComponentProps<'button'>) {
  return <button type="button" className={`${controls.button} ${className}`} {...props} />
}
