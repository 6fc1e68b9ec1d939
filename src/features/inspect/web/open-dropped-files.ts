import type { Session } from '../../../web/session/session.ts'
import { type DroppedFileItem, collectDroppedFiles } from './collect-files.ts'
import { getInspectSession } from './inspect-session.ts'

/** Opens files that were dropped anywhere on the page on the Inspect page. */
export async function openDroppedFiles(session: Session, entries: readonly DroppedFileItem[]): Promise<void> {
  await getInspectSession(session).open(await collectDroppedFiles(entries))
}
