import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import { formatFlightLabel } from '../../kit/flight-label.ts'
import { useCaptionHighlights } from '../../kit/use-highlights.ts'
import styles from './StoryFigure.module.css'

/** Lists the messages that the caption mentions, for when a figure replaces the stage on which they would be drawn. */
export function HighlightedMessages() {
  const t = useT()
  const flights = useApp(({ run }) => run.flights)
  const highlighted = (useCaptionHighlights()?.targets ?? []).flatMap((one) =>
    one.kind === 'message' ? (flights.get(one.id) ?? []) : [],
  )
  return (
    highlighted.length > 0 && (
      <dl className={styles.requests}>
        {highlighted.map((flight) => (
          <div key={flight.id}>
            <dt>
              <b>
                {flight.from} → {flight.to}
              </b>
            </dt>
            <dd>{formatFlightLabel(t, flight)}</dd>
          </div>
        ))}
      </dl>
    )
  )
}
