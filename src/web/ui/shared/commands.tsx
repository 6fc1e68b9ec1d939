import { type CommandPlace, listCommands } from '../../session/pages/features.ts'
import { MenuItem } from '../kit/Menu.tsx'
import { useT } from '../kit/use-t.ts'
import { useSession, useIsLive } from '../../session/session-context.tsx'
import { useMediaQuery } from '../kit/use-media.ts'
import { PHONE_MEDIA_QUERY } from '../kit/breakpoints.ts'

/** Renders the commands that features offer for a playlist as buttons. `playlist` is the value of that URL key. */
export function CommandButtons({
  playlist,
  ...button
}: {
  readonly playlist: string
  readonly className: string | undefined
  readonly disabled?: boolean
}) {
  return useCommands('playlist', playlist).map(({ label, hint, run }) => (
    <button key={label} type="button" title={hint} {...button} onClick={() => run()}>
      {label}
    </button>
  ))
}

/** Renders the commands that features offer in a place as menu items. */
export function CommandMenuItems({ place }: { readonly place: CommandPlace }) {
  return useCommands(place).map(({ label, hint, run }) => (
    <MenuItem key={label} title={hint} onSelect={run}>
      {label}
    </MenuItem>
  ))
}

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
