import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import { toLocalPoint } from '../../kit/local-point.ts'
import { termLineCssColor } from '../../kit/term-colors.ts'
import {
  clampToRevisionAxis,
  type RevisionAxis,
  revisionAtX,
  revisionRightX,
  revisionTicks,
} from './revision-axis.ts'
import styles from './KeyTimeline.module.css'

/**
 * The revision axis: revision numbers above a band colored by the term that created them. A click moves the read line
 * there.
 */
export function RevisionRuler({
  axis,
  space,
  onRead,
}: {
  readonly axis: RevisionAxis
  readonly space: KeySpaceView
  readonly onRead: (revision: number) => void
}) {
  const { revision, compactRevision, columns, read } = space
  const { step, width } = axis
  const end = clampToRevisionAxis(axis, revisionRightX(axis, revision))
  return (
    <svg
      className={styles.axis}
      width={width}
      height={groupWatchCursors(space).length > 0 ? 44 : 30}
      aria-hidden="true"
      onPointerDown={(event) => {
        const { x } = toLocalPoint(event, event.currentTarget)
        onRead(Math.max(1, Math.min(revision, revisionAtX(axis, x + step / 2))))
      }}
    >
      {revisionTicks(axis, revision).map((at) => (
        <text
          key={at}
          x={axis.x(at + 0.5)}
          y={16}
          textAnchor="middle"
          className={styles.tick}
          data-strong={[revision, compactRevision, read.revision].includes(at) || undefined}
        >
          {at}
        </text>
      ))}
      {groupWatchCursors(space).map(([next, names]) => {
        const x = axis.x(next)
        return x < 0 || x > width ? null : (
          <g key={next} className={styles.cursor} transform={`translate(${x} 37)`}>
            <path d="M0-8L5-3V5H-5V-3Z" />
            <text x={x > width - 40 ? -8 : 8} y={4} textAnchor={x > width - 40 ? 'end' : 'start'}>
              {names}
            </text>
          </g>
        )
      })}
      {columns.terms.map((term, i) => {
        const [x, to] = [i * step, Math.min(end, (i + 1) * step)]
        return to <= x ? null : (
          <rect
            key={i}
            x={x + 0.5}
            y={24}
            width={Math.max(0.5, to - x - 1)}
            height={3}
            fill={termLineCssColor(term)}
          />
        )
      })}
    </svg>
  )
}

/** Groups the open watches by the next revision that each will receive. */
function groupWatchCursors({ watchers }: KeySpaceView): readonly (readonly [number, string])[] {
  const at = new Map<number, string>()
  for (const { request, next, state } of watchers) {
    if (state !== 'waiting' || next === null) continue
    const before = at.get(next)
    at.set(next, before === undefined ? `w${request}` : `${before} w${request}`)
  }
  return [...at]
}
