import { useEffect, useState, type ReactNode } from 'react'

import { type Lang, LANGUAGES } from '../../base/lang.ts'
import { getTranslator, resolveLoadedLang, tryLoadTranslations } from '../../i18n/translator.ts'
import { useLiveMode } from '../ui/kit/use-live-mode.ts'
import { LangContext, useT } from '../ui/kit/use-t.ts'
import {
  SessionProvider,
  useApp,
  useSession,
  useStorySelector,
  useCapabilities,
} from '../session/session-context.tsx'
import { getPage } from '../session/pages/pages.ts'
import type { Session } from '../session/session.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { WhyCardProvider } from '../ui/shared/why-context.tsx'
import { watchElectionWinners, type ElectionWinner } from '../session/election-winners.ts'
import kit from '../ui/kit/controls.module.css'
import { ErrorBoundary } from '../ui/kit/ErrorBoundary.tsx'
import { formatPlaygroundTitle } from './playground-title.ts'

/** Provides the session and its language to a screen, and keeps the document's attributes in sync with them. */
export function App({ session, children }: { readonly session: Session; readonly children: ReactNode }) {
  return (
    <SessionProvider session={session}>
      <Page>{children}</Page>
    </SessionProvider>
  )
}

function Page({ children }: { readonly children: ReactNode }) {
  const lang = useDisplayedLang()
  useDocumentAttributes(lang)
  return (
    <LangContext value={lang}>
      <ErrorBoundary>
        <ElectionAnnouncer />
        <WhyCardProvider>{children}</WhyCardProvider>
      </ErrorBoundary>
    </LangContext>
  )
}

/** Returns the language to display. Switches to the selected language once its catalog has loaded. */
function useDisplayedLang(): Lang {
  const wanted = useApp(({ view }) => view.lang)
  const [shown, setShown] = useState<Lang>(resolveLoadedLang(wanted))
  useEffect(() => {
    let isCurrent = true
    void tryLoadTranslations(wanted).then(() => {
      if (isCurrent && resolveLoadedLang(wanted) === wanted) setShown(wanted)
    })
    return () => void (isCurrent = false)
  }, [wanted])
  return shown
}

/** Returns the document's title, which names the story, the view of an embedded playground, or the site's section. */
function useTitle(lang: Lang): string {
  const t = getTranslator(lang)
  const story = useStorySelector(({ context }) => context.story?.title)
  const page = useApp(({ route }) => getPage(route.page))
  const { figurePlayground } = useCapabilities()
  const name =
    (page.run !== 'none' && story) ||
    formatPlaygroundTitle(figurePlayground, lang) ||
    (page.section !== 'playground' && getPage(page.section).headerLabel?.(lang))
  return name ? `${name} · etcdscope` : `etcdscope: ${t('shell.tagline')}`
}

/**
 * Syncs the document title and the `<html>` attributes with the language, theme, motion setting and simulation status.
 */
function useDocumentAttributes(lang: Lang): void {
  const [theme, motion] = useApp(({ view }) => [view.theme, view.motion])
  const status = useApp(({ status, isOpeningUrl }) =>
    status.kind === 'ready' && isOpeningUrl ? 'loading' : status.kind,
  )
  const title = useTitle(lang)
  const dark = useMediaQuery('(prefers-color-scheme: dark)')
  // In forced colors the system paints the background, so only its own scheme keeps the pictures legible.
  const followsSystem = useMediaQuery('(forced-colors: active)') || theme === 'auto'

  useEffect(() => {
    document.documentElement.dataset.theme = followsSystem ? (dark ? 'dark' : 'light') : theme
  }, [theme, dark, followsSystem])
  useEffect(() => {
    document.documentElement.lang = LANGUAGES[lang].tag
  }, [lang])
  useEffect(() => {
    document.title = title
  }, [title])
  useEffect(() => {
    document.documentElement.dataset.motion = motion
  }, [motion])
  useEffect(() => {
    document.documentElement.dataset.etcdscope = status === 'failed' ? 'halted' : status
  }, [status])
}

/** Live region for the winner of each election. The caption's own is throttled, and some layouts have no caption. */
function ElectionAnnouncer() {
  const t = useT('shell')
  const live = useLiveMode()
  const session = useSession()
  const [winner, setWinner] = useState<ElectionWinner | null>(null)
  useEffect(() => watchElectionWinners(session, setWinner), [session])
  return (
    <span className={kit.srOnly} aria-live={live} aria-atomic>
      {winner !== null && t('elected', winner)}
    </span>
  )
}
