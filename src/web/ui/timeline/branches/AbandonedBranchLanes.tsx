import { GitBranch } from 'lucide-react'
import type { PointerEvent } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { TimelineOverviewScale } from '../../../renderer/timeline/axis.ts'
import { buildTimelineLaneSpans } from '../../../renderer/timeline/lanes.ts'
import type { TimelineLayout } from '../../../renderer/timeline/timeline-layout.ts'
import { Popover } from '../../kit/Popover.tsx'
import { termLineCssColor } from '../../kit/term-colors.ts'
import { AbandonedBranchList } from './AbandonedBranchList.tsx'
import styles from './Branches.module.css'
import { useAbandonedBranches, type AbandonedBranchSummary } from './use-branches.ts'

interface LanesProps {
  readonly layout: TimelineLayout
  readonly x: TimelineOverviewScale
}

/**
 * Draws each abandoned branch as a thin line from its fork to where it was left, colored by leader term. A click
 * restores the branch at that time. The button on the left opens an accessible list of them.
 */
export function AbandonedBranchLanes({ layout, x: scale }: LanesProps) {
  const session = useSession()
  const branches = useAbandonedBranches()
  const band = layout.branches
  if (band === null) return null
  const [x0 = 0, end = 0] = scale.range()
  const x = (at: number): number => Math.min(end, scale(session.viewMs(at)))
  const lanesTop = layout.lanes.top
  return (
    <>
      <svg className={styles.lanes} width={end} height={band.top + band.height} aria-hidden="true">
        {branches.map((summary, i) => {
          const from = Math.min(x(summary.from), end - MIN_WIDTH)
          const to = Math.max(x(summary.branch.seenTo), from + MIN_WIDTH)
          const y = band.top + (i + 0.5) * band.pitch
          return (
            <g
              key={i}
              className={styles.lane}
              onPointerUp={(event) => void session.restoreBranch(summary.branch, momentAt(event, summary))}
            >
              <title>{summary.name}</title>
              <path className={styles.fork} d={`M${px(from)} ${lanesTop}V${px(y)}H${px(to)}`} />
              {leaders(summary).map((span, j) => (
                <rect
                  key={j}
                  x={Math.max(from, x(span.from))}
                  y={y - barThickness(band.pitch) / 2}
                  width={Math.max(0, Math.min(to, x(span.to)) - Math.max(from, x(span.from)))}
                  height={barThickness(band.pitch)}
                  fill={termLineCssColor(span.term)}
                />
              ))}
              <rect
                className={styles.hit}
                x={from}
                y={y - band.pitch / 2}
                width={to - from}
                height={band.pitch}
              />
            </g>
          )
        })}
      </svg>
      {layout.left >= 40 && <BranchListButton n={branches.length} top={band.top - 2} width={x0 - 16} />}
    </>
  )

  function momentAt(event: PointerEvent<SVGGElement>, { from, branch }: AbandonedBranchSummary): number {
    const { left, width } = (event.currentTarget.ownerSVGElement as SVGSVGElement).getBoundingClientRect()
    // Normalize by the element's size, because presentation mode scales the timeline.
    const here = ((event.clientX - left) / width) * end
    const at = session.atViewMs(scale.invert(here))
    return Math.round(Math.min(branch.seenTo, Math.max(from, at)))
  }
}

/** Passes the button's position as a CSS variable, so that CSS can keep it inside a short timeline. */
function asTop(top: number): Record<string, string> {
  return { '--top': `${top}px` }
}

/** Minimum width of a branch in pixels, so that one that was abandoned immediately is still visible. */
const MIN_WIDTH = 24

function BranchListButton({
  n,
  top,
  width,
}: {
  readonly n: number
  readonly top: number
  readonly width: number
}) {
  const t = useT()
  const session = useSession()
  const trigger = (
    <button
      type="button"
      className={styles.open}
      style={{ ...asTop(top), width }}
      aria-label={t('branches.open', { n })}
      title={t('branches.hint')}
    >
      <GitBranch size={14} aria-hidden />
      {n}
    </button>
  )
  return (
    <Popover
      trigger={trigger}
      label={t('branches.title')}
      align="start"
      className={styles.list}
      onOpenChange={(isOpen) => session.setBranchListOpen(isOpen)}
    >
      {(close) => <AbandonedBranchList onClose={close} />}
    </Popover>
  )
}

function leaders({ from, branch }: AbandonedBranchSummary) {
  return buildTimelineLaneSpans(branch.markers, branch.seenTo).filter(
    ({ role, status, to }) => role === 'leader' && status !== 'down' && to > from,
  )
}

function barThickness(pitch: number): number {
  return Math.max(1.6, Math.min(4, pitch * 0.6))
}

function px(n: number): string {
  return n.toFixed(1)
}
