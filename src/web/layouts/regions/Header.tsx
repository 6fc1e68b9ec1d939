import { type MouseEvent, useState } from 'react'
import { ListMinus, PanelsTopLeft, Ellipsis } from 'lucide-react'
import { createPortal } from 'react-dom'

import { formatHashParams } from '../../../base/hash-params.ts'
import { useT } from '../../ui/kit/use-t.ts'
import { useApp, useIsLive, useSession, useStorySelector } from '../../session/session-context.tsx'
import kit from '../../ui/kit/controls.module.css'
import { focusRegion } from '../../ui/kit/focus.ts'
import { Menu, MenuItem, MenuSeparator, MenuCheckboxItem } from '../../ui/kit/Menu.tsx'
import { PHONE_MEDIA_QUERY } from '../../ui/kit/breakpoints.ts'
import { useMediaQuery } from '../../ui/kit/use-media.ts'
import { selectOpenStoryKind } from '../../session/story/story-state.ts'
import styles from './Header.module.css'
import { ShareMenuItems } from '../../ui/share/ShareMenuItems.tsx'
import { useIsSimpleLayout, useSupportsSimpleLayout } from '../use-simple-layout.ts'
import { getPage, parseRoute, listPages, selectHasCluster } from '../../session/pages/pages.ts'
import type { PageName } from '../../session/pages/route.ts'
import { FeatureSlot } from '../../ui/shared/FeatureSlot.tsx'
import { CommandMenuItems } from '../../ui/shared/commands.tsx'
import { useSetPreference } from './use-set-preference.ts'
import { LANGUAGES, otherLangs } from '../../../base/lang.ts'
import { writeBrowserStorage } from '../../session/store/browser-storage.ts'
import type { ThemeSetting } from '../../session/store/app-state.ts'
import { OpenFilesDialog } from '../../ui/open-files/OpenFilesDialog.tsx'
import { BackToMyCluster, selectOtherCluster } from '../../ui/kept-runs/BackToMyCluster.tsx'
import { RecentClustersDialog } from '../../ui/kept-runs/RecentClustersDialog.tsx'
import { ShowMeMenu } from '../../ui/show-me/ShowMe.tsx'
import { StoryTitle } from '../../ui/story/StoryTitle.tsx'

/** Page header: the logo, the main pages or the open story's title, Share, the language and a menu for the rest. */
export function Header({
  onHelp,
  skipTo = [],
  hasShowMe = false,
}: {
  readonly onHelp: () => void
  readonly skipTo?: readonly SkipTarget[]
  /** Whether the demos are a menu here. It takes the room of the link to the playground, which is then the open page. */
  readonly hasShowMe?: boolean
}) {
  const t = useT()
  const session = useSession()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const section = useApp(({ route }) => getPage(route.page).section)
  const isStory = useStorySelector(selectOpenStoryKind) !== undefined
  const isSimple = useIsSimpleLayout()
  const isLive = useIsLive()
  const other = useApp(selectOtherCluster)
  // On phones, a title or the way back needs the logo's room. The way back from a demo or a story also needs that of the links.
  const hasLogo = !phone || (!isStory && !isLive && other === null)
  const hasLinks = !phone || (other !== 'demo' && other !== 'story')
  const canShare = !isSimple && !isLive
  const linkTo = (page: PageName) => ({
    href: `#${formatHashParams({ page })}`,
    onClick: (event: MouseEvent): void => {
      if (event.metaKey || event.ctrlKey || event.shiftKey) return
      // Following the URL would start a new cluster instead of keeping the user's.
      event.preventDefault()
      session.navigate(parseRoute({ page }))
    },
  })
  return (
    <>
      <SkipLinks targets={skipTo} />
      <header className={styles.header}>
        <h1 translate="no" className={hasLogo ? styles.name : kit.srOnly} aria-label="etcdscope">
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
        ) : !hasLinks ? null : (
          <nav className={styles.pages} aria-label={t('shell.pages')}>
            {listPages().map(
              ({ page, headerLabel }) =>
                headerLabel &&
                !(page === section && (hasShowMe || !hasLogo)) && (
                  <a key={page} {...linkTo(page)} aria-current={page === section ? 'page' : undefined}>
                    {headerLabel(t.lang)}
                  </a>
                ),
            )}
          </nav>
        )}
        <BackToMyCluster hasRoom={!phone} />
        <div className={styles.tools}>
          {hasShowMe && <ShowMeMenu />}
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

/**
 * The etcdscope logo: a small member glyph with three arcs around a dot. Uses color tokens, so it works in both themes.
 */
function Logo() {
  return (
    <svg width="24" height="24" viewBox="0 0 32 32" aria-hidden="true" focusable="false">
      <g fill="none" strokeWidth="2.8" strokeLinecap="round">
        <path d="M16 3.6A12.4 12.4 0 1 1 3.6 16" stroke="var(--i1)" />
        <path d="M16 9A7 7 0 0 1 23 16" stroke="var(--t8)" />
        <path d="M22.4 18.8A7 7 0 1 1 12.4 10" stroke="var(--t1)" />
      </g>
      <circle cx="16" cy="16" r="3" fill="var(--i1)" />
    </svg>
  )
}

/** Button that switches to the next language in the list, and is labeled in that language. */
function LanguageSwitch() {
  const choose = useSetPreference()
  const phone = useMediaQuery(PHONE_MEDIA_QUERY)
  const lang = useApp(({ view }) => view.lang)
  const [next = lang] = otherLangs(lang)
  const { tag, name, shortName, switchLabel } = LANGUAGES[next]
  return (
    <button
      className={kit.quiet}
      type="button"
      lang={tag}
      title={switchLabel}
      onClick={() => choose({ lang: next })}
    >
      {phone ? shortName : name}
    </button>
  )
}

const LABELS = {
  actions: 'skipToActions',
  caption: 'skipToCaption',
  main: 'skipToMain',
  column: 'skipToColumn',
} as const

/** The id of an element that a skip link leads to. */
type SkipTarget = keyof typeof LABELS

/** Links that are visible only while focused. Each moves the focus to the first control of its target, or else to the target. */
function SkipLinks({ targets }: { readonly targets: readonly SkipTarget[] }) {
  const t = useT('shell')
  return targets.map((target) => (
    <a
      key={target}
      className={styles.skip}
      href={`#${target}`}
      onClick={(event) => {
        // The hash holds the state of the page, so it must not change.
        event.preventDefault()
        focusTarget(target)
      }}
    >
      {t(LABELS[target])}
    </a>
  ))
}

function focusTarget(id: SkipTarget): void {
  const target = document.getElementById(id)
  if (target === null) return
  // The main content is read from its start, which need not be a control.
  for (const control of id === 'main' ? [] : target.querySelectorAll('button')) {
    control.focus()
    if (document.activeElement === control) return
  }
  focusRegion(target)
}

/**
 * Toggles introductory lessons between the simplified and the full layout. The choice applies to all of them and
 * persists across visits.
 */
function SimpleLayoutToggle({ phone }: { readonly phone: boolean }) {
  const t = useT()
  const session = useSession()
  const isSimple = useApp(({ view }) => view.simplifiesLessons)
  if (!useSupportsSimpleLayout()) return null
  const Icon = isSimple ? PanelsTopLeft : ListMinus
  const label = t(isSimple ? 'shell.showAll' : 'shell.showLess')
  return (
    <button
      className={kit.quiet}
      type="button"
      aria-keyshortcuts="e"
      aria-label={label}
      title={`${label} ( E )`}
      onClick={() => {
        writeBrowserStorage('lessons', isSimple ? 'all' : 'simple')
        session.setView({ simplifiesLessons: !isSimple })
      }}
    >
      <Icon size={17} strokeWidth={1.8} aria-hidden />
      {!phone && <span className={isSimple ? undefined : styles.optionalLabel}>{label}</span>}
    </button>
  )
}

/** The header's "More" menu. It includes Share's items if `hasShare` is set, for headers with no room for that button. */
function HeaderMenu({ onHelp, hasShare }: { readonly onHelp: () => void; readonly hasShare: boolean }) {
  const t = useT()
  const [dialog, setDialog] = useState<'files' | 'recent' | null>(null)
  const isClusterShown = useApp(selectHasCluster)
  const isLive = useIsLive()
  const trigger = (
    <button className={kit.quiet} type="button" aria-label={t('shell.more')} title={t('shell.more')}>
      <Ellipsis size={18} aria-hidden />
    </button>
  )
  return (
    <>
      <Menu trigger={trigger}>
        {hasShare && (
          <>
            <ShareMenuItems />
            <MenuSeparator />
          </>
        )}
        {!isLive && (
          <>
            <MenuItem onSelect={() => setDialog('recent')}>{t('showMe.recentMenu')}</MenuItem>
            <MenuItem onSelect={() => setDialog('files')}>{t('shell.openFiles')}</MenuItem>
            {isClusterShown && <RunItems />}
            <MenuSeparator />
          </>
        )}
        <PreferenceItems />
        <MenuItem onSelect={onHelp}>{t('shell.help')}</MenuItem>
      </Menu>
      {dialog === 'files' && createPortal(<OpenFilesDialog onClose={() => setDialog(null)} />, document.body)}
      {dialog === 'recent' &&
        createPortal(<RecentClustersDialog onClose={() => setDialog(null)} />, document.body)}
    </>
  )
}

/** Menu items that use the run on screen. */
function RunItems() {
  const t = useT()
  const session = useSession()
  const hasTour = useApp(() => session.canStartTour())
  return (
    <>
      <CommandMenuItems place="run-menu" />
      {hasTour && (
        <MenuItem title="E" onSelect={() => void session.startTour()}>
          {t('shell.takeTour')}
        </MenuItem>
      )}
      <MenuSeparator />
      <CommandMenuItems place="save-picture" />
    </>
  )
}

/** The theme and motion settings. From "auto", the theme cycles to the opposite of the system's, to have a visible effect. */
function PreferenceItems() {
  const t = useT()
  const choose = useSetPreference()
  const order: readonly ThemeSetting[] = useMediaQuery('(prefers-color-scheme: dark)')
    ? ['auto', 'light', 'dark']
    : ['auto', 'dark', 'light']
  const [theme, isReduced] = useApp(({ view }) => [view.theme, view.motion === 'reduced'] as const)
  const name = { auto: t('shell.themeAuto'), light: t('shell.themeLight'), dark: t('shell.themeDark') }
  return (
    <>
      <MenuItem onSelect={() => choose({ theme: order[(order.indexOf(theme) + 1) % 3] ?? 'auto' })}>
        {t('shell.theme', { theme: name[theme] })}
      </MenuItem>
      <MenuCheckboxItem
        isChecked={isReduced}
        onSelect={() => choose({ motion: isReduced ? 'full' : 'reduced' })}
      >
        {t('shell.motion')}
      </MenuCheckboxItem>
    </>
  )
}
