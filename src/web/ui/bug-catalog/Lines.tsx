import type { CSSProperties, ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import {
  allReleases,
  MINORS,
  minorNameOf,
  patchOf,
  type Release,
} from '../../../model/releases/release-name.ts'
import { formIn, type Shelved } from '../../../model/releases/shelf.ts'
import styles from './Lines.module.css'
import { SHELF_TEXTS } from './shelf-texts.ts'

const LINES = MINORS.map((minor) => ({
  minor,
  patches: allReleases().filter((one) => minorNameOf(one) === minor),
}))

/** Over the bars: the names of the lines, and where the reader's release is. */
export function LineNames({ yours }: { readonly yours: Release | null }) {
  const t = useT(SHELF_TEXTS)
  return (
    <div className={`${styles.lines} ${styles.names}`} aria-hidden="true">
      {LINES.map(({ minor, patches }) => (
        <Line key={minor} patches={patches} yours={yours} needle={t('yours')} end="">
          <b>{minor}</b>
        </Line>
      ))}
    </div>
  )
}

/** Each patch release has the same width, and a bar lies over those that have the bug. `label` says the same in words. */
export function Bars({
  shelved,
  yours,
  label,
}: {
  readonly shelved: Shelved
  readonly yours: Release | null
  readonly label: string
}) {
  const t = useT(SHELF_TEXTS)
  return (
    <div className={styles.lines} role="img" aria-label={label}>
      {LINES.map(({ minor, patches }) => {
        const forms = patches.map((one) => formIn(one, shelved))
        const last = forms.findLastIndex((form) => form !== null)
        const end =
          last < 0 ? '' : last === patches.length - 1 ? <b>{t('open')}</b> : t('upTo', { patch: last })
        return (
          <Line key={minor} patches={patches} yours={yours} needle="" end={end}>
            {(['bug', 'rest'] as const)
              .filter((form) => forms.includes(form))
              .map((form) => (
                <i
                  key={form}
                  data-form={form}
                  style={
                    { '--from': forms.indexOf(form), '--to': forms.lastIndexOf(form) + 1 } as CSSProperties
                  }
                />
              ))}
          </Line>
        )
      })}
    </div>
  )
}

function Line({
  patches,
  yours,
  needle,
  end,
  children,
}: {
  readonly patches: readonly Release[]
  readonly yours: Release | null
  /** What is written on the needle. */
  readonly needle: string
  readonly end: ReactNode
  readonly children: ReactNode
}) {
  const isYours = yours !== null && patches.includes(yours)
  const style = { '--patches': patches.length, '--at': isYours ? patchOf(yours) + 0.5 : 0 } as CSSProperties
  return (
    <div className={styles.line} style={style} data-yours={isYours || undefined}>
      <div className={styles.track}>
        {children}
        {isYours && (
          <span className={styles.needle}>
            <span>{needle}</span>
          </span>
        )}
      </div>
      <span className={styles.end}>{end}</span>
    </div>
  )
}
