import { useEffect, useState } from 'react'

import { frameAddress } from '../../../embed/element/frame-address.ts'
import { useT } from '../../i18n/use-t.ts'
import { useSize } from '../kit/use-size.ts'
import { heightAt } from './embed-code.ts'
import styles from './EmbedDialog.module.css'
import { TEXTS } from './embedding-texts.ts'
import { FIXED_WIDTH, type EmbedWishes } from './embed-wishes.ts'

/** The column of a phone. */
const NARROW = 320

/** The frame itself, in a column as wide as the author's text may be. Around it is this page, so it looks as this page does. */
export function Preview({
  wishes,
  attributes,
  site,
}: {
  readonly wishes: EmbedWishes
  readonly attributes: ReadonlyMap<string, string>
  readonly site: string
}) {
  const t = useT(TEXTS)
  const { ref, size } = useSize<HTMLDivElement>()
  const [column, setColumn] = useState(Infinity)
  const most = size.width
  const width = Math.min(column, most, wishes.fixed ? FIXED_WIDTH : Infinity)
  const address = frameAddress(site, {
    attribute: (name) => attributes.get(name) ?? null,
    theme: attributes.get('theme') ?? document.documentElement.dataset.theme ?? 'auto',
    lang: attributes.get('lang') ?? t.lang,
    allow: '',
  })
  const shown = useSettled(address)
  return (
    <div ref={ref} className={styles.preview}>
      {most > 0 && (
        <iframe
          key={shown}
          title={t('frame')}
          src={shown}
          style={{ width, height: heightAt(width, wishes) }}
        />
      )}
      <label>
        {t('width')}
        <input
          type="range"
          min={Math.min(NARROW, most)}
          max={most}
          step={10}
          value={Math.min(column, most)}
          onChange={({ target }) =>
            setColumn(target.valueAsNumber >= most - 9 ? Infinity : target.valueAsNumber)
          }
        />
        <output>
          {width} × {heightAt(width, wishes)}
        </output>
      </label>
    </div>
  )
}

/** What stood for a moment: whoever tries several settings waits for one frame, not for all. */
function useSettled(value: string): string {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), 250)
    return () => clearTimeout(timer)
  }, [value])
  return settled
}
