import { useState } from 'react'

import type { AppSelection } from '../../../session/store/app-state.ts'
import { useApp, useCapabilities } from '../../../session/session-context.tsx'
import { HANDHELD_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import { EntryCard } from '../../selection-card/EntryCard.tsx'
import { FileCard } from '../../selection-card/FileCard.tsx'
import { parseDataFileName } from '../../../../model/frames/data-files.ts'
import { WalRecordCard } from '../../selection-card/WalRecordCard.tsx'
import { usePlaybackHold } from '../../shared/session-hooks.ts'
import { LinkCard, MemberCard, MessageCard } from '../deferred.ts'

/** Returns the selection if it has a card in the current view, or else null. */
export function useCardSelection(): AppSelection | null {
  const { canAct, isRunLocked } = useCapabilities()
  return useApp(({ view: { selection, stage, isDetailsOpen, panel } }) => {
    switch (selection?.kind) {
      case 'member':
        return canAct ? selection : null
      case 'link':
        return isRunLocked ? null : selection
      case 'message':
        // The sequence view shows a message's card itself.
        return isRunLocked || stage.kind === 'sequence' ? null : selection
      case 'entry':
        return stage.kind === 'logs' || (stage.kind === 'cluster' && selection.showsCard === true)
          ? selection
          : null
      case 'file':
        // The Disk panel shows the selected file or record itself.
        return stage.kind === 'wal' &&
          !(isDetailsOpen && panel === 'disk') &&
          parseDataFileName(selection.path) !== null
          ? selection
          : null
      default:
        return null
    }
  })
}

/**
 * The card of a selection from `useCardSelection`. On a phone, that of a link or a message holds playback until the user
 * acts, because a message would otherwise arrive between two taps.
 */
export function SelectionCard({ selection }: { readonly selection: AppSelection }) {
  const isHandheld = useMediaQuery(HANDHELD_MEDIA_QUERY)
  const acts = useApp(({ run }) => run.userActions.length)
  const [opened, setOpened] = useState({ selection, acts })
  if (opened.selection !== selection) setOpened({ selection, acts })
  usePlaybackHold(
    isHandheld && (selection.kind === 'link' || selection.kind === 'message') && acts === opened.acts,
  )
  switch (selection.kind) {
    case 'member':
      return <MemberCard key={selection.member} name={selection.member} />
    case 'link':
      return <LinkCard a={selection.a} b={selection.b} />
    case 'message':
      return <MessageCard key={selection.id} id={selection.id} />
    case 'entry':
      return <EntryCard selected={selection} />
    case 'file':
      return selection.offset === null ? (
        <FileCard selected={selection} />
      ) : (
        <WalRecordCard selected={selection} />
      )
    default:
      return null
  }
}
