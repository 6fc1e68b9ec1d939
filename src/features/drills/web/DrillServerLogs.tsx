import { useT } from '../../../web/i18n/use-t.ts'
import { useApp } from '../../../web/session/session-context.tsx'
import type { GroupedLogLine } from '../model/symptoms.ts'
import type { SimMicros } from '../../../model/position.ts'
import { createMemberIdReplacer } from '../../../web/ui/panels/members/server-lines.ts'
import styles from './OnCallLayout.module.css'
import { drillTexts } from '../i18n/drill-texts.ts'

/** Server logs during a drill. Repeated lines are grouped into one with a count. */
export function DrillServerLogs({
  lines,
  clock,
  hidden,
}: {
  readonly lines: readonly GroupedLogLine[]
  readonly clock: (at: SimMicros) => string
  readonly hidden: boolean
}) {
  const t = useT(drillTexts)
  const members = useApp(({ moment }) => moment?.world.members) ?? []
  const named = createMemberIdReplacer(members)
  // Raft prefixes its lines with the member's name, which is already shown.
  const stripMemberPrefix = (member: string, text: string): string =>
    text.startsWith(`${member} `) ? text.slice(member.length + 1) : text
  return (
    <section className={styles.logs} hidden={hidden}>
      <h3>{t('logs')}</h3>
      {/* Laid out from the bottom up, so that it stays scrolled to the end. */}
      <div role="group" aria-label={t('logs')} tabIndex={0}>
        <ol lang="en">
          {lines.map(({ member, text, at, count }) => (
            <li key={`${member} ${at} ${text}`}>
              {count > 1 && <i>× {count}</i>}
              <time>{clock(at)}</time> <b>{member}</b> {stripMemberPrefix(member, named(text))}
            </li>
          ))}
        </ol>
      </div>
    </section>
  )
}
