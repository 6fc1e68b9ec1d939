import { useEffect, useState } from 'react'

import { buildEmbedIframeUrl } from '../../../embed/element/frame-url.ts'
import { useT } from '../../i18n/use-t.ts'
import { useElementSize } from '../kit/use-size.ts'
import { embedHeightForWidth } from './embed-code.ts'
import styles from './EmbedDialog.module.css'
import { FIXED_EMBED_WIDTH, type EmbedOptions } from './embed-options.ts'

/** Narrowest preview width in pixels, that of a phone. */
const MIN_WIDTH = 320

/** Live preview of the embed in a column of adjustable width. It inherits this page's theme and language. */
export function EmbedPreview({
  options,
  attributes,
  site,
}: {
  readonly options: EmbedOptions
  readonly attributes: ReadonlyMap<string, string>
  readonly site: string
}) {
  const t = useT('embedDialog')
  const { ref, size } = useElementSize<HTMLDivElement>()
  const [column, setColumn] = useState(Infinity)
  const maxWidth = size.width
  const width = Math.min(column, maxWidth, options.fixed ? FIXED_EMBED_WIDTH : Infinity)
  const url = buildEmbedIframeUrl(site, {
    attribute: (name) => attributes.get(name) ?? null,
    theme: attributes.get('theme') ?? document.documentElement.dataset.theme ?? 'auto',
    lang: attributes.get('lang') ?? t.lang,
    allow: '',
  })
  const shown = useDebounced(url)
  return (
    <div ref={ref} className={styles.preview}>
      {maxWidth > 0 && (
        <iframe
          key={shown}
          title={t('frame')}
          src={shown}
          style={{ width, height: embedHeightForWidth(width, options) }}
        />
      )}
      <label>
        {t('width')}
        <input
          type="range"
          min={Math.min(MIN_WIDTH, maxWidth)}
          max={maxWidth}
          step={10}
          value={Math.min(column, maxWidth)}
          onChange={({ target }) =>
            setColumn(target.valueAsNumber >= maxWidth - 9 ? Infinity : target.valueAsNumber)
          }
        />
        <output>
          {width} × {embedHeightForWidth(width, options)}
        </output>
      </label>
    </div>
  )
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
