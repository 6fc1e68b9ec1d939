import { isReturn, ownRun } from '../../session/own-run.ts'
import { knowsAll } from './show-all.ts'

/** An address that asks for nothing: somebody who comes for the first time, most often. */
export function isBare(): boolean {
  return location.hash.length < 2
}

/** Whether this visit begins with the opening, and not with all of the page, a story, or a run of the reader's own. */
export function beginsWithOpening(): boolean {
  return isBare() && !knowsAll() && !(isReturn() && ownRun() !== null)
}
