import { X } from 'lucide-react'
import { useState, type ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { EMBEDDABLE_PANEL_IDS } from '../../session/store/panels.ts'
import controls from '../kit/controls.module.css'
import { copyText } from '../kit/copy-text.ts'
import { Dialog } from '../kit/Dialog.tsx'
import { SegmentedField, DialogField, LabeledCheckbox } from './DialogFields.tsx'
import { EmbedCodeBox } from './EmbedCodeBox.tsx'
import styles from './EmbedDialog.module.css'
import {
  buildEmbedAttributes,
  resolveEmbedStart,
  EMBED_ASPECT_RATIOS,
  DEFAULT_EMBED_OPTIONS,
  type EmbedOptions,
} from './embed-options.ts'
import { EmbedPreview } from './EmbedPreview.tsx'
import { useEmbedDialogSpec } from './use-embed-content.ts'
import { LANGUAGES, LANGS } from '../../../base/lang.ts'

/**
 * Dialog for embedding the current moment in another page, with options, a live preview and the code. `imageButtons`
 * save it as an image.
 */
export function EmbedDialog({
  imageButtons,
  onClose,
}: {
  readonly imageButtons: ReactNode
  readonly onClose: () => void
}) {
  const t = useT('embedDialog')
  const page = useT()
  const [embedOptions, setEmbedOptions] = useState<EmbedOptions>(DEFAULT_EMBED_OPTIONS)
  const content = useEmbedDialogSpec(embedOptions)
  const update = (change: Partial<EmbedOptions>): void =>
    setEmbedOptions((before) => ({ ...before, ...change }))
  const attributes = buildEmbedAttributes(embedOptions, content.startHashes, content.selected)
  const { storyLabel } = content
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
          <DialogField label={t('shows')}>
            <LabeledCheckbox
              label={t('narration')}
              on={embedOptions.narration}
              onChange={(narration) => update({ narration })}
            />
            <LabeledCheckbox
              label={t('timeline')}
              on={embedOptions.timeline}
              onChange={(timeline) => update({ timeline })}
            />
            <label className={styles.select}>
              {t('beside')}
              <select
                className={controls.select}
                value={embedOptions.panel ?? ''}
                onChange={({ target }) =>
                  update({ panel: EMBEDDABLE_PANEL_IDS.find((panel) => panel === target.value) ?? null })
                }
              >
                <option value="">{t('nothing')}</option>
                {EMBEDDABLE_PANEL_IDS.map((panel) => (
                  <option key={panel} value={panel}>
                    {page(`panel.${panel}`)}
                  </option>
                ))}
              </select>
            </label>
          </DialogField>
          <SegmentedField
            label={t('opens')}
            options={[
              ...(storyLabel === null ? [] : [['story', storyLabel] as const]),
              ['moment', t('moment')],
              ['start', t('start')],
            ]}
            value={resolveEmbedStart(embedOptions.startsAt, content.startHashes)}
            onChange={(startsAt) => update({ startsAt })}
          />
          <SegmentedField
            label={t('size')}
            options={[
              [false, t('asText')],
              [true, t('fixed')],
            ]}
            value={embedOptions.fixed}
            onChange={(fixed) => update({ fixed })}
          >
            <select
              className={controls.select}
              aria-label={t('ratio')}
              value={embedOptions.ratio}
              onChange={({ target }) =>
                update({ ratio: EMBED_ASPECT_RATIOS.find((ratio) => ratio === target.value) ?? '3/2' })
              }
            >
              {EMBED_ASPECT_RATIOS.map((ratio) => (
                <option key={ratio} value={ratio}>
                  {ratio.replace('/', ' : ')}
                </option>
              ))}
            </select>
          </SegmentedField>
          <SegmentedField
            label={t('colours')}
            options={[
              [null, t('asSite')],
              ['light', t('light')],
              ['dark', t('dark')],
            ]}
            value={embedOptions.theme}
            onChange={(theme) => update({ theme })}
          />
          <SegmentedField
            label={t('language')}
            options={[[null, t('asSite')], ...LANGS.map((lang) => [lang, LANGUAGES[lang].name] as const)]}
            value={embedOptions.lang}
            onChange={(lang) => update({ lang })}
          />
          <SegmentedField
            label={t('keys')}
            options={[
              ['none', t('keysNone')],
              ['play', t('keysPlay')],
              ['full', t('keysFull')],
            ]}
            value={embedOptions.controls}
            onChange={(chosen) => update({ controls: chosen })}
          />
          <DialogField label={t('may')}>
            <LabeledCheckbox
              label={t('moves')}
              on={embedOptions.canSeek}
              onChange={(canSeek) => update({ canSeek })}
            />
            <LabeledCheckbox
              label={t('breaks')}
              on={embedOptions.canAct}
              onChange={(canAct) => update({ canAct })}
            />
          </DialogField>
          <DialogField label={t('still')} hint={t('stillWhat')}>
            {imageButtons}
            <button
              type="button"
              className={controls.button}
              onClick={() => void copyText(`${content.picture.sentence} ${content.picture.alt}`)}
            >
              {t('copyAlt')}
            </button>
          </DialogField>
        </div>
        <div className={styles.result}>
          <EmbedPreview options={embedOptions} attributes={attributes} site={content.site} />
          <EmbedCodeBox spec={{ ...content, options: embedOptions, attributes }} />
        </div>
      </div>
    </Dialog>
  )
}
