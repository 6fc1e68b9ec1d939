import type { CommandPlace } from '../../session/features.ts'
import { useCommands } from './use-commands.ts'
import { MenuItem } from './Menu.tsx'

/** Renders the commands that features offer in a place as menu items. */
export function CommandMenuItems({ place }: { readonly place: CommandPlace }) {
  return useCommands(place).map(({ label, hint, run }) => (
    <MenuItem key={label} title={hint} onSelect={run}>
      {label}
    </MenuItem>
  ))
}
