import type { Lang } from '../../../../base/lang.ts'
import { formatStepCaption } from '../../../../i18n/step-caption.ts'
import { partsToPlainText, type RichTextPart } from '../../../../i18n/text-part.ts'
import type { StageSize } from '../../../../renderer/ring/layout/layout-constraints.ts'
import { shapeMark, textMark, type Mark } from '../../../../renderer/shared/mark.ts'
import { wrapText } from '../../../../renderer/shared/text-width.ts'
import { isStoryNarrating } from '../../../../web/session/machines/story-machine.ts'
import type { Session } from '../../../../web/session/session.ts'
import { splitCaption } from '../../../../web/ui/captions/split-caption.ts'
import { computeCaption } from '../../../../web/ui/captions/use-caption.ts'
import { getCurrentStoryCaption } from '../../../../web/ui/kit/current-caption.ts'
import { WEIGHT } from '../../../../renderer/shared/measures.ts'

/** A picture with its caption below it. */
export interface Slide {
  readonly marks: readonly Mark[]
  readonly size: StageSize
  readonly caption: string
}

/** The space around the caption, in pixels. */
const MARGIN = { x: 24, y: 14 }
const HEADLINE = { size: 22, lineHeight: 29, weight: WEIGHT.bold, fill: 'i1' } as const
const DETAIL = { size: 18, lineHeight: 25, weight: WEIGHT.regular, fill: 'i2' } as const

/** Returns the caption at a session's playhead: that of the current step, the latest event or the cluster's state. */
export function readCaption(session: Session, lang: Lang): readonly RichTextPart[] {
  const { sequence, index } = session.player.getSnapshot().context
  const caption = sequence?.kind === 'action' ? null : sequence?.steps[index]?.caption
  if (caption != null) return formatStepCaption(caption, lang)
  const story = session.story.getSnapshot()
  const step = isStoryNarrating(story) ? getCurrentStoryCaption(story.context) : null
  return step?.text ?? computeCaption(session, lang, true).parts
}

/** Puts a caption below a picture. The slide is as high as its caption needs. */
export function composeSlide(
  picture: Pick<Slide, 'marks' | 'size'>,
  caption: readonly RichTextPart[],
): Slide {
  const { width, height: top } = picture.size
  const { headline, detail } = splitCaption(caption)
  const lines: Mark[] = []
  let y = top + MARGIN.y
  for (const [parts, { lineHeight, ...style }] of [
    [headline, HEADLINE],
    [detail, DETAIL],
  ] as const) {
    const text = partsToPlainText(parts).trim()
    // `wrapText` measures the regular weight, which is narrower than the headline's.
    const room = (width - 2 * MARGIN.x) / (parts === headline ? 1.06 : 1)
    for (const line of text === '' ? [] : wrapText(text, room, style.size, 12)) {
      lines.push(textMark('', line, { ...style, anchor: 'start', x: MARGIN.x, y: y + style.size }))
      y += lineHeight
    }
  }
  const height = y + MARGIN.y
  return {
    marks: [
      ...picture.marks,
      // The stage clips what crosses its lower edge.
      shapeMark('', `M0 ${top}H${width}V${height}H0Z`, { fill: 'bg0' }),
      shapeMark('', `M0 ${top}H${width}`, { stroke: 'l1' }),
      ...lines,
    ],
    size: { width, height },
    caption: partsToPlainText(caption),
  }
}
