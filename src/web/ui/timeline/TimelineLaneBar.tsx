import type { TimelineLaneSpan } from '../../renderer/timeline/lanes.ts'
import { termFillCssColor, termLineCssColor } from '../kit/term-colors.ts'

interface BarProps {
  readonly x1: number
  readonly x2: number
  readonly y: number
  readonly pitch: number
  readonly span: TimelineLaneSpan
  /** Whether all members share one lane, in which case only leaders and candidates are drawn. */
  readonly collapsed?: boolean
  /** Whether a leader is drawn as an outlined band, so that message lines stay visible on it in the detail strip. */
  readonly outlined?: boolean
}

/**
 * Draws one span of a member's lane: solid for a leader, thin for a follower, striped for a candidate, and dotted while
 * down.
 */
export function TimelineLaneBar({ x1, x2, y, pitch, span, collapsed = false, outlined = false }: BarProps) {
  if (x2 - x1 < 0.4) return null
  const line = termLineCssColor(span.term)
  const rule = `M${x1.toFixed(1)} ${y.toFixed(1)}H${x2.toFixed(1)}`
  if (span.status === 'down') {
    return collapsed ? null : (
      <path d={rule} stroke="var(--l3)" strokeWidth="1.5" strokeDasharray="2 4" fill="none" />
    )
  }
  const paused = span.status === 'paused' ? 0.45 : 1
  if (span.role === 'leader') {
    const half = Math.max(2, Math.min(outlined ? 5 : 6, pitch * (outlined ? 0.25 : 0.4)))
    return outlined ? (
      <g opacity={paused}>
        <rect x={x1} y={y - half} width={x2 - x1} height={half * 2} fill={termFillCssColor(span.term)} />
        <path
          d={`M${x1.toFixed(1)} ${(y - half).toFixed(1)}H${x2.toFixed(1)}M${x1.toFixed(1)} ${(y + half).toFixed(1)}H${x2.toFixed(1)}`}
          stroke={line}
          strokeWidth="1.6"
        />
      </g>
    ) : (
      <rect x={x1} y={y - half} width={x2 - x1} height={half * 2} fill={line} opacity={paused} />
    )
  }
  if (span.role === 'candidate' || span.role === 'pre-candidate') {
    const dash = span.role === 'candidate' ? '3.4 2.6' : '1.5 3.5'
    return (
      <path
        d={rule}
        stroke={line}
        strokeWidth={Math.max(3, Math.min(7, pitch * 0.6))}
        strokeDasharray={dash}
        fill="none"
        opacity={paused}
      />
    )
  }
  if (collapsed) return null
  return (
    <g opacity={paused}>
      {!outlined && pitch >= 12 && (
        <rect x={x1} y={y} width={x2 - x1} height={pitch * 0.28} fill={termFillCssColor(span.term)} />
      )}
      <path
        d={rule}
        stroke={line}
        strokeWidth={outlined ? 2 : pitch < 7 ? 1.6 : 1.5}
        fill="none"
        opacity={outlined ? 0.75 : 0.9}
      />
    </g>
  )
}
