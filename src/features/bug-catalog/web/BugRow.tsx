import { Play } from 'lucide-react'
import { useId } from 'react'

import { useT } from '../../../web/i18n/use-t.ts'
import type { EtcdRelease } from '../../../model/releases/release-name.ts'
import { bugVariantInRelease, issueUrl, firstFixedRelease } from '../../../model/releases/bug-catalog.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import { pageNameToStoryRef } from '../../../model/story/source.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { AffectedReleaseBars } from './ReleaseBars.tsx'
import type { BugCatalogEntry } from '../../../model/story/bug-catalog-page.ts'
import styles from './BugCatalog.module.css'
import { LinkedProse, GuideArticleBlocks } from './ArticleBlocks.tsx'
import { bugCatalogTexts } from '../i18n/bug-catalog-texts.ts'

/**
 * One row of the bug catalog. `userRelease` is the release that the user runs, and `target` is the one they plan to
 * upgrade to.
 */
export function BugRow({
  row: { name, title, releases, description, advice, entry },
  userRelease,
  target,
}: {
  readonly row: BugCatalogEntry
  readonly userRelease: EtcdRelease | null
  readonly target: EtcdRelease | null
}) {
  const t = useT(bugCatalogTexts)
  const session = useSession()
  const id = useId()
  const variant = userRelease === null ? null : bugVariantInRelease(userRelease, entry)
  const fixedIn = userRelease === null ? null : firstFixedRelease(userRelease, entry)
  const isInTarget = target !== null && bugVariantInRelease(target, entry) !== null
  const reported = variant === 'rest' && entry.rest !== undefined ? entry.rest : entry.bug
  const play = (): void => session.openStory(pageNameToStoryRef(name))
  return (
    <li className={styles.row} data-has={userRelease === null ? undefined : variant !== null}>
      <div className={styles.description}>
        <h3 id={id}>{title}</h3>
        <p>
          <LinkedProse prose={description} />
        </p>
        {variant === 'rest' && <GuideArticleBlocks blocks={advice.slice(0, 1)} />}
        <p className={styles.releases}>{releases}</p>
        <div className={styles.facts}>
          {userRelease !== null && variant === null && <span>{t('notYours', { release: userRelease })}</span>}
          {variant !== null && isInTarget && <b>{t('stays', { target, release: fixedIn })}</b>}
          {variant !== null && !isInTarget && fixedIn !== null && (
            <span>{t('fixedIn', { release: fixedIn })}</span>
          )}
          <a href={issueUrl(reported)} target="_blank" rel="noreferrer" title={t('issue', reported)}>
            etcd#{reported.issue}
          </a>
          <details>
            <summary aria-describedby={id}>{t('whatNow')}</summary>
            <div className={styles.article}>
              <GuideArticleBlocks blocks={advice.slice(variant === 'rest' ? 1 : 0)} />
            </div>
          </details>
        </div>
      </div>
      <AffectedReleaseBars bug={entry} userRelease={userRelease} label={t('inReleases', { releases })} />
      <button
        type="button"
        className={`${controls.button} ${styles.play}`}
        aria-describedby={id}
        onClick={play}
      >
        <Play size={14} aria-hidden="true" /> {t('play')}
      </button>
    </li>
  )
}
