import { type KeyboardEvent, type PointerEvent, useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { KeyHistoryLane, KeyChangeMarker, KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import brackets from '../../kit/brackets.module.css'
import { toLocalPoint } from '../../kit/local-point.ts'
import { termLineCssColor } from '../../kit/term-colors.ts'
import { formatKeyForDisplay, keyVersionLabel, bytesToDisplayText, truncateMiddle } from '../key-text.ts'
import { clampToRevisionAxis, revisionCenterX, type RevisionAxis, revisionRightX } from './revision-axis.ts'
import styles from './KeyTimeline.module.css'
import type { KeysPanelTranslator } from './keys-texts.ts'
import type { KeyTimelineWidths } from './timeline-widths.ts'
import { keyPanelTexts } from '../../../i18n/keys-texts.ts'

const CHAR_WIDTH = 8.5

/**
 * One row of the key timeline: the key's name, its generations with their puts and deletes, and its value at the read
 * line.
 */
export function KeyTimelineRow({
  lane,
  rank,
  height,
  widths,
  axis,
  space,
  member,
  read,
  isTabStop,
  onRead,
}: {
  readonly lane: KeyHistoryLane
  readonly rank: number
  readonly height: number
  readonly widths: KeyTimelineWidths
  readonly axis: RevisionAxis
  readonly space: KeySpaceView
  readonly member: string
  readonly read: number
  readonly isTabStop: boolean
  readonly onRead: (revision: number) => void
}) {
  const t = useT(keyPanelTexts)
  const session = useSession()
  const selected = useApp(({ view }) => view.selection?.kind === 'key' && view.selection.key === lane.key)
  const highlighted = useApp(({ view }) => toEntry(view.hover) ?? toEntry(view.selection))
  const [active, setActive] = useState<number | null>(null)
  const name = formatKeyForDisplay(lane.key)
  const at = active !== null && active < lane.markers.length ? active : lane.markers.length - 1
  const id = (i: number): string => `key-marker-${rank}-${i}`
  const choose = (i: number): void => {
    setActive(i)
    session.select({ kind: 'key', key: lane.key })
  }
  return (
    <div
      className={styles.row}
      role="row"
      aria-rowindex={rank + 2}
      data-rank={rank}
      data-selected={selected || undefined}
      style={{ top: rank * height, height }}
    >
      <span role="rowheader" className={styles.keyCell} title={name}>
        <button
          type="button"
          tabIndex={-1}
          className={styles.key}
          aria-pressed={selected}
          onClick={() => session.select(selected ? null : { kind: 'key', key: lane.key })}
        >
          {truncateMiddle(name, Math.floor((widths.key - 12) / CHAR_WIDTH))}
        </button>
      </span>
      <span role="cell" className={styles.laneCell}>
        <span
          className={styles.lane}
          role="listbox"
          aria-label={t('lane', { key: name })}
          aria-activedescendant={lane.markers.length > 0 ? id(at) : undefined}
          tabIndex={isTabStop ? 0 : -1}
          onKeyDown={onKeyDown}
          onPointerMove={(event) => hover(nearest(event))}
          onPointerLeave={() => session.hover(null)}
          onClick={(event) => {
            const i = nearest(event)
            if (i >= 0) choose(i)
            else session.select({ kind: 'key', key: lane.key })
          }}
        >
          {lane.generations.map((generation) => (
            <Generation
              key={`${generation.created} ${String(generation.ended)}`}
              generation={generation}
              axis={axis}
              space={space}
            />
          ))}
          {lane.markers.map((marker, i) => (
            <Mark
              key={marker.column}
              id={id(i)}
              marker={marker}
              x={(marker.column + 0.5) * axis.step}
              label={markerAriaLabel(t, name, marker)}
              chosen={selected && i === at}
              linked={
                isHighlighted(marker, highlighted) ||
                (read > 0 && marker.kind === 'put' && lane.read?.mod === marker.revision)
              }
            />
          ))}
          {selected && <Ruler lane={lane} marker={lane.markers[at]} axis={axis} />}
        </span>
      </span>
      <ReadCell lane={lane} width={widths.read} />
    </div>
  )

  function nearest(event: PointerEvent | React.MouseEvent): number {
    const { x } = toLocalPoint(event, event.currentTarget)
    const gap = (marker: KeyChangeMarker): number => Math.abs((marker.column + 0.5) * axis.step - x)
    let best = -1
    for (const [i, marker] of lane.markers.entries())
      if (gap(marker) < 15 && (best < 0 || gap(marker) < gap(lane.markers[best] as KeyChangeMarker))) best = i
    return best
  }

  function hover(i: number): void {
    const marker = lane.markers[i]
    const known = marker !== undefined && marker.kind !== 'fold' && marker.index > 0
    session.hover(known ? { kind: 'entry', member, index: marker.index, term: marker.term } : null)
  }

  function onKeyDown(event: KeyboardEvent): void {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
    if (step !== 0) choose(Math.max(0, Math.min(lane.markers.length - 1, at + step)))
    else if (event.key === 'Enter') {
      const marker = lane.markers[at]
      if (marker !== undefined) onRead(marker.kind === 'fold' ? marker.last : marker.revision)
    } else return
    event.preventDefault()
    event.stopPropagation()
  }
}

interface EntryAt {
  readonly index: number
  readonly term: number
}

function toEntry(one: { readonly kind: string } | null): EntryAt | null {
  return one?.kind === 'entry' ? (one as unknown as EntryAt) : null
}

function isHighlighted(marker: KeyChangeMarker, highlighted: EntryAt | null): boolean {
  return (
    highlighted !== null &&
    marker.kind !== 'fold' &&
    marker.index === highlighted.index &&
    marker.term === highlighted.term
  )
}

function Generation({
  generation,
  axis,
  space,
}: {
  readonly generation: KeyHistoryLane['generations'][number]
  readonly axis: RevisionAxis
  readonly space: KeySpaceView
}) {
  const t = useT(keyPanelTexts)
  const { created, ended, compacted } = generation
  const begin = revisionCenterX(axis, created) - 12
  const end = ended === null ? revisionRightX(axis, space.revision) - 3 : revisionCenterX(axis, ended) + 12
  const [left, right] = [Math.max(-14, begin), Math.min(axis.width + 14, Math.max(end, begin + 24))]
  return (
    <>
      <span className={styles.generation} style={{ left, width: right - left }} />
      {compacted > 0 && created < space.compactRevision && begin > -12 && (
        <span
          className={styles.lost}
          role="presentation"
          title={t('compactedVersions', { n: compacted })}
          style={{ left: begin + 12 }}
        />
      )}
    </>
  )
}

function Mark({
  id,
  marker,
  x,
  label,
  chosen,
  linked,
}: {
  readonly id: string
  readonly marker: KeyChangeMarker
  readonly x: number
  readonly label: string
  readonly chosen: boolean
  readonly linked: boolean
}) {
  const text = keyVersionLabel(marker)
  return (
    <span
      id={id}
      role="option"
      aria-selected={chosen}
      aria-label={label}
      title={label}
      data-glyph=""
      data-long={text.length > 2 || undefined}
      className={styles[marker.kind]}
      style={{ left: x, ['--term' as string]: termLineCssColor(marker.term) }}
    >
      {text}
      {marker.kind === 'delete' && (
        <svg viewBox="-5 -5 10 10" width="10" height="10" aria-hidden="true">
          <path d="M-4-4L4 4M-4 4L4-4" fill="none" stroke="currentColor" strokeWidth="2" />
        </svg>
      )}
      {(chosen || linked) && (
        <span className={chosen ? brackets.brackets : `${brackets.brackets} ${brackets.linked}`} />
      )}
    </span>
  )
}

/** Underlines the range from create_revision to mod_revision of the selected version. */
function Ruler({
  lane,
  marker,
  axis,
}: {
  readonly lane: KeyHistoryLane
  readonly marker: KeyChangeMarker | undefined
  readonly axis: RevisionAxis
}) {
  const shown = marker?.kind === 'put' ? marker : lane.read
  if (shown === null) return null
  const [from, to] = [
    clampToRevisionAxis(axis, revisionCenterX(axis, shown.create)),
    clampToRevisionAxis(axis, revisionCenterX(axis, shown.mod)),
  ]
  if (axis.x(shown.mod) < 0) return null
  return <span className={styles.ruler} style={{ left: from, width: Math.max(1, to - from) }} />
}

function ReadCell({ lane, width }: { readonly lane: KeyHistoryLane; readonly width: number }) {
  const t = useT(keyPanelTexts)
  const { read } = lane
  if (read === null) {
    return (
      <span role="cell" className={styles.readCell}>
        {t('gone')}
      </span>
    )
  }
  const value = bytesToDisplayText(read.value) + (read.valueBytes > read.value.length ? '…' : '')
  const wide = width > 200
  return (
    <span role="cell" className={styles.readCell} title={value}>
      <b>{truncateMiddle(value, Math.floor((wide ? 92 : width - 12) / CHAR_WIDTH))}</b>
      {wide && <i>{t('createMod', { create: read.create, mod: read.mod })}</i>}
    </span>
  )
}

function markerAriaLabel(t: KeysPanelTranslator, key: string, marker: KeyChangeMarker): string {
  switch (marker.kind) {
    case 'put':
      return t('put', {
        key,
        revision: marker.revision,
        version: marker.version,
        value: truncateMiddle(bytesToDisplayText(marker.value), 60),
      })
    case 'delete':
      return t('tombstone', { key, revision: marker.revision })
    case 'fold':
      return t('fold', { key, ...marker })
  }
}
