import { knowsAll } from './show-all.ts'

/** Whether this visit begins with the opening, and not with all of the page, a story, or a run of the reader's own. */
export function beginsWithOpening(): boolean {
  return location.hash.length < 2 && !knowsAll()
}
