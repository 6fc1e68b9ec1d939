/** Below this stage width, or above this member count, there is no free space for a toolbar next to the selection. */
const FLOATING_MIN_WIDTH = 440
const FLOATING_MAX_MEMBERS = 6

/**
 * Returns whether the selection toolbar must be docked under the stage, because it would cover a member if it floated.
 */
export function shouldDockToolbar(width: number, members: number): boolean {
  return width < FLOATING_MIN_WIDTH || members > FLOATING_MAX_MEMBERS
}
