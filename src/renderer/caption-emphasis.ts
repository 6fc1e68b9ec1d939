import { createEmphasis, type Emphasis } from '../model/frames/emphasis.ts'
import type { HighlightTarget } from '../story/highlight-target.ts'
import { getCaptionDetailLevel } from '../story/page/story-layers.ts'
import type { PlayedStoryCaption } from '../story/story.ts'
import type { RichTextPart } from '../i18n/text-part.ts'

/**
 * Returns the emphasis of a story that rests at a caption: its layers, its highlight targets, and the members and writes
 * that its `text` names. Pass `detail` if the reader has chosen other layers.
 */
export function buildCaptionEmphasis(
  caption: PlayedStoryCaption,
  text: readonly RichTextPart[],
  detail = getCaptionDetailLevel(caption),
): Emphasis {
  const { highlights, beside, emphasis = null } = caption
  if (emphasis?.mode === 'spotlight') return createEmphasis(detail, emphasis)
  const named = text.flatMap((part) => (part.kind === 'member' ? [part.member] : []))
  // Entries and messages are identified by their numbers, which mean something else in a second run.
  const isAlone = beside === null
  return createEmphasis(detail, emphasis, {
    mode: 'outline',
    members: [...new Set([...named, ...highlights.flatMap(membersOf)])],
    logEnds: highlights.flatMap((one) => (one.kind === 'log-end' ? [one.member] : [])),
    entries: highlights.flatMap((one) => (one.kind === 'entry' && isAlone ? [one] : [])),
    writes: text.flatMap((part) => (part.kind === 'write' && isAlone ? [part] : [])),
    truncations: highlights.flatMap((one) => (one.kind === 'truncated' && isAlone ? [one] : [])),
    appends: highlights.flatMap((one) => (one.kind === 'message' && isAlone ? (one.append ?? []) : [])),
    targets: highlights.flatMap((one) =>
      one.kind === 'link' ||
      one.kind === 'partition' ||
      one.kind === 'client' ||
      (one.kind === 'message' && isAlone)
        ? [one]
        : [],
    ),
  })
}

function membersOf(target: HighlightTarget): readonly string[] {
  if (target.kind === 'link') return [target.a, target.b]
  return 'member' in target && target.kind !== 'truncated' ? [target.member] : []
}
