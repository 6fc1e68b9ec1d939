import { useT } from '../../i18n/use-t.ts'
import { useApp } from '../../session/session-context.tsx'
import type { FoldedLine } from '../../../model/protocol/view/drill.ts'
import type { SimMicros } from '../../../model/position.ts'
import { namedIds } from '../panels/members/server-lines.ts'
import { ON_CALL } from './drill-texts.ts'
import styles from './OnCall.module.css'

/** What the servers wrote; a line that comes again and again is one, with a count. */
export function Logs({
  lines,
  clock,
  hidden,
}: {
  readonly lines: readonly FoldedLine[]
  readonly clock: (at: SimMicros) => string
  readonly hidden: boolean
}) {
  const t = useT(ON_CALL)
  const members = useApp(({ moment }) => moment?.world.members) ?? []
  const named = namedIds(members)
  // Raft begins its lines with whose they are, which stands before them already.
  const said = (member: string, text: string): string =>
    text.startsWith(`${member} `) ? text.slice(member.length + 1) : text
  return (
    <section className={styles.logs} hidden={hidden}>
      <h3>{t('logs')}</h3>
      {/* From its end up, so that it stays there. */}
      <div role="group" aria-label={t('logs')} tabIndex={0}>
        <ol lang="en">
          {lines.map(({ member, text, at, count }) => (
            <li key={`${member} ${at} ${text}`}>
              {count > 1 && <i>× {count}</i>}
              <time>{clock(at)}</time> <b>{member}</b> {said(member, named(text))}
            </li>
          ))}
        </ol>
      </div>
    </section>
  )
}
