import { useMemo } from 'react'

import { useT } from '../../../../web/i18n/use-t.ts'
import type { StillFrame } from '../../../../model/protocol/view/guide.ts'
import type { StageDetailLevel } from '../../../../model/protocol/view/layers.ts'
import type { CaptionHighlights } from '../../../../web/renderer/highlights.ts'
import { buildStillFrameDrawing } from '../../../../web/renderer/still-drawing.ts'
import { SvgMarks } from '../../../../web/ui/stage/SvgMarks.tsx'

/** Stage size for print. It uses the presentation layout, whose few, large labels match the text beside it. */
const SIZE = { width: 470, height: 300, isPresenting: true }

/** Renders the cluster at one moment as an SVG for print. */
export function StillFrameImage({
  still,
  detail,
  highlights,
  label,
}: {
  readonly still: StillFrame
  readonly detail: StageDetailLevel
  readonly highlights: CaptionHighlights | null
  readonly label: string
}) {
  const { lang } = useT()
  const marks = useMemo(
    () => buildStillFrameDrawing(still, lang, { size: SIZE, detail, highlights }),
    [still, highlights, detail, lang],
  )
  return (
    <svg
      viewBox={`0 0 ${SIZE.width} ${SIZE.height}`}
      role="img"
      aria-label={label}
      textRendering="geometricPrecision"
    >
      <SvgMarks marks={marks} />
    </svg>
  )
}
