import type { HighlightTarget } from '../../../story/highlight-target.ts'
import type { PlayedStoryCaption } from '../../../story/story.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import type { CaptionHighlights } from '../../../renderer/shared/highlights.ts'

/** Combines a story step's highlight targets with the members and writes that its caption names. */
export function buildHighlights(
  highlighted: readonly HighlightTarget[],
  caption: readonly RichTextPart[],
): CaptionHighlights {
  const named = new Set(caption.flatMap((part) => (part.kind === 'member' ? [part.member] : [])))
  for (const one of highlighted) for (const name of membersOf(one)) named.add(name)
  return {
    members: [...named],
    logEnds: highlighted.flatMap((one) => (one.kind === 'log-end' ? [one.member] : [])),
    entries: highlighted.flatMap((one) => (one.kind === 'entry' ? [one] : [])),
    writes: caption.flatMap((part) => (part.kind === 'write' ? [part] : [])),
    targets: highlighted.flatMap((one) =>
      one.kind === 'link' || one.kind === 'partition' || one.kind === 'client' || one.kind === 'message'
        ? [one]
        : [],
    ),
  }
}

/**
 * Returns the highlights of a story's caption. Entries and messages are identified by their numbers, which mean something
 * else in a second run, so a side-by-side step highlights none.
 */
export function buildCaptionHighlights(
  { highlights, beside }: Pick<PlayedStoryCaption, 'highlights' | 'beside'>,
  caption: readonly RichTextPart[],
): CaptionHighlights {
  const all = buildHighlights(highlights, caption)
  if (beside === null) return all
  return { ...all, entries: [], writes: [], targets: all.targets.filter(({ kind }) => kind !== 'message') }
}

function membersOf(target: HighlightTarget): readonly string[] {
  if (target.kind === 'link') return [target.a, target.b]
  return 'member' in target ? [target.member] : []
}
