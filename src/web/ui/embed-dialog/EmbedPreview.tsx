import { useEffect, useState } from 'react'

import { buildEmbedIframeUrl, EMBED_HEIGHT } from '../../../embed/element/frame-url.ts'
import { useT } from '../../i18n/use-t.ts'
import styles from './EmbedDialog.module.css'
import { embedDialogTexts } from '../../i18n/embed-dialog-texts.ts'

/** Live preview of the embed, in this page's theme and language. */
export function EmbedPreview({
  attributes,
  site,
}: {
  readonly attributes: ReadonlyMap<string, string>
  readonly site: string
}) {
  const t = useT(embedDialogTexts)
  const url = useDebounced(
    buildEmbedIframeUrl(site, {
      attribute: (name) => attributes.get(name) ?? null,
      theme: document.documentElement.dataset.theme ?? 'auto',
      lang: t.lang,
      allow: '',
    }),
  )
  return <iframe key={url} className={styles.preview} title={t('frame')} src={url} height={EMBED_HEIGHT} />
}

/** Debounces a value, so that trying several options reloads the iframe only once. */
function useDebounced(value: string): string {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), 250)
    return () => clearTimeout(timer)
  }, [value])
  return settled
}
