import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import { flightWords } from '../../kit/flight-words.ts'
import { useLight } from '../../kit/use-light.ts'
import styles from './Subject.module.css'

/** Where a figure has the picture's place: the messages that the sentence speaks of, which would fly there. */
export function Messages() {
  const t = useT()
  const flights = useApp(({ run }) => run.flights)
  const meant = (useLight()?.targets ?? []).flatMap((one) =>
    one.kind === 'message' ? (flights.get(one.id) ?? []) : [],
  )
  return (
    meant.length > 0 && (
      <dl className={styles.answers}>
        {meant.map((flight) => (
          <div key={flight.id}>
            <dt>
              <b>
                {flight.from} → {flight.to}
              </b>
            </dt>
            <dd>{flightWords(t, flight)}</dd>
          </div>
        ))}
      </dl>
    )
  )
}
