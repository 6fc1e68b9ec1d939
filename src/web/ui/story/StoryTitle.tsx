import { Check, ChevronDown, X } from 'lucide-react'
import { useState } from 'react'

import { useT } from '../kit/use-t.ts'
import { addStoryVersion } from '../../../story/add-version.ts'
import { getStoryMode, type StoryContext } from '../../session/story/story-state.ts'
import { useSession, useStorySelector } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Menu, MenuGroup, MenuItem } from '../kit/Menu.tsx'
import { ShareMenuItems } from '../share/ShareMenuItems.tsx'
import { exploreStory } from './explore-story.ts'
import {
  buildStoryNavItems,
  type StoryNavItem,
  formatLessonPosition,
  useGuideForNavigation,
} from './story-navigation.ts'
import { StorySourceDialog } from './StorySourceDialog.tsx'
import styles from './StoryTitle.module.css'
import { LEARN_ROUTE } from '../../session/pages/route.ts'
import type { CatalogTranslator } from '../../../i18n/catalog.ts'
import { CommandMenuItems } from '../shared/commands.tsx'

/** Header title of the open story, with its progress and a menu of steps and actions. */
export function StoryTitle({ phone }: { readonly phone: boolean }) {
  const t = useT('guide')
  const session = useSession()
  const guide = useGuideForNavigation()
  const context = useStorySelector((state) => state.context)
  const [isSourceOpen, setSourceOpen] = useState(false)
  const { source, story, text } = context
  if (source === null) return <div className={styles.title} />
  const parent = session.storyParent()?.(t.lang)
  const toGuide = (): void => session.closeStory(parent ? undefined : LEARN_ROUTE)
  const close = (): void => session.closeStory()
  // A recorded run cannot go on in the playground.
  const explore = (): void =>
    story?.session === undefined ? void session.dispatch({ type: 'exploreStory' }) : exploreStory(session)
  const navItems = buildStoryNavItems(context, guide)
  const title = story?.title ?? ''
  const isNarrated = story !== null && story.task === null
  const lessonPosition = formatLessonPosition(source, guide, t)
  const closeButton = (
    <button
      type="button"
      className={styles.close}
      aria-label={t('leaveStory')}
      title={t('leaveStory')}
      onClick={close}
    >
      <X size={phone ? 22 : 18} aria-hidden="true" />
    </button>
  )
  const trigger = (
    <button type="button">
      {lessonPosition !== null && <small>{lessonPosition} </small>}
      <span>{title}</span>
      <ChevronDown size={16} aria-hidden="true" />
    </button>
  )
  return (
    <div className={styles.title}>
      {phone ? (
        closeButton
      ) : (
        <>
          <button
            type="button"
            className={styles.guide}
            title={parent?.back ?? t('toGuide')}
            onClick={toGuide}
          >
            {parent?.title ?? t('guide')}
          </button>
          <span className={styles.slash} aria-hidden="true">
            /
          </span>
        </>
      )}
      <h2>
        <Menu trigger={trigger} align="start">
          {navItems.length > 0 && (
            <MenuGroup className={styles.steps}>
              {navItems
                .filter(({ name }) => name !== null)
                .map(({ id, name, isCurrent, event }, index) => (
                  <MenuItem
                    key={id}
                    textValue={name ?? ''}
                    aria-current={isCurrent ? 'step' : undefined}
                    onSelect={() => event(session)}
                  >
                    <span>
                      <i>{index + 1}</i> {name}
                    </span>
                    {isCurrent && <Check size={16} aria-hidden="true" />}
                  </MenuItem>
                ))}
            </MenuGroup>
          )}
          {story !== null && <MenuItem onSelect={() => setSourceOpen(true)}>{t('script')}</MenuItem>}
          {isNarrated && <CommandMenuItems place="story-menu" />}
          {isNarrated && <ShareMenuItems />}
          <MenuItem onSelect={explore}>{t('leave')}</MenuItem>
          <MenuItem onSelect={close}>
            <span>
              {t('leaveStory')}{' '}
              <kbd translate="no" className={styles.key}>
                Esc
              </kbd>
            </span>
          </MenuItem>
        </Menu>
      </h2>
      {/* A phone has room for one count. Its progress bar shows the step. */}
      <span className={phone && lessonPosition !== null ? controls.srOnly : styles.count}>
        {formatProgress(context, navItems, t)}
      </span>
      {!phone && closeButton}
      {/* On a phone, an assignment's start screen has already shown this warning. */}
      {source.kind === 'story' && parent === undefined && !(phone && story?.task != null) && (
        <span className={styles.untrusted}>{t('unverifiedAuthor')}</span>
      )}
      {isSourceOpen && story !== null && (
        <StorySourceDialog text={addStoryVersion(text, story.version)} onClose={() => setSourceOpen(false)} />
      )}
    </div>
  )
}

/** Formats the progress label, such as `4 of 8`. In a playlist, it counts stories instead of steps. */
function formatProgress(
  context: StoryContext,
  navItems: readonly StoryNavItem[],
  t: CatalogTranslator<'guide'>,
): string {
  if (getStoryMode(context) === 'exercise') return t(context.solved === null ? 'yourTurn' : 'isSolved')
  return navItems.length === 0
    ? ''
    : t(context.source?.kind === 'lesson' && context.source.list === undefined ? 'stepOf' : 'step', {
        n: navItems.findIndex(({ isCurrent }) => isCurrent) + 1,
        of: navItems.length,
      })
}
