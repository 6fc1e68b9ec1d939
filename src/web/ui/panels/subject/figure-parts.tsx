import type { ReactNode } from 'react'

import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import type { World } from '../../../../model/protocol/view/world.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import styles from './StoryFigure.module.css'

/** Props that every story figure receives. */
export interface FigureProps {
  readonly world: World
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

/** Returns a member's key space at its last revision: null if the member is down, and undefined while loading. */
export function useKeySpace(member: string): KeySpaceView | null | undefined {
  const window = { first: 0, rows: 400, columns: 1, per: 1, from: null }
  const response = usePanelQuery({ about: 'keys', member, prefix: '', ...window, read: 0, key: null })
  return response === null || typeof response === 'string' ? undefined : response.view.keys.space
}
