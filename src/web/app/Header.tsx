import type { MouseEvent } from 'react'

import { formatHashParams } from '../../base/hash-params.ts'
import { useT } from '../ui/kit/use-t.ts'
import { useApp, useIsLive, useSession, useStorySelector, useIsInTour } from '../session/session-context.tsx'
import kit from '../ui/kit/controls.module.css'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { Menu } from '../ui/kit/Menu.tsx'
import { PHONE_MEDIA_QUERY } from '../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { WordLabel } from '../ui/tour/WordLabel.tsx'
import { selectOpenStoryKind } from './CaptionArea.tsx'
import styles from './Header.module.css'
import { HeaderMenu } from './HeaderMenu.tsx'
import { LanguageSwitch } from './LanguageSwitch.tsx'
import { Logo } from './Logo.tsx'
import { ShareMenuItems } from '../ui/share/ShareMenuItems.tsx'
import { SimpleLayoutToggle } from './SimpleLayoutToggle.tsx'
import { SkipLinks, type SkipTarget } from './SkipLinks.tsx'
import { useIsSimpleLayout } from './story-layers.ts'
import { getPage, parseRoute, listPages } from '../session/pages.ts'
import type { PageName } from '../session/route.ts'
import { FeatureSlot } from '../ui/kit/FeatureSlot.tsx'

const StoryTitle = lazyComponent(async () => (await import('../ui/story/StoryTitle.tsx')).StoryTitle)

/** Page header: the logo, the main pages or the open story's title, Share, the language and a menu for the rest. */
export function Header({
  onHelp,
  skipTo = [],
}: {
  readonly onHelp: () => void
  readonly skipTo?: readonly SkipTarget[]
}) {
  const t = useT()
  const session = useSession()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const section = useApp(({ route }) => getPage(route.page).section)
  const isInTour = useIsInTour()
  const isPlayground = useApp(({ route }) => route.page === 'playground') && !isInTour
  const isStory = useStorySelector(selectOpenStoryKind) !== undefined
  const isSimple = useIsSimpleLayout()
  const isLive = useIsLive()
  // On phones, the title of a story or a live run needs the logo's room.
  const hasLogo = !phone || (!isStory && !isLive)
  const canShare = !isSimple && !isLive
  const linkTo = (page: PageName) => ({
    href: `#${formatHashParams({ page })}`,
    onClick: (event: MouseEvent): void => {
      if (event.metaKey || event.ctrlKey || event.shiftKey) return
      // Following the URL would start a new cluster instead of keeping the user's.
      event.preventDefault()
      if (page === 'playground' && isInTour) void session.skipTour()
      else session.navigate(parseRoute({ page }))
    },
  })
  return (
    <>
      <SkipLinks targets={skipTo} />
      <header className={styles.header}>
        <h1 className={hasLogo ? styles.name : kit.srOnly} aria-label="etcdscope">
          {hasLogo ? (
            <a {...linkTo('playground')}>
              <Logo />
              <span className={phone ? kit.srOnly : ''}>etcdscope</span>
            </a>
          ) : (
            'etcdscope'
          )}
        </h1>
        {isStory ? (
          <StoryTitle phone={phone} />
        ) : isLive ? (
          <FeatureSlot name="live-title" />
        ) : (
          <nav className={styles.pages} aria-label={t('shell.pages')}>
            {listPages().map(
              ({ page, headerLabel }) =>
                headerLabel && (
                  <a key={page} {...linkTo(page)} aria-current={page === section ? 'page' : undefined}>
                    {headerLabel(t.lang)}
                  </a>
                ),
            )}
          </nav>
        )}
        <div className={styles.tools}>
          {isPlayground && !phone && <WordLabel />}
          {canShare && !phone && (
            <Menu
              trigger={
                <button className={kit.quiet} type="button">
                  {t('shell.share')}
                </button>
              }
            >
              <ShareMenuItems />
            </Menu>
          )}
          <LanguageSwitch />
          <SimpleLayoutToggle phone={phone} />
          {!isSimple && <HeaderMenu onHelp={onHelp} hasShare={canShare && phone} />}
        </div>
      </header>
    </>
  )
}
