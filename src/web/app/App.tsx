import { type Lang, LANGUAGES } from '../../base/lang.ts'
import { useEffect, useState } from 'react'

import { getTranslator } from '../../i18n/translator.ts'
import { LangContext } from '../ui/kit/use-t.ts'
import { SessionProvider, useApp } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { useMediaQuery } from '../ui/kit/use-media.ts'
import { WhyCardProvider } from '../ui/kit/why-context.tsx'
import { ElectionAnnouncer } from './ElectionAnnouncer.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { loadedLangOrDefault, tryLoadTranslations } from '../../i18n/texts.ts'
import { getPage } from '../session/pages.ts'
import { RunScreen } from './RunScreen.tsx'
import { FeatureSlot } from '../ui/kit/FeatureSlot.tsx'

export function App({ session }: { readonly session: Session }) {
  return (
    <ErrorBoundary>
      <SessionProvider session={session}>
        <Page />
      </SessionProvider>
    </ErrorBoundary>
  )
}

function Page() {
  const route = useApp((state) => state.route)
  const lang = useLoadedLang()
  useDocumentAttributes(lang)
  return (
    <LangContext value={lang}>
      <ElectionAnnouncer />
      <WhyCardProvider>
        {getPage(route.page).render?.(route) ?? <RunScreen />}
        <FeatureSlot name="overlay" />
      </WhyCardProvider>
    </LangContext>
  )
}

/** Returns the language to display. Switches to the selected language once its catalog has loaded. */
function useLoadedLang(): Lang {
  const wanted = useApp(({ view }) => view.lang)
  const [shown, setShown] = useState<Lang>(loadedLangOrDefault(wanted))
  useEffect(() => {
    let isCurrent = true
    void tryLoadTranslations(wanted).then(() => {
      if (isCurrent && loadedLangOrDefault(wanted) === wanted) setShown(wanted)
    })
    return () => void (isCurrent = false)
  }, [wanted])
  return shown
}

/**
 * Syncs the document title and the `<html>` attributes with the language, theme, motion setting and simulation status.
 */
function useDocumentAttributes(lang: Lang): void {
  const [theme, motion] = useApp(({ view }) => [view.theme, view.motion])
  const status = useApp(({ status, isOpeningUrl }) =>
    status.kind === 'ready' && isOpeningUrl ? 'loading' : status.kind,
  )
  const dark = useMediaQuery('(prefers-color-scheme: dark)')
  // In forced colors the system paints the background, so only its own scheme keeps the pictures legible.
  const followsSystem = useMediaQuery('(forced-colors: active)') || theme === 'auto'

  useEffect(() => {
    document.documentElement.dataset.theme = followsSystem ? (dark ? 'dark' : 'light') : theme
  }, [theme, dark, followsSystem])
  useEffect(() => {
    document.documentElement.lang = LANGUAGES[lang].tag
    document.title = `etcdscope: ${getTranslator(lang)('shell.tagline')}`
  }, [lang])
  useEffect(() => {
    document.documentElement.dataset.motion = motion
  }, [motion])
  useEffect(() => {
    document.documentElement.dataset.etcdscope = status === 'failed' ? 'halted' : status
  }, [status])
}
