import { Play } from 'lucide-react'
import { useId } from 'react'

import { useT } from '../../i18n/use-t.ts'
import type { Release } from '../../../model/releases/release-name.ts'
import { formIn, issueAddress, mendedAfter } from '../../../model/releases/shelf.ts'
import { useSession } from '../../session/session-context.tsx'
import { sourceOf } from '../../../model/story/source.ts'
import controls from '../kit/controls.module.css'
import { Bars } from './Lines.tsx'
import type { ShelfRow } from './shelf-page.ts'
import { SHELF_TEXTS } from './shelf-texts.ts'
import styles from './Shelf.module.css'
import { LinkedProse, Written } from './Written.tsx'

/** One bug. `target`: the release that the reader thinks of upgrading to. */
export function BugRow({
  row: { name, title, releases, sentence, advice, shelved },
  yours,
  target,
}: {
  readonly row: ShelfRow
  readonly yours: Release | null
  readonly target: Release | null
}) {
  const t = useT(SHELF_TEXTS)
  const session = useSession()
  const id = useId()
  const form = yours === null ? null : formIn(yours, shelved)
  const mended = yours === null ? null : mendedAfter(yours, shelved)
  const stays = target !== null && formIn(target, shelved) !== null
  const reported = form === 'rest' && shelved.rest !== undefined ? shelved.rest : shelved.bug
  const play = (): void => session.openStory(sourceOf(name))
  return (
    <li className={styles.row} data-has={yours === null ? undefined : form !== null}>
      <div className={styles.what}>
        <h3 id={id}>{title}</h3>
        <p>
          <LinkedProse prose={sentence} />
        </p>
        {form === 'rest' && <Written blocks={advice.slice(0, 1)} />}
        <p className={styles.releases}>{releases}</p>
        <div className={styles.facts}>
          {yours !== null && form === null && <span>{t('notYours', { release: yours })}</span>}
          {form !== null && stays && <b>{t('stays', { target, release: mended })}</b>}
          {form !== null && !stays && mended !== null && <span>{t('mended', { release: mended })}</span>}
          <a href={issueAddress(reported)} target="_blank" rel="noreferrer" title={t('issue', reported)}>
            etcd#{reported.issue}
          </a>
          <details>
            <summary aria-describedby={id}>{t('whatNow')}</summary>
            <div className={styles.written}>
              <Written blocks={advice.slice(form === 'rest' ? 1 : 0)} />
            </div>
          </details>
        </div>
      </div>
      <Bars shelved={shelved} yours={yours} label={t('inReleases', { releases })} />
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
