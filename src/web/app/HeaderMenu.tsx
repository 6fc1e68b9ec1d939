import { Check, Ellipsis } from 'lucide-react'
import { useState } from 'react'
import { createPortal } from 'react-dom'

import { useT } from '../ui/kit/use-t.ts'
import { useApp, useIsLive, useSession } from '../session/session-context.tsx'
import type { ThemeSetting } from '../session/store/app-state.ts'
import kit from '../ui/kit/controls.module.css'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { Menu, MenuItem, MenuSeparator } from '../ui/kit/Menu.tsx'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { ShareMenuItems } from '../ui/share/ShareMenuItems.tsx'
import { useSetPreference } from './use-set-preference.ts'
import { CommandMenuItems } from '../ui/kit/CommandMenuItems.tsx'
import { LazyOpenFilesDialog } from '../ui/open-files/lazy-dialog.ts'
import { selectHasCluster } from '../session/pages.ts'

const NewClusterDialog = lazyComponent(
  async () => (await import('../ui/new-cluster/NewClusterDialog.tsx')).NewClusterDialog,
)

/** The header's "More" menu. It includes Share's items if `hasShare` is set, for headers with no room for that button. */
export function HeaderMenu({
  onHelp,
  hasShare,
}: {
  readonly onHelp: () => void
  readonly hasShare: boolean
}) {
  const t = useT()
  const [dialog, setDialog] = useState<'cluster' | 'files' | null>(null)
  const close = (): void => setDialog(null)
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
            <MenuItem onSelect={() => setDialog('cluster')}>{t('shell.newCluster')}</MenuItem>
            <MenuItem onSelect={() => setDialog('files')}>{t('shell.openFiles')}</MenuItem>
            {isClusterShown && <RunItems />}
            <MenuSeparator />
          </>
        )}
        <PreferenceItems />
        <MenuItem onSelect={onHelp}>{t('shell.help')}</MenuItem>
      </Menu>
      {dialog === 'cluster' && createPortal(<NewClusterDialog onClose={close} />, document.body)}
      {dialog === 'files' && createPortal(<LazyOpenFilesDialog onClose={close} />, document.body)}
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
      <MenuItem
        role="menuitemcheckbox"
        aria-checked={isReduced}
        onSelect={() => choose({ motion: isReduced ? 'full' : 'reduced' })}
      >
        {t('shell.motion')}
        {isReduced && <Check size={16} aria-hidden />}
      </MenuItem>
    </>
  )
}
