import { useMemo, useRef, useState } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import { MINOR_VERSIONS, minorVersionOf, type EtcdRelease } from '../../../model/releases/release-name.ts'
import { bugVariantInRelease, upgradeTargets } from '../../../model/releases/bug-catalog.ts'
import type { Guide } from '../../../model/story/guide.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { BugRow } from './BugRow.tsx'
import { AffectedReleaseBarsHeader } from './ReleaseBars.tsx'
import { parseBugCatalogPage, type BugCatalogEntry } from '../../../model/story/bug-catalog-page.ts'
import styles from './BugCatalog.module.css'
import { parseReleaseInput } from './parse-release-input.ts'
import { GuideArticleBlocks } from './ArticleBlocks.tsx'
import { bugCatalogTexts } from '../i18n/bug-catalog-texts.ts'

/**
 * Helps with upgrade decisions: lists the known bugs of an etcd release, which of them an upgrade fixes, and the
 * workarounds.
 */
export function BugCatalog({
  guide,
  releaseText,
  onReleaseTextChange,
}: {
  readonly guide: Guide
  /** Raw text of the field in which the user enters their etcd release. */
  readonly releaseText: string
  readonly onReleaseTextChange: (text: string) => void
}) {
  const t = useT(bugCatalogTexts)
  const { rows, footer } = useMemo(() => parseBugCatalogPage(guide), [guide])
  const [chosenTarget, setChosenTarget] = useState('')
  const footerRef = useRef<HTMLElement>(null)
  const release = parseReleaseInput(releaseText)
  const userRelease = release.ok ? release.value : null
  const upgrades = userRelease === null ? [] : upgradeTargets(userRelease)
  const target = upgrades.find((one) => one === chosenTarget) ?? upgrades[0] ?? null
  const affecting = rows.filter(
    ({ entry }) => userRelease !== null && bugVariantInRelease(userRelease, entry) !== null,
  )
  const of = rows.length
  return (
    <div className={styles.catalog}>
      <header className={styles.head}>
        <h2>{t('title')}</h2>
        <label>
          {t('yourEtcd')}
          <input
            className={controls.field}
            placeholder="3.x.y"
            autoComplete="off"
            spellCheck={false}
            value={releaseText}
            onChange={({ target: { value } }) => {
              // When a whole line is pasted, keep only the version number.
              const found = parseReleaseInput(value)
              onReleaseTextChange(found.ok && value.length > releaseText.length + 1 ? found.value : value)
            }}
          />
        </label>
        <p>
          <span role="status">
            {release.ok ? (
              <b>{t('has', { n: affecting.length, of, release: release.value })}</b>
            ) : release.error === 'unknown' ? (
              t('unknown', { newest: upgradeTargets('3.4.0') })
            ) : release.error === 'partial' ? (
              t('partial')
            ) : (
              t('empty', { of })
            )}
          </span>{' '}
          {userRelease !== null && target !== null && affecting.length > 0 && (
            <UpgradePicker from={userRelease} to={target} affecting={affecting} onChoose={setChosenTarget} />
          )}{' '}
          {affecting.length > 0 && (
            <button type="button" className={controls.link} onClick={() => footerRef.current?.focus()}>
              {t('hit')}
            </button>
          )}
        </p>
      </header>
      <div className={styles.names}>
        <AffectedReleaseBarsHeader userRelease={userRelease} />
      </div>
      <ul className={styles.rows}>
        {[...affecting, ...rows.filter((row) => !affecting.includes(row))].map((row) => (
          <BugRow key={row.name} row={row} userRelease={userRelease} target={target} />
        ))}
      </ul>
      <p className={styles.legend}>{t('hatched')}</p>
      <section
        ref={footerRef}
        tabIndex={-1}
        className={`${styles.article} ${styles.below}`}
        aria-label={t('hit')}
      >
        <GuideArticleBlocks blocks={footer} />
      </section>
    </div>
  )
}

function UpgradePicker({
  from,
  to,
  affecting,
  onChoose,
}: {
  readonly from: EtcdRelease
  readonly to: EtcdRelease
  readonly affecting: readonly BugCatalogEntry[]
  readonly onChoose: (release: string) => void
}) {
  const t = useT(bugCatalogTexts)
  const fixed = affecting.filter(({ entry }) => bugVariantInRelease(to, entry) === null)
  const minors = MINOR_VERSIONS.slice(
    MINOR_VERSIONS.indexOf(minorVersionOf(from)) + 1,
    MINOR_VERSIONS.indexOf(minorVersionOf(to)),
  )
  return (
    <>
      <label>
        {t('upgradeTo')}{' '}
        <select className={controls.select} value={to} onChange={(event) => onChoose(event.target.value)}>
          {upgradeTargets(from).map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
      </label>{' '}
      <span role="status">
        {t('fixes', { n: fixed.length, of: affecting.length })}{' '}
        {minors.length > 0 && t('upgradePath', { minors })}
      </span>
    </>
  )
}
