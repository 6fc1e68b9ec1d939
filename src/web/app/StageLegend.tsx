import { useMemo } from 'react'

import { useT } from '../i18n/use-t.ts'
import {
  MEMBER_GLYPH_EXTENT,
  memberLegendEntries,
  faultLegendIcons,
  messageLegendEntries,
} from '../scene/legend.ts'
import type { Mark } from '../scene/mark.ts'
import { SvgMarks } from '../ui/stage/SvgMarks.tsx'
import { getStageTexts } from '../ui/stage/scene-texts.ts'
import styles from './HelpDialog.module.css'

/** Size of a member glyph in the legend, in pixels. Large enough for its text to stay readable. */
const MEMBER_GLYPH_SIZE = 112
const MESSAGE_ICON_SIZE = 36
/** Size in pixels of the delayed and dropped message icons, which need extra room. */
const FAULT_ICON_SIZE = 52

/** Legend of the stage's member and message symbols, drawn by the same code as the stage. */
export function StageLegend() {
  const t = useT('legend')
  const page = useT()
  const memberGlyphs = useMemo(() => memberLegendEntries(getStageTexts(page)), [page])
  const messages = useMemo(() => messageLegendEntries(), [])
  const fates = useMemo(() => faultLegendIcons(), [])
  return (
    <section>
      <h3>{t('title')}</h3>
      <ul className={styles.memberGlyphs}>
        {memberGlyphs.map(({ role, marks }) => (
          <li key={role}>
            <svg
              width={MEMBER_GLYPH_SIZE}
              height={MEMBER_GLYPH_SIZE}
              viewBox={`${-MEMBER_GLYPH_EXTENT} ${-MEMBER_GLYPH_EXTENT} ${2 * MEMBER_GLYPH_EXTENT} ${2 * MEMBER_GLYPH_EXTENT}`}
              aria-hidden="true"
            >
              <SvgMarks marks={marks} />
            </svg>
            {t(role)}
          </li>
        ))}
      </ul>
      <p className={styles.iconText}>{t('rim')}</p>
      <p className={styles.iconText}>{t('ring')}</p>
      <p className={styles.iconText}>{t('filled')}</p>
      <ul className={styles.glyphs}>
        {messages.map(({ message, marks }) => (
          <li key={message}>
            {marks.map((one, i) => (
              <MessageIcon key={i} marks={one} />
            ))}
            {t(message)}
          </li>
        ))}
        {(['delayed', 'dropped'] as const).map((fate) => (
          <li key={fate}>
            <MessageIcon marks={fates[fate]} size={FAULT_ICON_SIZE} />
            {t(fate)}
          </li>
        ))}
      </ul>
    </section>
  )
}

function MessageIcon({
  marks,
  size = MESSAGE_ICON_SIZE,
}: {
  readonly marks: readonly Mark[]
  readonly size?: number
}) {
  return (
    <svg width={size} height={size} viewBox={`${-size / 2} ${-size / 2} ${size} ${size}`} aria-hidden="true">
      <SvgMarks marks={marks} />
    </svg>
  )
}
