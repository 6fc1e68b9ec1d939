import { useEffect, useRef } from 'react'

import { useT } from '../kit/use-t.ts'
import { useApp, useSession } from '../../session/session-context.tsx'
import { formatSimTime } from '../../../model/position.ts'
import controls from '../kit/controls.module.css'
import { RichText } from '../shared/RichText.tsx'
import { useThrottledSelector } from '../shared/session-hooks.ts'
import { useWhyCard } from '../shared/why-context.tsx'
import { hasWhyCard } from '../../../model/events/event-display.ts'
import styles from './EventFeed.module.css'
import { captionForEvent, type EventCaption } from './event-caption.ts'

const MAX_ROWS = 200

/** The "Events" region: a scrolling list of captions for recent events, newest last. Fills its container. */
export function EventFeed() {
  const t = useT()
  const events = useThrottledSelector((state) => state.moment?.events ?? null, 200)
  const list = useRef<HTMLOListElement>(null)
  const follows = useRef(true)
  const lastTop = useRef(0)
  const captions = (events ?? []).flatMap((event) => captionForEvent(event, t.lang) ?? []).slice(-MAX_ROWS)
  const newest = captions.at(-1)?.event.id
  useEffect(() => {
    const box = list.current
    if (box !== null && follows.current) box.scrollTop = box.scrollHeight
  }, [newest])
  return (
    <section className={styles.feed} aria-label={t('why.events')}>
      {captions.length === 0 ? (
        <p className={styles.none}>{t('why.noEvents')}</p>
      ) : (
        <ol
          className={styles.list}
          ref={list}
          tabIndex={0}
          aria-label={t('why.events')}
          onScroll={({ currentTarget: box }) => {
            // Stop auto-scrolling only when the user scrolls up, because the list can also grow while an auto-scroll is
            // in progress.
            const atEnd = box.scrollHeight - box.scrollTop - box.clientHeight < 24
            if (atEnd || box.scrollTop < lastTop.current) follows.current = atEnd
            lastTop.current = box.scrollTop
          }}
        >
          {captions.map((one) => (
            <Row key={one.event.id} caption={one} />
          ))}
        </ol>
      )}
    </section>
  )
}

function Row({ caption }: { readonly caption: EventCaption }) {
  const t = useT()
  const session = useSession()
  const why = useWhyCard()
  const { event, parts } = caption
  const isSelected = useApp(({ view }) => view.selection?.kind === 'event' && view.selection.id === event.id)
  const time = formatSimTime(event.at - (event.at % 1000))
  return (
    <li className={styles.event} data-here={isSelected || undefined}>
      <button
        type="button"
        className={styles.time}
        aria-label={t('why.goThere', { time })}
        onClick={() => {
          session.select({ kind: 'event', id: event.id })
          void session.seek({ at: event.at, seq: event.seq })
        }}
      >
        {time}
      </button>
      <span className={styles.text}>
        <RichText parts={parts} />
      </span>
      {hasWhyCard(event) && (
        <button
          type="button"
          className={`${controls.link} ${styles.why}`}
          onClick={() => why.open({ kind: 'event', event })}
        >
          {t('why.why')}
        </button>
      )}
    </li>
  )
}
