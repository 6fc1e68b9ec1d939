import type { Lang } from '../../base/lang.ts'
import { useEffect, useState } from 'react'

import { hasTexts, loadTexts, texts } from '../i18n/texts.ts'
import { LangContext } from '../i18n/use-t.ts'
import { SessionProvider, useApp, useSession } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { useMedia } from '../ui/kit/use-media.ts'
import { WhyProvider } from '../ui/kit/why-context.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { routeSpec } from './routes.tsx'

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
  useDocument(lang)
  return (
    <LangContext value={lang}>
      <WhyProvider>{routeSpec(route).render(route)}</WhyProvider>
    </LangContext>
  )
}

/** The language that is shown: the wanted one as soon as its texts have come. */
function useLoadedLang(): Lang {
  const session = useSession()
  const wanted = useApp(({ view }) => view.lang)
  const [shown, setShown] = useState<Lang>(hasTexts(wanted) ? wanted : 'en')
  useEffect(() => {
    let asked = true
    loadTexts(wanted).then(
      () => asked && setShown(wanted),
      () => asked && session.say('refusal', texts('en')('shell.langFailed')),
    )
    return () => void (asked = false)
  }, [session, wanted])
  return shown
}

/** What the document itself says: the language shown, theme, motion, and whether the cluster stands. */
function useDocument(lang: Lang): void {
  const [theme, motion] = useApp(({ view }) => [view.theme, view.motion])
  const status = useApp((state) => state.status.kind)
  const dark = useMedia('(prefers-color-scheme: dark)')

  useEffect(() => {
    document.documentElement.dataset.theme = theme === 'auto' ? (dark ? 'night' : 'paper') : theme
  }, [theme, dark])
  useEffect(() => {
    document.documentElement.lang = lang === 'zh' ? 'zh-CN' : 'en'
    document.title = `etcdscope: ${texts(lang)('shell.tagline')}`
  }, [lang])
  useEffect(() => {
    document.documentElement.dataset.motion = motion
  }, [motion])
  useEffect(() => {
    document.documentElement.dataset.etcdscope = status === 'failed' ? 'halted' : status
  }, [status])
}
