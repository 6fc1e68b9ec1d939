import { GitBranch } from 'lucide-react'
import { useId, useRef, type PointerEvent } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { OverviewScale } from '../../../scene/timeline/axis.ts'
import { laneSpans } from '../../../scene/timeline/lanes.ts'
import type { TapeLayout } from '../../../scene/timeline/tape-layout.ts'
import { standBy } from '../../kit/stand-by.ts'
import { termLine } from '../../kit/term-paint.ts'
import { BranchRows } from './BranchRows.tsx'
import styles from './Branches.module.css'
import { useBranches, type ShownBranch } from './use-branches.ts'

interface LanesProps {
  readonly layout: TapeLayout
  readonly x: OverviewScale
}

/**
 * The runs that were left, each a thin line from where it parts from the present one to where it was left, in the hue of
 * who led. A click brings one back at the moment that was clicked; the button at the left lists them for every hand.
 */
export function OldLanes({ layout, x: scale }: LanesProps) {
  const session = useSession()
  const branches = useBranches()
  const band = layout.branches
  if (band === null) return null
  const [x0 = 0, end = 0] = scale.range()
  const x = (at: number): number => Math.min(end, scale(session.viewMs(at)))
  const lanesTop = layout.lanes.top
  return (
    <>
      <svg className={styles.lanes} width={end} height={band.top + band.height} aria-hidden="true">
        {branches.map((shown, i) => {
          const from = Math.min(x(shown.from), end - SHORTEST)
          const to = Math.max(x(shown.branch.seenTo), from + SHORTEST)
          const y = band.top + (i + 0.5) * band.pitch
          return (
            <g
              key={i}
              className={styles.lane}
              onPointerUp={(event) => void session.returnTo(shown.branch, momentAt(event, shown))}
            >
              <title>{shown.name}</title>
              <path className={styles.fork} d={`M${px(from)} ${lanesTop}V${px(y)}H${px(to)}`} />
              {leaders(shown).map((span, j) => (
                <rect
                  key={j}
                  x={Math.max(from, x(span.from))}
                  y={y - thick(band.pitch) / 2}
                  width={Math.max(0, Math.min(to, x(span.to)) - Math.max(from, x(span.from)))}
                  height={thick(band.pitch)}
                  fill={termLine(span.term)}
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
      {layout.left >= 40 && <OpenList n={branches.length} top={band.top - 2} width={x0 - 16} />}
    </>
  )

  function momentAt(event: PointerEvent<SVGGElement>, { from, branch }: ShownBranch): number {
    const { left, width } = (event.currentTarget.ownerSVGElement as SVGSVGElement).getBoundingClientRect()
    // The presenter's scale enlarges the tape.
    const here = ((event.clientX - left) / width) * end
    const at = session.atViewMs(scale.invert(here))
    return Math.round(Math.min(branch.seenTo, Math.max(from, at)))
  }
}

/** Of the button, which stays on a low tape. */
function asTop(top: number): Record<string, string> {
  return { '--top': `${top}px` }
}

/** A branch that was left at once is still something to see. */
const SHORTEST = 24

function OpenList({ n, top, width }: { readonly n: number; readonly top: number; readonly width: number }) {
  const t = useT()
  const session = useSession()
  const id = useId()
  const list = useRef<HTMLDivElement>(null)
  return (
    <>
      <button
        type="button"
        className={styles.open}
        style={{ ...asTop(top), width }}
        popoverTarget={id}
        aria-label={t('branches.open', { n })}
        title={t('branches.hint')}
        onClick={(event) => standBy(list.current, event.currentTarget, 'bottom', 'left')}
      >
        <GitBranch size={14} aria-hidden />
        {n}
      </button>
      <div
        id={id}
        ref={list}
        popover="auto"
        className={styles.list}
        onToggle={({ newState }) => session.chooseBranch(newState === 'open')}
      >
        <BranchRows />
      </div>
    </>
  )
}

function leaders({ from, branch }: ShownBranch) {
  return laneSpans(branch.marks, branch.seenTo).filter(
    ({ role, status, to }) => role === 'leader' && status !== 'down' && to > from,
  )
}

function thick(pitch: number): number {
  return Math.max(1.6, Math.min(4, pitch * 0.6))
}

function px(n: number): string {
  return n.toFixed(1)
}
