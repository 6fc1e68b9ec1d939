import type { PlaygroundView } from '../../../embed/frame-url.ts'
import type { Name } from '../../../model/name.ts'
import { useT } from '../kit/use-t.ts'
import { useApp } from '../../session/session-context.tsx'
import { ActionButtons, CrashMenu, WriteButton } from './ActionBar.tsx'
import styles from './ActionBar.module.css'
import { useBarActions } from './use-bar-actions.ts'
import { useInsideActions } from './use-inside-actions.ts'

/** The few buttons of an embedded playground. They take one row at every width. */
export function PlaygroundBar({
  view,
  onReset,
}: {
  readonly view: PlaygroundView
  readonly onReset: () => void
}) {
  const t = useT('actions')
  const [isReady, inside] = useApp((state) => [state.moment !== null, state.view.inside] as const)
  const { write, addMember } = useBarActions()
  const reset = { id: 'reset', label: t('reset'), hint: t('resetHint'), run: onReset }
  return (
    <section className={`${styles.bar} ${styles.row} ${styles.few}`} aria-label={t('title')} inert={!isReady}>
      <div>
        <WriteButton action={{ ...write, label: t('writeShort') }} />
        {inside === null ? (
          <>
            <CrashMenu />
            <ActionButtons actions={[addMember]} />
          </>
        ) : (
          <InsideButtons view={view} member={inside} />
        )}
        <ActionButtons actions={[reset]} />
      </div>
    </section>
  )
}

function InsideButtons({ view, member }: { readonly view: PlaygroundView; readonly member: Name }) {
  const t = useT('actions')
  const { power, writeTen, deleteKey, compact } = useInsideActions(member)
  const remove = { ...deleteKey, label: t('deleteShort'), hint: deleteKey.label }
  return (
    <ActionButtons
      actions={
        view === 'wal' ? [writeTen, power] : view === 'revisions' ? [remove, compact] : [remove, power]
      }
    />
  )
}
