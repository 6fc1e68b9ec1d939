import { type CommandPlace, listCommands } from '../../session/features.ts'
import { useT } from './use-t.ts'
import { useSession, useIsLive } from '../../session/session-context.tsx'
import { PHONE_MEDIA_QUERY } from './breakpoints.ts'
import { useMediaQuery } from './use-media.ts'

/** A feature's command in the user's language, bound to the session. */
export interface OfferedCommand {
  readonly label: string
  readonly hint: string | undefined
  readonly run: () => void
}

/** Returns the commands that features offer in a place right now. They all need a run that the page owns. */
export function useCommands(place: CommandPlace, playlist?: string): readonly OfferedCommand[] {
  const { lang } = useT()
  const session = useSession()
  const isPhone = useMediaQuery(PHONE_MEDIA_QUERY)
  if (useIsLive()) return []
  return listCommands()
    .filter(({ places, when }) => places.includes(place) && when?.({ isPhone }) !== false)
    .map(({ label, hint, run }) => ({
      label: label(lang),
      hint: hint?.(lang),
      run: () => run(session, playlist),
    }))
}
