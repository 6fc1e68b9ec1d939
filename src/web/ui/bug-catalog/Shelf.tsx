import { useMemo, useRef, useState } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { MINORS, minorNameOf, type Release } from '../../../model/releases/release-name.ts'
import { formIn, upgradesOf } from '../../../model/releases/shelf.ts'
import type { Guide } from '../../../model/story/guide.ts'
import controls from '../kit/controls.module.css'
import { BugRow } from './BugRow.tsx'
import { LineNames } from './Lines.tsx'
import { shelfPage, type ShelfRow } from './shelf-page.ts'
import { SHELF_TEXTS } from './shelf-texts.ts'
import styles from './Shelf.module.css'
import { typedRelease } from './typed-release.ts'
import { Written } from './Written.tsx'

/** For whoever must say whether to upgrade: which of the bugs a release has, what an upgrade mends, and what to do meanwhile. */
export function Shelf({
  guide,
  typed,
  onType,
}: {
  readonly guide: Guide
  /** The reader's release, as it stands in the field. */
  readonly typed: string
  readonly onType: (text: string) => void
}) {
  const t = useT(SHELF_TEXTS)
  const { rows, below } = useMemo(() => shelfPage(guide), [guide])
  const [wanted, want] = useState('')
  const hit = useRef<HTMLElement>(null)
  const release = typedRelease(typed)
  const yours = release.ok ? release.value : null
  const upgrades = yours === null ? [] : upgradesOf(yours)
  const target = upgrades.find((one) => one === wanted) ?? upgrades[0] ?? null
  const had = rows.filter(({ shelved }) => yours !== null && formIn(yours, shelved) !== null)
  const of = rows.length
  return (
    <div className={styles.shelf}>
      <header className={styles.head}>
        <h2>{t('title')}</h2>
        <label>
          {t('yourEtcd')}
          <input
            className={controls.field}
            placeholder="3.x.y"
            autoComplete="off"
            spellCheck={false}
            value={typed}
            onChange={({ target: { value } }) => {
              // Of a pasted line only the release is worth its room.
              const found = typedRelease(value)
              onType(found.ok && value.length > typed.length + 1 ? found.value : value)
            }}
          />
        </label>
        <p>
          <span role="status">
            {release.ok ? (
              <b>{t('has', { n: had.length, of, release: release.value })}</b>
            ) : release.error === 'unknown' ? (
              t('unknown', { newest: upgradesOf('3.4.0') })
            ) : release.error === 'partial' ? (
              t('partial')
            ) : (
              t('empty', { of })
            )}
          </span>{' '}
          {yours !== null && target !== null && had.length > 0 && (
            <Upgrade from={yours} to={target} had={had} onChoose={want} />
          )}{' '}
          {had.length > 0 && (
            <button type="button" className={controls.link} onClick={() => hit.current?.focus()}>
              {t('hit')}
            </button>
          )}
        </p>
      </header>
      <div className={styles.names}>
        <LineNames yours={yours} />
      </div>
      <ul className={styles.rows}>
        {[...had, ...rows.filter((row) => !had.includes(row))].map((row) => (
          <BugRow key={row.name} row={row} yours={yours} target={target} />
        ))}
      </ul>
      <p className={styles.legend}>{t('hatched')}</p>
      <section ref={hit} tabIndex={-1} className={`${styles.written} ${styles.below}`} aria-label={t('hit')}>
        <Written blocks={below} />
      </section>
    </div>
  )
}

function Upgrade({
  from,
  to,
  had,
  onChoose,
}: {
  readonly from: Release
  readonly to: Release
  readonly had: readonly ShelfRow[]
  readonly onChoose: (release: string) => void
}) {
  const t = useT(SHELF_TEXTS)
  const mended = had.filter(({ shelved }) => formIn(to, shelved) === null)
  const minors = MINORS.slice(MINORS.indexOf(minorNameOf(from)) + 1, MINORS.indexOf(minorNameOf(to)))
  return (
    <>
      <label>
        {t('upgradeTo')}{' '}
        <select className={controls.select} value={to} onChange={(event) => onChoose(event.target.value)}>
          {upgradesOf(from).map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </label>{' '}
      <span role="status">
        {t('mends', { n: mended.length, of: had.length })} {minors.length > 0 && t('byWayOf', { minors })}
      </span>
    </>
  )
}
