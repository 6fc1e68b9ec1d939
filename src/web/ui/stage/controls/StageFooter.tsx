import { useApp, useSession, useCoarseWorld, useCapabilities } from '../../../session/session-context.tsx'
import type { SelectableStageItem } from '../../../../model/frames/emphasis.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { HANDHELD_MEDIA_QUERY, PHONE_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { CardDock } from './CardDock.tsx'
import { ClientForm, DockedSelectionToolbar, MemberCard } from '../deferred.ts'
import { EntryCard } from '../../selection-card/EntryCard.tsx'
import { WalRecordCard } from '../../selection-card/WalRecordCard.tsx'

/**
 * Holds the controls that must not cover a member: the client form, a card or the selection toolbar. It sits
 * under the stage. On a phone, the layout puts it over the action bar so that nothing shifts.
 */
export function StageFooter({ docked }: { readonly docked: boolean }) {
  const session = useSession()
  const world = useCoarseWorld()
  const [selection, stage] = useApp(({ view }) => [view.selection, view.stage] as const)
  // The Disk panel shows the selected record itself.
  const hasRecordCard = useApp(
    ({ view }) => view.stage.kind === 'wal' && !(view.isDetailsOpen && view.panel === 'disk'),
  )
  const { canAct, isRunLocked, isAppPlayground, ownsWindow } = useCapabilities()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const target = selectionToStageItem(selection)
  // The sequence view shows a message's card itself.
  if (stage.kind === 'sequence' && target?.kind === 'message') return null
  if (world === null) return null
  if (target?.kind === 'client') {
    // The desktop playground shows the form in place of the caption.
    if (isAppPlayground && !phone) return null
    return isHandheld && ownsWindow ? <ClientForm onSent={() => session.select(null)} /> : <ClientForm />
  }
  const hasEntryCard =
    selection?.kind === 'entry' &&
    (stage.kind === 'logs' || (stage.kind === 'cluster' && selection.showsCard === true))
  if (hasEntryCard)
    return (
      <CardDock staysBelow={stage.kind === 'logs'}>
        <EntryCard selected={selection} />
      </CardDock>
    )
  if (hasRecordCard && selection?.kind === 'file' && selection.offset !== null)
    return (
      <CardDock>
        <WalRecordCard selected={selection} />
      </CardDock>
    )
  // An opened member fills the stage, so its card has nowhere to float.
  if (target?.kind === 'member' && stage.member !== null && canAct)
    return (
      <CardDock>
        <MemberCard name={target.member} />
      </CardDock>
    )
  if (isRunLocked || !docked) return null
  return target === null || target.kind === 'member' ? null : (
    <DockedSelectionToolbar key={JSON.stringify(target)} world={world} target={target} />
  )
}

/** Returns the selection if it is something drawn on the stage, or else null. */
export function selectionToStageItem(selection: AppSelection | null): SelectableStageItem | null {
  switch (selection?.kind) {
    case undefined:
    case 'entry':
    case 'event':
    case 'file':
    case 'key':
      return null
    default:
      return selection
  }
}
