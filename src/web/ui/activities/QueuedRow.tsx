import { codeTextPart } from '../../../i18n/text-part.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { formatQueuedCommand } from '../captions/queued-action.ts'
import { useT } from '../kit/use-t.ts'
import { Pictogram } from '../shared/Pictogram.tsx'
import styles from './ActivityList.module.css'
import { RowSummary } from './RowSummary.tsx'

/** Returns the commands that the reader has asked for, and that playback has not yet seen sent. */
export function selectQueuedCommands({ run, moment }: AppState): readonly string[] {
  if (moment === null) return []
  const seen = { pos: { ...moment.pos, at: Math.max(moment.pos.at, run.seenTo) }, world: moment.world }
  return run.userActions.flatMap((action) =>
    action.pos.at <= seen.pos.at ? (formatQueuedCommand(action, seen) ?? []) : [],
  )
}

/** The row of a membership change from its click until it is sent, when its activity begins. */
export function QueuedRow({ command }: { readonly command: string }) {
  const t = useT('activities')
  return (
    <li className={styles.row}>
      <div className={styles.head}>
        <Pictogram name="members" color="var(--i3)" />
        <RowSummary text={{ title: [codeTextPart(command)], result: t('isQueued') }} />
      </div>
    </li>
  )
}
