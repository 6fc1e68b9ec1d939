import { useState, useId, type ReactNode } from 'react'

import {
  formatKeyForDisplay,
  truncateMiddle,
  bytesToDisplayText,
} from '../../../../renderer/shared/key-text.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { BackgroundToggle } from '../../shared/BackgroundToggle.tsx'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './KeysPanel.module.css'
import { useApplicationPicture } from '../../shared/use-application-picture.ts'
import type {
  KeySpaceView,
  LeaseView,
  WatcherView,
  KeyRow,
  KeyValueView,
} from '../../../../model/panels/keys.ts'
import { abbreviateLeaseId } from '../../../../i18n/text-part.ts'
import { labelObjectKey } from '../../../../model/stored-objects.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../shared/GlossaryText.tsx'
import type { CatalogTranslator } from '../../../../i18n/catalog.ts'

interface KeySpaceProps {
  readonly member: string
  readonly prefix: string
  /** The revision to read at, or 0 for the latest. */
  readonly read: number
}

/** A member's keys at a revision, with the selected key's details, the watches and the leases. */
export function KeySpace({ member, prefix, read }: KeySpaceProps) {
  const t = useT('keysPanel')
  const key = useApp(({ view }) => (view.selection?.kind === 'key' ? view.selection.key : null))
  const [showsBackground, setShowsBackground] = useState(false)
  // The request for a raw value ends when another key is selected.
  const [rawKey, setRawKey] = useState<string | null>(null)
  if (rawKey !== null && rawKey !== key) setRawKey(null)
  const isRaw = rawKey !== null && rawKey === key
  const response = usePanelQuery({ about: 'keys', member, prefix, read, key, showsBackground, isRaw })
  const picture = useApplicationPicture(
    typeof response === 'string' ? undefined : response?.view.keys.space?.application,
  )
  if (response === null || typeof response === 'string')
    return <p className={styles.empty}>{response ?? t('loading')}</p>
  const { space } = response.view.keys
  if (space === null) return <p className={styles.empty}>{t('down', { member })}</p>
  const { revision, error } = space.read
  return (
    <>
      {space.background > 0 && picture !== undefined && (
        <BackgroundToggle
          label={picture.labelBackground(space.background, t.lang)}
          isOn={showsBackground}
          onChange={setShowsBackground}
        />
      )}
      {space.keys + space.background === 0 ? (
        <p className={styles.empty}>
          {prefix === '' ? t('empty') : t('noMatch', { prefix: formatKeyForDisplay(prefix) })}
        </p>
      ) : (
        <KeyList space={space} />
      )}
      {space.selected !== null && (
        <SelectedKeyDetails
          member={member}
          row={space.selected}
          isRaw={isRaw}
          onToggleRaw={() => setRawKey(isRaw ? null : key)}
        />
      )}
      <p className={styles.error} role="status">
        {error !== null && `get --rev=${revision} → Error: ${error}`}
      </p>
      <WatchList space={space} />
      <LeaseList space={space} at={response.at.at} />
    </>
  )
}

const RADIUS = 11.5
const CIRCUMFERENCE = 2 * Math.PI * RADIUS

/**
 * Lists the leases, each with a ring for its remaining TTL. Only the leader counts down. `at` is the current simulated
 * time.
 */
export function LeaseList({ space, at }: { readonly space: KeySpaceView; readonly at: number }) {
  const t = useT('keysPanel')
  if (space.leases.length === 0) return null
  return (
    <ul className={styles.chips} aria-label={t('leases')}>
      {space.leases.map((lease) => (
        <li key={lease.id}>
          <Ring lease={lease} at={at} />
          <b className={styles.mono} title={lease.id}>
            {abbreviateLeaseId(lease.id)}
          </b>
          <span>
            {lease.expiry === null
              ? t('leaseElsewhere', lease)
              : t('leaseLeft', { left: secondsLeft(lease, at), ttl: lease.ttl })}
          </span>
          <span className={styles.mono}>
            {t('leaseKeys', {
              keys: lease.keys.slice(0, 3).map((key) => truncateMiddle(formatKeyForDisplay(key), 16)),
              more: lease.keyCount - Math.min(3, lease.keys.length),
            })}
          </span>
        </li>
      ))}
      {space.moreLeases > 0 && <li>{t('moreLeases', { n: space.moreLeases })}</li>}
    </ul>
  )
}

function Ring({ lease, at }: { readonly lease: LeaseView; readonly at: number }) {
  const { expiry, ttl } = lease
  const left = expiry === null ? 0 : Math.max(0, Math.min(1, (expiry - at) / (ttl * 1_000_000)))
  return (
    <svg viewBox="-14 -14 28 28" width="28" height="28" aria-hidden="true">
      <circle r={RADIUS} className={styles.ring} strokeDasharray={expiry === null ? '2 4' : undefined} />
      <circle
        r={RADIUS}
        className={styles.ringLeft}
        strokeDasharray={`${left * CIRCUMFERENCE} ${CIRCUMFERENCE}`}
        transform="rotate(-90) scale(1 -1)"
      />
    </svg>
  )
}

function secondsLeft({ expiry }: LeaseView, at: number): number {
  return expiry === null ? 0 : Math.max(0, Math.floor((expiry - at) / 1_000_000))
}

/** Lists the watches on a member, with each one's next revision, the number of events it received, and how it ended. */
export function WatchList({ space }: { readonly space: KeySpaceView }) {
  const t = useT('keysPanel')
  if (space.watchers.length === 0) return null
  return (
    <ul className={styles.chips} aria-label={t('watchers')}>
      {space.watchers.map((watcher) => (
        <li key={watcher.request} data-over={watcher.state !== 'waiting' || undefined}>
          <svg viewBox="-7 -9 14 18" width="12" height="16" aria-hidden="true">
            <path
              d="M0-8L6-2V8H-6V-2Z"
              fill={watcher.synced ? 'currentColor' : 'none'}
              stroke="currentColor"
              strokeWidth="1.6"
              strokeDasharray={watcher.state === 'waiting' ? undefined : '2 2'}
            />
          </svg>
          <b className={styles.mono}>
            {t('watcher', { n: watcher.request, key: truncateMiddle(spanText(watcher), 24) })}
          </b>
          <span>{stateText(t, watcher, space.revision)}</span>
          {watcher.responseCount > 0 && <span>{t('heard', { n: watcher.responseCount })}</span>}
        </li>
      ))}
    </ul>
  )
}

function spanText({ what, member }: WatcherView): string {
  const from = what.revision > 0 ? ` --rev=${what.revision}` : ''
  const span = what.span === undefined ? '' : what.span.kind === 'prefix' ? ' --prefix' : ' …'
  return `${what.key}${span}${from} @${member}`
}

function stateText(t: CatalogTranslator<'keysPanel'>, watcher: WatcherView, revision: number): string {
  const { state, next, synced, compactRevision, text } = watcher
  if (state !== 'waiting') {
    if (compactRevision > 0) return t('cancelled', { text: t('overtaken') })
    return state === 'ok' ? t('ended') : text
  }
  if (next === null) return t('inFlight')
  if (synced) return next > revision + 1 ? t('waitsFor', { next }) : t('inStep')
  return t('behind', { next, n: Math.max(0, revision - next + 1) })
}

/** Long keys often differ only at their end, so they are shortened in the middle to this many columns. */
const KEY_COLUMNS = 24

/** Lists the keys with their values at the read revision. It is one tab stop, in which the arrow keys select a key. */
function KeyList({ space }: { readonly space: KeySpaceView }) {
  const t = useT('keysPanel')
  const session = useSession()
  const group = useId()
  const selected = useApp(({ view: { selection } }) => (selection?.kind === 'key' ? selection.key : null))
  const { rows, keys, read } = space
  return (
    <div className={styles.list}>
      <table aria-label={t('table', { n: keys })}>
        <thead>
          <tr>
            <th scope="col">{t('key')}</th>
            <th scope="col">{t('valueAt', read)}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key}>
              <th scope="row">
                <label>
                  <input
                    type="radio"
                    name={group}
                    checked={row.key === selected}
                    onChange={() => session.select({ kind: 'key', key: row.key })}
                  />
                  {formatKey(row, space)}
                </label>
              </th>
              <td>{row.read?.isMasked ? <ObjectText value={row.read} /> : formatValue(row)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {keys > rows.length && <p>{t('moreKeys', { n: keys - rows.length })}</p>}
    </div>
  )
}

function formatKey({ key, read }: KeyRow, { background }: KeySpaceView): ReactNode {
  const text = formatKeyForDisplay(key)
  const isObject = read === null ? background > 0 : read.isMasked
  return isObject ? (
    <span title={text}>{labelObjectKey(text, 'full')}</span>
  ) : (
    truncateMiddle(text, KEY_COLUMNS)
  )
}

function formatValue({ read }: KeyRow): string {
  if (read === null) return '–'
  return bytesToDisplayText(read.value) + (read.valueBytes > read.value.length ? '…' : '')
}

/**
 * Shows the selected key at the read revision: its value, create_revision, mod_revision and version, and a link to the log
 * entry that wrote it. The bytes of a masked value are shown only on request.
 */
function SelectedKeyDetails({
  member,
  row,
  isRaw,
  onToggleRaw,
}: {
  readonly member: string
  readonly row: KeyRow
  readonly isRaw: boolean
  readonly onToggleRaw: () => void
}) {
  const t = useT('keysPanel')
  const session = useSession()
  const { key, read: shown, deletedAt } = row
  const entry = shown !== null && shown.entry.index > 0 ? shown.entry : null
  return (
    <>
      <p className={styles.detail}>
        <b className={styles.mono}>
          {truncateMiddle(formatKeyForDisplay(key), shown?.isMasked ? Infinity : 40)}
          {shown !== null && !shown.isMasked && ` = ${truncateMiddle(bytesToDisplayText(shown.value), 40)}`}
        </b>
        {shown?.isMasked && <ObjectText value={shown} />}
        {shown !== null && (
          <span>
            <GlossaryTerm about="create-mod">{t('createdModified', shown)}</GlossaryTerm> ·{' '}
            <GlossaryTerm about="version">{t('version', { n: shown.version })}</GlossaryTerm>
          </span>
        )}
        {shown === null && deletedAt !== null && (
          <span>
            {t('deletedAt', { n: deletedAt })} ·{' '}
            <GlossaryTerm about="version-zero">{t('version', { n: 0 })}</GlossaryTerm>
          </span>
        )}
        {shown !== null && shown.lease !== '0' && (
          <span className={styles.mono}>{t('leaseOf', { id: shown.lease })}</span>
        )}
        {shown?.isMasked && (
          <button type="button" className={controls.link} aria-expanded={isRaw} onClick={onToggleRaw}>
            {t(isRaw ? 'hideRaw' : 'showRaw')}
          </button>
        )}
        {entry !== null && (
          <button
            type="button"
            className={controls.link}
            aria-label={t('showEntry', entry)}
            onClick={() => {
              session.switchView('logs')
              session.select({ kind: 'entry', member, ...entry })
            }}
          >
            {t('entry', entry)}
          </button>
        )}
      </p>
      {isRaw && shown?.isMasked && (
        <pre className={styles.raw} tabIndex={0}>
          {bytesToDisplayText(shown.value)}
          {shown.valueBytes > shown.value.length && '…'}
        </pre>
      )}
    </>
  )
}

/** Stands in for a masked value: what its revision changed, if its application can say, or else its size. */
function ObjectText({ value: { object, valueBytes } }: { readonly value: KeyValueView }) {
  const t = useT('keysPanel')
  const picture = useApplicationPicture(object?.application)
  const text = object && picture?.describeRevision(object, t.lang)
  return <span title={text?.full}>{text?.labels[0] ?? t('maskedValue', { bytes: valueBytes })}</span>
}
