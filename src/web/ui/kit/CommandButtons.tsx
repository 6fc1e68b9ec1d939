import { useCommands } from './use-commands.ts'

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
