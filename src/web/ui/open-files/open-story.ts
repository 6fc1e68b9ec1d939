import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import type { Session } from '../../session/session.ts'
import type { DroppedItem } from '../kit/files.ts'

/** Opens a single file that is a story. Resolves to false for anything else, which may be a real etcd's. */
export async function openStoryFile(
  session: Session,
  [file, other]: readonly DroppedItem[],
): Promise<boolean> {
  if (!(file instanceof File) || other !== undefined) return false
  // A story becomes part of the URL, so other Markdown, such as incident notes, must not be taken for one.
  const text = file.name.endsWith('.md') ? await file.text() : ''
  if (isStory(text)) openStory(session, text)
  return isStory(text)
}

export function openStory(session: Session, text: string): void {
  session.openStory({ kind: 'story', id: compressTextForUrl(text) })
}

/** Returns whether text looks like a story page: it has a title and a `lab` block. */
export function isStory(text: string): boolean {
  return /^# \S/m.test(text) && /^(```|~~~)lab\b/m.test(text)
}
