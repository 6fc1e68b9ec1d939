import { Fragment } from 'react'
import { createPortal } from 'react-dom'

import type { AreaTexts } from '../../i18n/catalogue.ts'
import { handout as en } from '../../i18n/en/handout.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import { handout as zh } from '../../i18n/zh/handout.ts'
import { useSession, useStory } from '../../session/session-context.tsx'
import { EVERYTHING } from '../../../model/protocol/view/signs.ts'
import type { Still } from '../../../model/protocol/view/guide.ts'
import type { Prose } from '../../../model/story/page.ts'
import type { PlayedSaid, PlayedStop, PlayedStory } from '../../../model/story/story.ts'
import controls from '../kit/controls.module.css'
import { Dialog } from '../kit/Dialog.tsx'
import { GUIDE } from '../kit/guide-texts.ts'
import { Parts } from '../kit/Parts.tsx'
import { lightOf } from '../kit/light-of.ts'
import styles from './Handout.module.css'
import { calmAt } from '../kit/sign-table.ts'
import { StillPicture } from './StillPicture.tsx'
import { useSheets } from './use-sheets.ts'

const TEXTS: AreaTexts<typeof en> = { en, zh }

/** The story that is open, or all of a lecture, on paper: the moments as pictures, the questions, and the answers and the reasoning on pages of their own. */
export function Handout({ list }: { readonly list: string | null }) {
  const t = useT(TEXTS)
  const session = useSession()
  const words = useT(GUIDE)
  const isStrangers = useStory(({ context }) => list === null && context.source?.kind === 'story')
  const { title, sheets } = useSheets(list)
  const drawn = sheets === null || sheets === 'failed' ? null : sheets
  const onClose = (): void => session.show({ handout: false })
  // Beside the page and not in it: what is printed is this alone.
  return createPortal(
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <div className={styles.tools}>
        <button
          type="button"
          className={`${controls.button} ${controls.solid}`}
          disabled={drawn === null}
          onClick={() => print()}
        >
          {t('print')}
        </button>
        <button type="button" className={controls.button} onClick={onClose}>
          {t('close')}
        </button>
      </div>
      <article className={styles.sheet} data-theme="paper" data-handout="">
        <header>
          <small>{isStrangers ? words('stranger') : 'etcdscope'}</small>
          <h1>{title}</h1>
        </header>
        {sheets === null && <p role="status">{t('preparing')}</p>}
        {sheets === 'failed' && <p role="alert">{t('failed')}</p>}
        {drawn?.map(({ name, story, stills, leadsOn }) => (
          <section key={story.title}>
            {list !== null && <h2>{story.title}</h2>}
            <ol className={styles.steps}>
              {story.stops.map((stop, place) => (
                <li key={stop.line}>
                  <Step stop={stop} story={story} page={name} still={stills[place] as Still} />
                </li>
              ))}
            </ol>
            {leadsOn !== null && (
              <p className={styles.said}>
                <Parts parts={proseParts(leadsOn, {}, story.lang)} />
              </p>
            )}
          </section>
        ))}
        {drawn !== null && (
          <section className={styles.answers}>
            <h2>{t('answers')}</h2>
            {drawn.map(({ story }) => (
              <Fragment key={story.title}>
                {list !== null && <h3>{story.title}</h3>}
                {story.stops
                  .filter(({ answers, asides, more }) => answers.length + asides.length + more.length > 0)
                  .map((stop) => (
                    <Answers key={stop.line} stop={stop} story={story} />
                  ))}
              </Fragment>
            ))}
          </section>
        )}
      </article>
    </Dialog>,
    document.body,
  )
}

interface Told {
  readonly stop: PlayedStop
  readonly story: PlayedStory
}

function Step({ stop, story, page, still }: Told & { readonly page: string; readonly still: Still }) {
  const t = useT(TEXTS)
  const { say, note, answers, facts, lit } = stop
  const n = story.stops.indexOf(stop) + 1
  const parts = proseParts(say, facts, story.lang)
  return (
    <>
      <StillPicture
        still={still}
        shown={calmAt(page, n - 1) ?? EVERYTHING}
        light={lightOf(lit, parts)}
        label={t('picture', { n })}
      />
      <div>
        <p className={styles.said}>
          <b>{n}</b> <Parts parts={parts} />
        </p>
        {note !== null && (
          <p>
            <Parts parts={proseParts(note, facts, story.lang)} />
          </p>
        )}
        {answers.length > 0 && (
          <ul className={styles.choices}>
            {answers.map(({ line, prose }) => (
              <li key={line}>
                <Parts parts={proseParts(prose, facts, story.lang)} />
              </li>
            ))}
          </ul>
        )}
      </div>
    </>
  )
}

function Answers({ stop, story }: Told) {
  const t = useT(TEXTS)
  const words = (prose: Prose | null, { facts }: PlayedSaid) => (
    <Parts parts={proseParts(prose ?? [], facts, story.lang)} />
  )
  return (
    <dl>
      <dt>{story.stops.indexOf(stop) + 1}</dt>
      {[...stop.answers, ...stop.asides].map(({ line, prose, right, said }) => (
        <dd key={line} data-right={right === true || undefined}>
          <b>
            {words(prose, stop)}
            {right === true && ` (${t('right')})`}
          </b>
          {said.map((one) => (
            <Fragment key={one.line}>
              {' '}
              {words(one.say, one)} {words(one.note, one)}
            </Fragment>
          ))}
        </dd>
      ))}
      {stop.more.map((prose, i) => (
        <dd key={i}>{words(prose, stop)}</dd>
      ))}
    </dl>
  )
}
