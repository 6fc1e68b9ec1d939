import { memo } from 'react'

import { isSameMark, type Mark, type ColorToken } from '../../../renderer/graphics/mark.ts'
import { formatCoord } from '../../../renderer/graphics/geometry.ts'

const MONO = { fontFamily: 'var(--mono)' }
const HALO = { paintOrder: 'stroke' } as const

/**
 * Renders marks as SVG elements. Re-renders only when the array's identity changes.
 * The marks of an icon have no `data-mark` attribute, which identifies the parts of a picture.
 */
export const SvgMarks = memo(function SvgMarks({
  marks,
  isIcon = false,
}: {
  readonly marks: readonly Mark[]
  readonly isIcon?: boolean
}) {
  return marks.map((mark) => <MarkShape key={mark.id} mark={mark} id={isIcon ? undefined : mark.id} />)
})

const MarkShape = memo(
  function MarkShape({ mark, id }: { readonly mark: Mark; readonly id: string | undefined }) {
    // Rounded as in a poster, so that nothing shifts when the page replaces one.
    const transform = `translate(${formatCoord(mark.x)} ${formatCoord(mark.y)})${mark.rotate === 0 ? '' : ` rotate(${mark.rotate})`}${mark.scale === 1 ? '' : ` scale(${mark.scale})`}`
    const opacity = mark.opacity === 1 ? undefined : mark.opacity
    if (mark.kind === 'shape') {
      return (
        <path
          data-mark={id}
          d={mark.d}
          transform={transform}
          opacity={opacity}
          fill={cssColor(mark.fill)}
          stroke={cssColor(mark.stroke)}
          strokeWidth={mark.stroke === null ? undefined : mark.width}
          strokeDasharray={mark.dash.length === 0 ? undefined : mark.dash.join(' ')}
          strokeLinecap={mark.round ? 'round' : undefined}
          strokeLinejoin={mark.round ? 'round' : undefined}
        />
      )
    }
    const halo =
      mark.halo === null
        ? {}
        : { stroke: cssColor(mark.halo), strokeWidth: 5, strokeLinejoin: 'round' as const }
    return (
      <text
        data-mark={id}
        transform={transform}
        opacity={opacity}
        textAnchor={mark.anchor}
        fontSize={formatCoord(mark.size)}
        fontWeight={mark.weight}
        fill={cssColor(mark.fill)}
        {...halo}
        style={{ ...(mark.mono ? MONO : {}), ...(mark.halo === null ? {} : HALO) }}
      >
        {mark.text}
      </text>
    )
  },
  (before, now) => isSameMark(before.mark, now.mark),
)

function cssColor(token: ColorToken | null): string {
  return token === null ? 'none' : `var(--${token})`
}
