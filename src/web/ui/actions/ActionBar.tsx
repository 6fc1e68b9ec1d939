import { Ellipsis, Pencil } from 'lucide-react'
import { Fragment, type ComponentProps, type ReactNode } from 'react'

import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { useT } from '../kit/use-t.ts'
import { useApp, useSession, useWorldWithoutTimers } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Menu, MenuItem, MenuSeparator } from '../kit/Menu.tsx'
import { usePlaybackHold } from '../shared/session-hooks.ts'
import { useStageControls } from '../stage/controls/use-stage-controls.ts'
import { playAction } from '../shared/session-actions.ts'
import styles from './ActionBar.module.css'
import { useBarActions, useRestartActions, type BarAction } from './use-bar-actions.ts'
import type { Name } from '../../../model/name.ts'
import { useInsideActions } from './use-inside-actions.ts'
import { nextSampleWrite } from '../../session/sample-write.ts'

/**
 * The user's actions on the cluster, or on the opened member. Write and Crash are always in view. A `block` has a second
 * row with the next most common ones, which a `row` leaves in its menu. Render it only if `useHasActionBar()`.
 */
export function ActionBar({ layout }: { readonly layout: 'block' | 'row' }) {
  const t = useT()
  const [isReady, inside] = useApp(({ moment, view }) => [moment !== null, view.inside] as const)
  const isBlock = layout === 'block'
  return (
    <section
      id="actions"
      className={`${styles.bar} ${isBlock ? styles.block : styles.row}`}
      aria-label={t('actions.title')}
      inert={!isReady}
    >
      {inside === null ? (
        <ClusterActions isBlock={isBlock} />
      ) : (
        <InsideActions isBlock={isBlock} member={inside} />
      )}
    </section>
  )
}

function ClusterActions({ isBlock }: { readonly isBlock: boolean }) {
  const { hasSeat } = useStageControls()
  const { write, addMember, network, traffic, undo, redo, reset } = useBarActions()
  const restarts = useRestartActions()
  // The block has no room for Add member, so in the sequence view it goes into the menu.
  const adds = hasSeat ? [] : [addMember]
  return (
    <Rows
      write={write}
      secondRow={isBlock ? [...traffic, ...undo, ...reset] : null}
      menu={[
        [...restarts, ...network.slice(isBlock ? 1 : 0), ...(isBlock ? adds : [])],
        isBlock ? redo : [...traffic, ...undo, ...redo, ...reset],
      ]}
    >
      {isBlock && <ActionButtons actions={[...restarts.slice(0, 1), ...network.slice(0, 1)]} />}
      {!isBlock && <ActionButtons actions={adds} />}
      <CrashMenu />
    </Rows>
  )
}

function InsideActions({ isBlock, member }: { readonly isBlock: boolean; readonly member: Name }) {
  const { write, addMember, network, traffic, undo, redo, reset } = useBarActions()
  const { power, featured, keys, files } = useInsideActions(member)
  const [first, ...second] = featured[useApp(({ view }) => view.focus) ?? 'overview']
  const buttons = [first, ...(isBlock ? second : [])]
  const withoutButtons = (actions: readonly BarAction[]) => actions.filter((one) => !buttons.includes(one))
  const restarts = useRestartActions().filter(({ label }) => label !== power.label)
  return (
    <Rows
      write={write}
      holds
      secondRow={isBlock ? second : null}
      menu={[
        withoutButtons(keys),
        withoutButtons(files),
        [...restarts, ...network, addMember],
        [...traffic, ...undo, ...redo, ...reset],
      ]}
    >
      <ActionButtons
        actions={[power, isBlock ? first : { ...first, label: first.shortLabel ?? first.label }]}
      />
    </Rows>
  )
}

/** Lays out `children` and Write, an optional second row, and last a menu with groups of actions. */
function Rows({
  children,
  write,
  secondRow,
  menu,
  holds = false,
}: {
  readonly children: ReactNode
  readonly write: BarAction
  readonly secondRow: readonly BarAction[] | null
  readonly menu: readonly (readonly BarAction[])[]
  /** Whether playback waits while the menu is open, because its labels follow the run. */
  readonly holds?: boolean
}) {
  const t = useT()
  const session = useSession()
  const openForm = (): void => {
    if (session.store.getState().view.clientForm.key === '')
      session.updateForm(nextSampleWrite(session.store.getState()))
    session.select({ kind: 'client', client: USER_CLIENT_NAME })
  }
  const more = (
    <Menu
      side="top"
      trigger={
        <BarButton className={styles.icon} aria-label={t('actions.more')} title={t('actions.more')}>
          <Ellipsis size={18} aria-hidden />
        </BarButton>
      }
    >
      {holds && <PlaybackHold />}
      {menu
        .filter((actions) => actions.length > 0)
        .map((actions, i) => (
          <Fragment key={i}>
            {i > 0 && <MenuSeparator />}
            <ActionItems actions={actions} />
          </Fragment>
        ))}
    </Menu>
  )
  return (
    <>
      <div>
        {children}
        <span className={styles.write}>
          <WriteButton action={write} />
          <BarButton
            className={`${controls.solid} ${styles.icon}`}
            aria-label={t('actions.editRequest')}
            title={t('actions.editRequest')}
            onClick={openForm}
          >
            <Pencil size={15} aria-hidden />
          </BarButton>
        </span>
        {secondRow === null && more}
      </div>
      {secondRow !== null && (
        <div>
          <ActionButtons actions={secondRow} />
          {more}
        </div>
      )}
    </>
  )
}

export function WriteButton({ action: { label, hint, run } }: { readonly action: BarAction }) {
  return (
    <BarButton className={controls.solid} title={`${hint} ( N )`} aria-keyshortcuts="n" onClick={run}>
      {label}
    </BarButton>
  )
}

export function CrashMenu() {
  const t = useT()
  return (
    <Menu side="top" trigger={<BarButton>{t('actions.crash')}</BarButton>}>
      <CrashItems />
    </Menu>
  )
}

function PlaybackHold() {
  usePlaybackHold(true)
  return null
}

function BarButton({ className = '', ...props }: ComponentProps<'button'>) {
  return <button type="button" className={`${controls.button} ${styles.button} ${className}`} {...props} />
}

export function ActionButtons({ actions }: { readonly actions: readonly BarAction[] }) {
  return actions.map(({ id, label, hint, isDisabled, isPressed, run }) => (
    <BarButton
      key={id}
      title={hint}
      aria-disabled={isDisabled}
      aria-pressed={isPressed}
      onClick={({ currentTarget: button }) => {
        // The last Restart removes its button, and the focus must not go with it. A disabled button would lose it too.
        const next = button.nextElementSibling
        if (id === 'restart' && next instanceof HTMLElement && button.matches(':focus-visible')) next.focus()
        if (isDisabled !== true) run()
      }}
    >
      {label}
    </BarButton>
  ))
}

function ActionItems({ actions }: { readonly actions: readonly BarAction[] }) {
  return actions.map(({ label, hint, isDisabled = false, run }) => (
    <MenuItem key={label} title={hint} disabled={isDisabled} onSelect={run}>
      {label}
    </MenuItem>
  ))
}

/** An item for the leader, one for each member that can crash, in a fixed order, and one for each that can restart. */
function CrashItems() {
  const t = useT()
  const session = useSession()
  const world = useWorldWithoutTimers()
  const restarts = useRestartActions()
  // An election must not reorder the items under the pointer.
  usePlaybackHold(true)
  const leader = world?.cluster.leader ?? null
  const crash = (label: 'actions.crashLeader' | 'actions.crashMember', name: Name): BarAction => ({
    id: label,
    label: t(label, { name }),
    run: () => playAction(session, () => session.act({ kind: 'crash', member: name })),
  })
  const crashes = [
    ...(leader === null ? [] : [crash('actions.crashLeader', leader)]),
    ...(world?.members ?? []).flatMap(({ name, status }) =>
      status === 'down' ? [] : crash('actions.crashMember', name),
    ),
  ]
  return (
    <>
      <ActionItems actions={crashes} />
      {crashes.length > 0 && restarts.length > 0 && <MenuSeparator />}
      <ActionItems actions={restarts} />
    </>
  )
}
