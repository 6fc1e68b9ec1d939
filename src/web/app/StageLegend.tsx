import { useT } from '../ui/kit/use-t.ts'
import { buildLegendMember, LEGEND_SIZE } from '../../renderer/legend.ts'
import { useWorldWithoutTimers } from '../session/session-context.tsx'
import { SvgMarks } from '../ui/kit/SvgMarks.tsx'
import styles from './HelpDialog.module.css'
import { legendTexts } from '../../i18n/legend-texts.ts'

/** Explains the stage, beside a member that is drawn by the same code. */
export function StageLegend() {
  const t = useT(legendTexts)
  const world = useWorldWithoutTimers()
  return (
    <section className={styles.legend}>
      <h3>{t('title')}</h3>
      {world !== null && (
        <svg {...LEGEND_SIZE} aria-hidden="true">
          <SvgMarks marks={buildLegendMember(world, t.lang)} />
        </svg>
      )}
      {(['rows', 'ring', 'quorum', 'messages'] as const).map((key) => (
        <p key={key}>{t(key)}</p>
      ))}
    </section>
  )
}
