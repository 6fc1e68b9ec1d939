import { X } from 'lucide-react'
import { useState, type ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { EMBEDDED_LENSES } from '../../session/store/lenses.ts'
import controls from '../kit/controls.module.css'
import { copyText } from '../kit/copy-text.ts'
import { Dialog } from '../kit/Dialog.tsx'
import { Choice, Field, TickBox } from './Choice.tsx'
import { CodeBox } from './CodeBox.tsx'
import styles from './EmbedDialog.module.css'
import { attributesOf, openingOf, RATIOS, USUAL, type EmbedWishes } from './embed-wishes.ts'
import { TEXTS } from './embedding-texts.ts'
import { Preview } from './Preview.tsx'
import { useSubject } from './use-subject.ts'

/** What a page of docs would show of this moment, live, and what to paste there. `pictures`: the buttons that save it as a file. */
export function EmbedDialog({
  pictures,
  onClose,
}: {
  readonly pictures: ReactNode
  readonly onClose: () => void
}) {
  const t = useT(TEXTS)
  const page = useT()
  const [wishes, setWishes] = useState<EmbedWishes>(USUAL)
  const subject = useSubject(wishes)
  const wish = (change: Partial<EmbedWishes>): void => setWishes((before) => ({ ...before, ...change }))
  const attributes = attributesOf(wishes, subject.openings, subject.selected)
  const { place } = subject
  return (
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <header className={styles.head}>
        <h2>{t('title')}</h2>
        <button className={controls.quiet} type="button" aria-label={t('close')} onClick={onClose}>
          <X size={18} aria-hidden />
        </button>
      </header>
      <div className={styles.columns}>
        <div className={styles.wishes}>
          <Field label={t('shows')}>
            <TickBox
              label={t('narration')}
              on={wishes.narration}
              onChange={(narration) => wish({ narration })}
            />
            <TickBox label={t('tape')} on={wishes.tape} onChange={(tape) => wish({ tape })} />
            <label className={styles.select}>
              {t('beside')}
              <select
                className={controls.select}
                value={wishes.lens ?? ''}
                onChange={({ target }) =>
                  wish({ lens: EMBEDDED_LENSES.find((lens) => lens === target.value) ?? null })
                }
              >
                <option value="">{t('nothing')}</option>
                {EMBEDDED_LENSES.map((lens) => (
                  <option key={lens} value={lens}>
                    {page(`lens.${lens}`)}
                  </option>
                ))}
              </select>
            </label>
          </Field>
          <Choice
            label={t('opens')}
            options={[
              ...(place === null ? [] : [['story', place] as const]),
              ['moment', t('moment')],
              ['start', t('start')],
            ]}
            value={openingOf(wishes.opens, subject.openings)}
            onChange={(opens) => wish({ opens })}
          />
          <Choice
            label={t('size')}
            options={[
              [false, t('asText')],
              [true, t('fixed')],
            ]}
            value={wishes.fixed}
            onChange={(fixed) => wish({ fixed })}
          >
            <select
              className={controls.select}
              aria-label={t('ratio')}
              value={wishes.ratio}
              onChange={({ target }) =>
                wish({ ratio: RATIOS.find((ratio) => ratio === target.value) ?? '3/2' })
              }
            >
              {RATIOS.map((ratio) => (
                <option key={ratio} value={ratio}>
                  {ratio.replace('/', ' : ')}
                </option>
              ))}
            </select>
          </Choice>
          <Choice
            label={t('colours')}
            options={[
              [null, t('asSite')],
              ['paper', t('paper')],
              ['night', t('night')],
            ]}
            value={wishes.theme}
            onChange={(theme) => wish({ theme })}
          />
          <Choice
            label={t('language')}
            options={[
              [null, t('asSite')],
              ['en', 'English'],
              ['zh', '中文'],
            ]}
            value={wishes.lang}
            onChange={(lang) => wish({ lang })}
          />
          <Choice
            label={t('keys')}
            options={[
              ['none', t('keysNone')],
              ['play', t('keysPlay')],
              ['full', t('keysFull')],
            ]}
            value={wishes.controls}
            onChange={(chosen) => wish({ controls: chosen })}
          />
          <Field label={t('may')}>
            <TickBox label={t('moves')} on={wishes.moves} onChange={(moves) => wish({ moves })} />
            <TickBox label={t('breaks')} on={wishes.breaks} onChange={(breaks) => wish({ breaks })} />
          </Field>
          <Field label={t('still')} hint={t('stillWhat')}>
            {pictures}
            <button
              type="button"
              className={controls.button}
              onClick={() => void copyText(`${subject.picture.sentence} ${subject.picture.alt}`)}
            >
              {t('copyAlt')}
            </button>
          </Field>
        </div>
        <div className={styles.result}>
          <Preview wishes={wishes} attributes={attributes} site={subject.site} />
          <CodeBox embedded={{ ...subject, wishes, attributes }} />
        </div>
      </div>
    </Dialog>
  )
}
