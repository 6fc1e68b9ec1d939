import { type CSSProperties, useState } from 'react'

import { PAGE_COLUMN } from '../../../renderer/layout/homes.ts'
import { useCapabilities, useIsLive } from '../../session/session-context.tsx'
import { ActivityList } from '../../ui/activities/ActivityList.tsx'
import { WhyCard } from '../../ui/explain/WhyCard.tsx'
import { FeatureSlot } from '../../ui/shared/FeatureSlot.tsx'
import { useWhyCard } from '../../ui/shared/why-context.tsx'
import { DemoSteps } from '../../ui/show-me/DemoSteps.tsx'
import { FoldedShowMe, ShowMe } from '../../ui/show-me/ShowMe.tsx'
import { SelectionCard, useCardSelection } from '../../ui/stage/controls/SelectionCard.tsx'
import { useWhatIf } from '../../ui/what-if/use-what-if.ts'
import styles from './Column.module.css'

/**
 * The playground's column: *Show me* or the one open card, above *What happened* or a demo's steps. The stage draws a
 * decision's card in the same place, and what is there makes way until the reader reaches for it. On a projector, *Show
 * me* is one line.
 */
export function Column() {
  const selection = useCardSelection()
  const hasWhyCard = useWhyCard().target !== null
  const { captionAuthor, isProjected } = useCapabilities()
  const isLive = useIsLive()
  // A pointer that only rests here after its click is not reaching for anything.
  const [isReached, setReached] = useState(false)
  const isFolded = isProjected && !isLive
  // A what-if's banner and a decision's card together would leave no room for the rows.
  const coversCard = useWhatIf() !== null && isFolded
  const card = hasWhyCard ? <WhyCard /> : selection && <SelectionCard selection={selection} />
  return (
    <>
      <div
        className={styles.top}
        style={{ '--height': `${PAGE_COLUMN.cardHeight}px` } as CSSProperties}
        data-folded={isFolded ? (coversCard ? 'always' : '') : undefined}
        data-stays={isReached || hasWhyCard || coversCard || undefined}
        data-card={hasWhyCard ? 'why' : card === null ? undefined : 'selection'}
        onPointerMove={() => setReached(true)}
        onPointerLeave={({ pointerType }) => pointerType === 'mouse' && setReached(false)}
        onClick={({ target, currentTarget }) => setReached(card !== null || target === currentTarget)}
      >
        <div className={`${styles.content} ${card === null ? '' : styles.card}`}>
          {card ?? (isLive ? <FeatureSlot name="live-help" /> : isFolded ? <FoldedShowMe /> : <ShowMe />)}
        </div>
      </div>
      {captionAuthor === 'demo' ? <DemoSteps /> : <ActivityList />}
    </>
  )
}
