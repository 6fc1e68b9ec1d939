/**
 * Focuses the play button (marked `data-plays`), so that after picking a moment from a list, Space plays instead of
 * reopening the list.
 */
export function focusPlayButton(): void {
  document.querySelector<HTMLElement>('[data-plays]')?.focus()
}
