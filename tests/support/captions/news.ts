import { partsToPlainText } from '../../../src/i18n/text-part.ts'
import type { FrameCaption } from '../../../src/web/ui/captions/frame-caption.ts'
import { splitCaption } from '../../../src/web/ui/captions/split-caption.ts'

/** Returns the line of a caption that has to be read: the headline, or under an activity's title the second line. */
export function findNews({ parts, event }: Pick<FrameCaption, 'parts' | 'event'>): string {
  const { headline, detail } = splitCaption(parts)
  const isStage = event !== null && ['campaign', 'appended', 'committed'].includes(event.kind)
  // A row cannot know the length of a command, a key or an ID, each of which takes one glance.
  const line = (isStage ? detail : headline).map((part) =>
    part.kind === 'key' ? { ...part, text: 'put' } : part,
  )
  return partsToPlainText(line).trim()
}
