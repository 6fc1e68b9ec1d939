import { useNameShortener } from '../../session/session-context.tsx'
import type { QuorumCount } from '../../../model/frames/voter-tallies.ts'
import { quorumBarSlots } from '../../../renderer/shared/quorum-bar.ts'
import styles from './QuorumBar.module.css'
import { SvgMarks } from './SvgMarks.tsx'

/** The height of a cell and of the whole bar, in the units of the drawing. */
const [SIDE, HEIGHT] = [20, 32]

interface QuorumBarProps extends QuorumCount {
  readonly term: number
  /** The count in words, for screen readers. */
  readonly label: string
  /** A note at the quorum line. */
  readonly note?: string
}

/** Shows the renderer's quorum bar with the voters' names. It wraps like text, and `--quorum-bar-height` sets its size. */
export function QuorumBar({ pips, quorum, term, label, note }: QuorumBarProps) {
  const shorten = useNameShortener()
  const labeled = pips.map((pip) => ({ ...pip, name: shorten(pip.name) }))
  return (
    <span className={styles.bar} role="img" aria-label={label}>
      {quorumBarSlots('bar', { kind: 'name', pips: labeled, quorum, term }, SIDE).map(
        ({ x, width, marks }, i) => (
          <span key={i}>
            <svg viewBox={`${x} ${-HEIGHT / 2} ${width} ${HEIGHT}`} style={{ aspectRatio: width / HEIGHT }}>
              <SvgMarks marks={marks} isIcon />
            </svg>
            {i + 1 === quorum && note !== undefined && <small>{note}</small>}
          </span>
        ),
      )}
    </span>
  )
}
