import type { CSSProperties, ReactNode } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import {
  allReleases,
  MINOR_VERSIONS,
  minorVersionOf,
  patchNumberOf,
  type EtcdRelease,
} from '../../../model/releases/release-name.ts'
import { bugVariantInRelease, type CatalogedBug } from '../../../model/releases/bug-catalog.ts'
import styles from './ReleaseBars.module.css'
import { bugCatalogTexts } from '../i18n/bug-catalog-texts.ts'

const RELEASE_LINES = MINOR_VERSIONS.map((minor) => ({
  minor,
  patches: allReleases().filter((one) => minorVersionOf(one) === minor),
}))

/** Header above the release bars: names each minor version and marks the user's release. */
export function AffectedReleaseBarsHeader({ userRelease }: { readonly userRelease: EtcdRelease | null }) {
  const t = useT(bugCatalogTexts)
  return (
    <div className={`${styles.lines} ${styles.names}`} aria-hidden="true">
      {RELEASE_LINES.map(({ minor, patches }) => (
        <ReleaseLine key={minor} patches={patches} userRelease={userRelease} markerLabel={t('yours')} end="">
          <b>{minor}</b>
        </ReleaseLine>
      ))}
    </div>
  )
}

/** Draws one bar per minor version, spanning the patch releases that have the bug. `label` is the text alternative. */
export function AffectedReleaseBars({
  bug,
  userRelease,
  label,
}: {
  readonly bug: CatalogedBug
  readonly userRelease: EtcdRelease | null
  readonly label: string
}) {
  const t = useT(bugCatalogTexts)
  return (
    <div className={styles.lines} role="img" aria-label={label}>
      {RELEASE_LINES.map(({ minor, patches }) => {
        const variants = patches.map((one) => bugVariantInRelease(one, bug))
        const last = variants.findLastIndex((variant) => variant !== null)
        const end =
          last < 0 ? '' : last === patches.length - 1 ? <b>{t('open')}</b> : t('upTo', { patch: last })
        return (
          <ReleaseLine key={minor} patches={patches} userRelease={userRelease} markerLabel="" end={end}>
            {(['bug', 'rest'] as const)
              .filter((variant) => variants.includes(variant))
              .map((variant) => (
                <i
                  key={variant}
                  data-form={variant}
                  style={
                    {
                      '--from': variants.indexOf(variant),
                      '--to': variants.lastIndexOf(variant) + 1,
                    } as CSSProperties
                  }
                />
              ))}
          </ReleaseLine>
        )
      })}
    </div>
  )
}

function ReleaseLine({
  patches,
  userRelease,
  markerLabel,
  end,
  children,
}: {
  readonly patches: readonly EtcdRelease[]
  readonly userRelease: EtcdRelease | null
  /** Label on the marker that shows the user's release. */
  readonly markerLabel: string
  readonly end: ReactNode
  readonly children: ReactNode
}) {
  const hasUserRelease = userRelease !== null && patches.includes(userRelease)
  const style = {
    '--patches': patches.length,
    '--at': hasUserRelease ? patchNumberOf(userRelease) + 0.5 : 0,
  } as CSSProperties
  return (
    <div className={styles.line} style={style} data-yours={hasUserRelease || undefined}>
      <div className={styles.track}>
        {children}
        {hasUserRelease && (
          <span className={styles.marker}>
            <span>{markerLabel}</span>
          </span>
        )}
      </div>
      <span className={styles.end}>{end}</span>
    </div>
  )
}
