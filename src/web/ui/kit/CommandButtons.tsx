import type { CommandPlace } from '../../session/features.ts'
import { useCommands } from './use-commands.ts'

/** Renders the commands that features offer in a place as buttons. */
export function CommandButtons({
  place,
  playlist,
  beforeRun,
  ...button
}: {
  readonly place: CommandPlace
  readonly playlist?: string
  readonly beforeRun?: () => void
  readonly className: string | undefined
  readonly disabled?: boolean
}) {
  return useCommands(place, playlist).map(({ label, hint, run }) => (
    <button
      key={label}
      type="button"
      title={hint}
      {...button}
      onClick={() => {
        beforeRun?.()
        run()
      }}
    >
      {label}
    </button>
  ))
}
