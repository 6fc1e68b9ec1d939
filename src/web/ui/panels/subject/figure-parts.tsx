import type { ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import type { PanelResponseOf, PanelQuery } from '../../../../model/protocol/view/panel.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './StoryFigure.module.css'

/** Props that every story figure receives. */
export interface FigureProps {
  readonly world: World
  /** The member whose internals the figure shows. */
  readonly member: MemberView
  /** Arguments of the story's `show` line: member names, or a key. */
  readonly args: readonly string[]
}

export function FigureHeading({
  children,
  aside,
}: {
  readonly children: ReactNode
  readonly aside?: ReactNode
}) {
  return (
    <header className={styles.heading}>
      <h3>{children}</h3>
      {aside !== undefined && <span>{aside}</span>}
    </header>
  )
}

export function MemberDownNote({ member: { name } }: Pick<FigureProps, 'member'>) {
  const t = useT('storyFigure')
  return <p className={styles.note}>{t('isDown', { name })}</p>
}

/** Returns the view for a panel query, or null while it is loading or if the query failed. */
export function usePanelQueryData<Q extends PanelQuery>(query: Q): PanelResponseOf<Q> | null {
  const response = usePanelQuery(query)
  return response === null || typeof response === 'string' ? null : response.view
}

/**
 * Returns a member's key space over its last `revisions` revisions, one per column. Returns null if the member is down,
 * and undefined while loading.
 */
export function useKeySpace(member: string, revisions: number, prefix = ''): KeySpaceView | null | undefined {
  const window = { first: 0, rows: 400, columns: revisions, per: 1, from: null }
  return usePanelQueryData({ about: 'keys', member, prefix, ...window, read: 0, key: null })?.keys.space
}

export function isVoterOrLearner({ isVoter, isLearner }: MemberView): boolean {
  return isVoter || isLearner
}
