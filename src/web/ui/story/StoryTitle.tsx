import { Check, ChevronDown, X } from 'lucide-react'
import { useId, useRef, useState, type ReactNode } from 'react'

import { useT } from '../../i18n/use-t.ts'
import { getStoryMode, type StoryContext } from '../../session/machines/story-state.ts'
import { useSession, useStory } from '../../session/session-context.tsx'
import { REQUIRED_STREAK } from '../../../model/story/questions/question-ids.ts'
import { GUIDE_TEXTS } from '../kit/guide-texts.ts'
import { positionPopover } from '../kit/position-popover.ts'
import { buildStoryNavItems, type StoryNavItem } from './nav-items.ts'
import { StorySourceDialog } from './StorySourceDialog.tsx'
import styles from './StoryTitle.module.css'
import { useGuideForNavigation } from './use-guide-for-navigation.ts'
import { PLAYGROUND } from '../../session/route.ts'

/** Header title of the open story, with its progress and a menu of steps and actions. */
export function StoryTitle({ phone }: { readonly phone: boolean }) {
  const t = useT(GUIDE_TEXTS)
  const session = useSession()
  const guide = useGuideForNavigation()
  const context = useStory((state) => state.context)
  const id = useId()
  const menu = useRef<HTMLDivElement>(null)
  const [isSourceOpen, setSourceOpen] = useState(false)
  const { source, story, text, suspended } = context
  if (source === null) return <div className={styles.title} />
  const toGuide = (): void => {
    session.navigate(PLAYGROUND)
    session.setView({ panel: 'guide' })
  }
  const leave = (): void => {
    session.navigate(PLAYGROUND)
    // The story's panel was hidden on the phone, so switch to one that leaves the stage its size.
    if (phone) session.setView({ panel: 'log' })
  }
  const choose = (act: () => void) => (): void => {
    menu.current?.hidePopover()
    act()
  }
  const navItems = buildStoryNavItems(context, guide)
  const title = (suspended?.story ?? story)?.title ?? ''
  const hasHandout = story !== null && story.task === null && suspended === null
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
          onClick={(event) => positionPopover(menu.current, event.currentTarget, 'top', 'left')}
        >
          <span>{title}</span>
          <ChevronDown size={16} aria-hidden="true" />
        </button>
      </h2>
      <span className={styles.count}>{formatProgress(context, navItems, t)}</span>
      {/* On a phone, an assignment's start screen has already shown this warning. */}
      {source.kind === 'story' && !(phone && story?.task != null) && (
        <span className={styles.untrusted}>{t('stranger')}</span>
      )}
      <div id={id} ref={menu} popover="auto" className={styles.menu} aria-label={title}>
        {navItems.length > 0 && (
          <ol>
            {navItems
              .filter(({ name }) => name !== null)
              .map(({ id, name, isCurrent, event }, index) => (
                <li key={id}>
                  <MenuItem isHere={isCurrent} onClick={choose(() => event(session))}>
                    <i>{index + 1}</i> {name}
                  </MenuItem>
                </li>
              ))}
          </ol>
        )}
        {story !== null && <MenuItem onClick={choose(() => setSourceOpen(true))}>{t('script')}</MenuItem>}
        {hasHandout && (
          <MenuItem onClick={choose(() => session.setView({ handout: true }))}>{t('handout')}</MenuItem>
        )}
        <MenuItem onClick={choose(leave)}>
          {t('leave')} <kbd>Esc</kbd>
        </MenuItem>
        <MenuItem onClick={choose(toGuide)}>{t('leaveStory')}</MenuItem>
      </div>
      {isSourceOpen && story !== null && (
        <StorySourceDialog text={text} onClose={() => setSourceOpen(false)} />
      )}
    </div>
  )
}

function MenuItem({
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

/** Formats the progress label, such as `4 of 8`. In a playlist, it counts stories instead of steps. */
function formatProgress(
  context: StoryContext,
  navItems: readonly StoryNavItem[],
  t: ReturnType<typeof useT<typeof GUIDE_TEXTS.en>>,
): string {
  if (getStoryMode(context) === 'exercise') return t(context.solved === null ? 'yourTurn' : 'isSolved')
  if (context.randomQuestion !== null) return t('inARow', { n: context.streak, of: REQUIRED_STREAK })
  return navItems.length === 0
    ? ''
    : t('step', { n: navItems.findIndex(({ isCurrent }) => isCurrent) + 1, of: navItems.length })
}
