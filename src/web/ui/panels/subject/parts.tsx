import type { ReactNode } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { KeySpaceView } from '../../../../model/protocol/view/keys.ts'
import type { AnswerOf, LensQuestion } from '../../../../model/protocol/view/lens.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import { useLensAnswer } from '../use-lens-answer.ts'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

/** What every figure of a story's subject is drawn from. */
export interface FigureProps {
  readonly world: World
  /** The one that is looked into. */
  readonly member: MemberView
  /** What `show` names: members, or the key. */
  readonly of: readonly string[]
}

export function Heading({ children, aside }: { readonly children: ReactNode; readonly aside?: ReactNode }) {
  return (
    <header className={styles.heading}>
      <h3>{children}</h3>
      {aside !== undefined && <span>{aside}</span>}
    </header>
  )
}

export function IsDown({ member: { name } }: Pick<FigureProps, 'member'>) {
  const t = useT(subjectTexts)
  return <p className={styles.note}>{t('isDown', { name })}</p>
}

/** null until it is answered, and where it is refused. */
export function useAnswer<Q extends LensQuestion>(question: Q): AnswerOf<Q> | null {
  const answer = useLensAnswer(question)
  return answer === null || typeof answer === 'string' ? null : answer.view
}

/** A member's last so many revisions, one by one. null: it is down; undefined: not known yet. */
export function useKeySpace(member: string, revisions: number, prefix = ''): KeySpaceView | null | undefined {
  const window = { first: 0, rows: 400, columns: revisions, per: 1, from: null }
  return useAnswer({ about: 'keys', member, prefix, ...window, read: 0, key: null })?.keys.space
}

export function belongs({ isVoter, isLearner }: MemberView): boolean {
  return isVoter || isLearner
}
