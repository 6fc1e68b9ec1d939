import { use } from 'react'

import { ColumnContext } from '../shared/column-context.ts'
import { useCapabilities } from '../../session/session-context.tsx'
import { SHORT_SCREEN_MEDIA_QUERY, PHONE_MEDIA_QUERY } from '../kit/breakpoints.ts'
import { useMediaQuery } from '../kit/use-media.ts'
import { useWhyCard } from '../shared/why-context.tsx'

/** Returns whether a why-card is open in place of the caption. Short windows, phones and embeds show it elsewhere. */
export function useIsWhyCardInline(): boolean {
  const [isShort, isPhone] = [useMediaQuery(SHORT_SCREEN_MEDIA_QUERY), useMediaQuery(PHONE_MEDIA_QUERY)]
  const { ownsWindow } = useCapabilities()
  const hasColumn = use(ColumnContext)
  return useWhyCard().target !== null && !hasColumn && ownsWindow && !isShort && !isPhone
}
