import { Check, ChevronDown, X } from 'lucide-react'
import { useId, useRef, useState, type ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { mannerOf, type StoryContext } from '../../session/machines/story-state.ts'
import { useSession, useStory } from '../../session/session-context.tsx'
import { ENOUGH } from '../../../model/story/questions/names.ts'
import { GUIDE } from '../kit/guide-texts.ts'
import { standBy } from '../kit/stand-by.ts'
import { placesOf, type NamedPlace } from './places.ts'
import { SetUpDialog } from './SetUpDialog.tsx'
import styles from './StoryTitle.module.css'
import { useOtherStories } from './use-other-stories.ts'
import { PLAYGROUND } from '../../session/route.ts'

/** In the header: what is open and how far it is; behind its name, everything that can be done with it. */
export function StoryTitle({ phone }: { readonly phone: boolean }) {
  const t = useT(GUIDE)
  const session = useSession()
  const guide = useOtherStories()
  const context = useStory((state) => state.context)
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  const [isSetUp, showSetUp] = useState(false)
  const { source, story, text, behind } = context
  if (source === null) return <div className={styles.title} />
  const toGuide = (): void => {
    session.navigate(PLAYGROUND)
    session.show({ lens: 'guide' })
  }
  const leave = (): void => {
    session.navigate(PLAYGROUND)
    // The story's lens was out of sight: the picture keeps its room.
    if (phone) session.show({ lens: 'log' })
  }
  const choose = (act: () => void) => (): void => {
    menu.current?.hidePopover()
    act()
  }
  const places = placesOf(context, guide)
  const title = (behind?.story ?? story)?.title ?? ''
  const hasHandout = story !== null && story.task === null && behind === null
  return (
    <div className={styles.title}>
      {phone ? (
        <button type="button" className={styles.close} aria-label={t('leaveStory')} onClick={toGuide}>
          <X size={22} aria-hidden="true" />
        </button>
      ) : (
        <>
          <button type="button" className={styles.guide} title={t('toGuide')} onClick={toGuide}>
            {t('guide')}
          </button>
          <span className={styles.slash} aria-hidden="true">
            /
          </span>
        </>
      )}
      <h2>
        <button
          type="button"
          popoverTarget={id}
          onClick={(event) => standBy(menu.current, event.currentTarget, 'top', 'left')}
        >
          <span>{title}</span>
          <ChevronDown size={16} aria-hidden="true" />
        </button>
      </h2>
      <span className={styles.count}>{progressOf(context, places, t)}</span>
      {/* On a phone a task has said it on its first screen. */}
      {source.kind === 'story' && !(phone && story?.task != null) && (
        <span className={styles.stranger}>{t('stranger')}</span>
      )}
      <div id={id} ref={menu} popover="auto" className={styles.menu} aria-label={title}>
        {places.length > 0 && (
          <ol>
            {places
              .filter(({ name }) => name !== null)
              .map(({ id, name, isHere, go }, place) => (
                <li key={id}>
                  <Choice isHere={isHere} onClick={choose(() => go(session))}>
                    <i>{place + 1}</i> {name}
                  </Choice>
                </li>
              ))}
          </ol>
        )}
        {story !== null && <Choice onClick={choose(() => showSetUp(true))}>{t('script')}</Choice>}
        {hasHandout && (
          <Choice onClick={choose(() => session.show({ handout: true }))}>{t('handout')}</Choice>
        )}
        <Choice onClick={choose(leave)}>
          {t('leave')} <kbd>Esc</kbd>
        </Choice>
        <Choice onClick={choose(toGuide)}>{t('leaveStory')}</Choice>
      </div>
      {isSetUp && story !== null && <SetUpDialog text={text} onClose={() => showSetUp(false)} />}
    </div>
  )
}

function Choice({
  isHere = false,
  onClick,
  children,
}: {
  readonly isHere?: boolean
  readonly onClick: () => void
  readonly children: ReactNode
}) {
  return (
    <button type="button" aria-current={isHere ? 'step' : undefined} onClick={onClick}>
      <span>{children}</span>
      {isHere && <Check size={16} aria-hidden="true" />}
    </button>
  )
}

/** `4 of 8`; of a playlist, the scene's place in it. */
function progressOf(
  context: StoryContext,
  places: readonly NamedPlace[],
  t: ReturnType<typeof useT<typeof GUIDE.en>>,
): string {
  if (mannerOf(context) === 'exercise') return t(context.solved === null ? 'yourTurn' : 'isSolved')
  if (context.drawn !== null) return t('inARow', { n: context.streak, of: ENOUGH })
  return places.length === 0
    ? ''
    : t('step', { n: places.findIndex(({ isHere }) => isHere) + 1, of: places.length })
}
