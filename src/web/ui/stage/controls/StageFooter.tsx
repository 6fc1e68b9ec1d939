import { Activity, use } from 'react'

import { useApp, useSession, useCoarseWorld, useCapabilities } from '../../../session/session-context.tsx'
import type { SelectableStageItem } from '../../../../model/frames/emphasis.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { HANDHELD_MEDIA_QUERY, PHONE_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { CardDock } from './CardDock.tsx'
import { ColumnContext } from '../../shared/column-context.ts'
import { useWhyCard } from '../../shared/why-context.tsx'
import { ActivitySheet, ClientForm } from '../deferred.ts'
import { SelectionCard, useCardSelection } from './SelectionCard.tsx'

/**
 * Holds the client form, and the selection's card unless the stage has a place for it. It sits under the stage. On a
 * phone, the layout puts it over the action bar so that nothing shifts. It makes way for a why-card, and returns as it was.
 */
export function StageFooter({ hasCardPlace = false }: { readonly hasCardPlace?: boolean }) {
  const isCovered = useWhyCard().target !== null
  return (
    <Activity mode={isCovered ? 'hidden' : 'visible'}>
      <FooterContent hasCardPlace={hasCardPlace} isCovered={isCovered} />
    </Activity>
  )
}

function FooterContent({ hasCardPlace, isCovered }: Readonly<Record<'hasCardPlace' | 'isCovered', boolean>>) {
  const session = useSession()
  const world = useCoarseWorld()
  const [isClientSelected, stage] = useApp(
    ({ view }) => [view.selection?.kind === 'client', view.stage] as const,
  )
  const selection = useCardSelection()
  const { isAppPlayground, ownsWindow, hasActivityList } = useCapabilities()
  const isListOpen = useApp(({ view }) => view.isListOpen) && hasActivityList
  const hasColumn = use(ColumnContext)
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  if (world === null) return null
  if (isClientSelected) {
    // The desktop playground shows the form in place of the caption.
    if (isAppPlayground && !phone) return null
    return isHandheld && ownsWindow ? <ClientForm onSent={() => session.select(null)} /> : <ClientForm />
  }
  if (selection === null && isListOpen && !hasColumn)
    return (
      <CardDock staysBelow={isCovered}>
        <ActivitySheet />
      </CardDock>
    )
  // A member's card is a popover, unless an opened member leaves it nowhere to float.
  if (selection === null || hasCardPlace || (selection.kind === 'member' && stage.member === null))
    return null
  return (
    <CardDock staysBelow={isCovered || (selection.kind === 'entry' && stage.kind === 'logs')}>
      <SelectionCard selection={selection} />
    </CardDock>
  )
}

/** Returns the selection if it is something drawn on the stage, or else null. */
export function selectionToStageItem(selection: AppSelection | null): SelectableStageItem | null {
  switch (selection?.kind) {
    case undefined:
    case 'entry':
    case 'file':
    case 'key':
      return null
    default:
      return selection
  }
}
