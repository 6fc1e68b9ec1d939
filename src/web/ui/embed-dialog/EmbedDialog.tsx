import { X } from 'lucide-react'
import { useState } from 'react'

import { galleryPath } from '../../../embed/element/frame-url.ts'
import { PLAYGROUND_VIEWS } from '../../../embed/element/playground.ts'
import { useT } from '../../i18n/use-t.ts'
import { EMBEDDABLE_PANEL_IDS } from '../../session/store/panels.ts'
import controls from '../kit/controls.module.css'
import { copyText } from '../kit/copy-text.ts'
import dialogStyles from '../kit/Dialog.module.css'
import { Dialog } from '../kit/Dialog.tsx'
import { SegmentedField, DialogField, LabeledCheckbox } from './DialogFields.tsx'
import { EmbedCodeBox } from './EmbedCodeBox.tsx'
import styles from './EmbedDialog.module.css'
import {
  buildEmbedAttributes,
  resolveEmbedSubject,
  DEFAULT_EMBED_OPTIONS,
  type EmbedOptions,
} from './embed-options.ts'
import { EmbedPreview } from './EmbedPreview.tsx'
import { useEmbedDialogSpec } from './use-embed-content.ts'
import { CommandButtons } from '../kit/CommandButtons.tsx'
import { embedDialogTexts } from '../../i18n/embed-dialog-texts.ts'

/**
 * Dialog for embedding the open story, the current moment or a playground in another page, with options, a live preview and the code.
 */
export function EmbedDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT(embedDialogTexts)
  const page = useT()
  const [embedOptions, setEmbedOptions] = useState<EmbedOptions>(DEFAULT_EMBED_OPTIONS)
  const content = useEmbedDialogSpec(embedOptions)
  const update = (change: Partial<EmbedOptions>): void =>
    setEmbedOptions((before) => ({ ...before, ...change }))
  const attributes = buildEmbedAttributes(embedOptions, content.startHashes, content.selected)
  const subject = resolveEmbedSubject(embedOptions, content.startHashes)
  const { site, storyLabel, laterSteps, picture, isPrebuilt } = content
  return (
    <Dialog label={t('title')} className={styles.dialog} onClose={onClose}>
      <header className={dialogStyles.head}>
        <h2>{t('title')}</h2>
        <button className={controls.quiet} type="button" aria-label={t('close')} onClick={onClose}>
          <X size={18} aria-hidden />
        </button>
      </header>
      <div className={styles.columns}>
        <div className={styles.options}>
          <SegmentedField
            label={t('subject')}
            options={[
              ...(storyLabel === null ? [] : [['story', storyLabel] as const]),
              ...(content.hasMoment ? [['moment', t('moment')] as const] : []),
              ['playground', t('playground')],
            ]}
            value={subject}
            onChange={(chosen) => update({ subject: chosen })}
          />
          {subject === 'playground' ? (
            <SegmentedField
              label={t('view')}
              options={PLAYGROUND_VIEWS.map((view) => [view, t(`${view}View`)] as const)}
              value={embedOptions.view}
              onChange={(view) => update({ view })}
            />
          ) : (
            <DialogField label={t('options')}>
              {subject === 'story' && laterSteps.length > 0 && (
                <label className={styles.select}>
                  {t('until')}
                  <select
                    className={controls.select}
                    value={embedOptions.until ?? ''}
                    onChange={({ target }) => update({ until: Number(target.value) || null })}
                  >
                    <option value="">{t('wholeStory')}</option>
                    {laterSteps.map((step) => (
                      <option key={step} value={step}>
                        {t('clip', { step })}
                      </option>
                    ))}
                  </select>
                </label>
              )}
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
              <LabeledCheckbox
                label={t('timeline')}
                on={embedOptions.timeline}
                onChange={(timeline) => update({ timeline })}
              />
            </DialogField>
          )}
          <EmbedCodeBox
            snippet={{ site: new URL('./', site).href, attributes, poster: isPrebuilt ? null : picture }}
          />
          {subject !== 'playground' && (
            <DialogField label={t('still')} hint={t('stillWhat')}>
              <CommandButtons place="save-picture" className={controls.button} beforeRun={onClose} />
              <button
                type="button"
                className={controls.button}
                onClick={() => void copyText(`${picture.caption} ${picture.alt}`)}
              >
                {t('copyAlt')}
              </button>
            </DialogField>
          )}
          <a className={styles.gallery} href={galleryPath(t.lang)} target="_blank" rel="noopener">
            {t('gallery')}
          </a>
        </div>
        <EmbedPreview attributes={attributes} site={site} />
      </div>
    </Dialog>
  )
}
