import type { Lang } from '../../base/lang.ts'
import { useEffect, useState } from 'react'

import { hasTexts, loadTexts, texts } from '../i18n/texts.ts'
import { LangContext } from '../i18n/use-t.ts'
import { SessionProvider, useApp, useSession, useStory } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { useMedia } from '../ui/kit/use-media.ts'
import { useHold } from '../ui/kit/use-hold.ts'
import { WhyProvider } from '../ui/kit/why-context.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'
import { LectureHallShell, useIsPresented } from './LectureHallShell.tsx'
import { Shell } from './Shell.tsx'
import { useOwn } from './use-own.ts'

const EmbedShell = lazyComponent(async () => (await import('./EmbedShell.tsx')).EmbedShell)
const DrillShell = lazyComponent(async () => (await import('./DrillShell.tsx')).DrillShell)
const BriefShell = lazyComponent(async () => (await import('./BriefShell.tsx')).BriefShell)
const CompareShell = lazyComponent(async () => (await import('./CompareShell.tsx')).CompareShell)
const ShelfShell = lazyComponent(async () => (await import('./ShelfShell.tsx')).ShelfShell)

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
  const [embed, compared, drill] = useApp(({ view }) => [view.embed, view.compared, view.drill])
  const present = useIsPresented()
  const isShelf = useStory((now) => now.matches('shelf'))
  const lang = useLoadedLang()
  useDocument(lang)
  const begin = useBrief()
  return (
    <LangContext value={lang}>
      <WhyProvider>
        {isShelf ? (
          <ShelfShell />
        ) : present ? (
          <LectureHallShell />
        ) : embed !== null ? (
          <EmbedShell embed={embed} />
        ) : begin !== null ? (
          <BriefShell onBegin={begin} />
        ) : drill !== null ? (
          <DrillShell>
            <Shell />
          </DrillShell>
        ) : compared !== null ? (
          <CompareShell change={compared} />
        ) : (
          <Shell />
        )}
      </WhyProvider>
    </LangContext>
  )
}

/** While a task that somebody has sent waits for its reader, time stands still: then this is what begins it. */
function useBrief(): (() => void) | null {
  const isReceived = useOwn() === 'received'
  const sent = useStory(({ context }) => (context.resumes ? null : context.source))
  const [begun, begin] = useState<typeof sent>(null)
  const waits = useIsPresented() ? false : isReceived && sent !== null && sent !== begun
  useHold(waits)
  return waits ? () => begin(sent) : null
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
