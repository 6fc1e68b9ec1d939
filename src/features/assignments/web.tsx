import type { ReactNode } from 'react'
import { create } from 'zustand'

import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import type { PageSpec } from '../../web/session/pages/pages.ts'
import type { StoryUrlRef } from '../../story/story-ref.ts'
import { useTexts } from '../../web/ui/kit/use-t.ts'
import { useApp, useSession, useStorySelector } from '../../web/session/session-context.tsx'
import { usePlaybackHold } from '../../web/ui/shared/session-hooks.ts'
import { type TaskPanel, TaskPanelContext } from '../../web/ui/shared/task-panel-context.ts'
import type { WebFeature, FeatureCommand } from '../../web/session/pages/features.ts'
import { getLanguagePack } from '../../i18n/translator.ts'
import { oneOf } from '../../web/session/url/codecs.ts'

const EDITORS = ['script', 'grades'] as const

declare module '../../web/session/pages/route.ts' {
  interface RouteParams {
    editor: { readonly editor: (typeof EDITORS)[number] }
  }
}

const BriefScreen = lazyComponent(async () => (await import('./web/Authoring.tsx')).AssignmentBriefScreen)
const Panel = lazyComponent(async () => (await import('./web/Authoring.tsx')).AuthoringPanel)
const Strip = lazyComponent(async () => (await import('./web/Authoring.tsx')).AuthoringStrip)

const page: PageSpec<'editor'> = {
  page: 'editor',
  section: 'teach',
  run: 'preview',
  opensTaskPanel: true,
  keys: { create: oneOf(EDITORS) },
  parse: ({ pageKeys }) => {
    const editor = EDITORS.find((one) => one === pageKeys.create)
    return editor === undefined ? null : { page: 'editor', editor }
  },
  print: ({ editor }) => ({ pageKeys: { create: editor } }),
}

/** The received assignment that the user has started. It outlives the layout, which presentation mode replaces. */
const useStarted = create<{ readonly source: StoryUrlRef | null }>(() => ({ source: null }))

/** Adds the open editor or a received assignment to the layout. An assignment first shows its instructions, with playback held. */
function LayoutWrapper({ children }: { readonly children: ReactNode }) {
  const labels = useTexts('assignmentLabels')
  const session = useSession()
  const editor = useApp(({ route }) => (route.page === 'editor' ? route.editor : null))
  const mode = useStorySelector(({ context: { source, story } }) =>
    source === null ? editor : source.kind === 'story' && story?.task != null ? 'received' : null,
  )
  const source = useStorySelector(({ context }) => (context.resumes ? null : context.source))
  const isWaiting = useStarted().source !== source && source !== null && mode === 'received'
  usePlaybackHold(isWaiting)
  const getDraftLink: TaskPanel['getLink'] = async () =>
    (await import('./web/Authoring.tsx')).getDraftLink(session)
  if (isWaiting) return <BriefScreen onBegin={() => useStarted.setState({ source })} />
  const task: TaskPanel | null = mode && {
    title: labels[`${mode}Tab`],
    body: <Panel mode={mode} />,
    isWide: mode === 'grades',
    isStagePreview: mode === 'script',
    getLink: mode === 'script' ? getDraftLink : undefined,
    renderCaption: (caption, withNotices) => (
      <Strip mode={mode} withNotices={withNotices}>
        {caption}
      </Strip>
    ),
  }
  return <TaskPanelContext value={task}>{children}</TaskPanelContext>
}

export const assignments: WebFeature = {
  pages: [page],
  LayoutWrapper,
  commands: [
    {
      places: ['share-menu'],
      label: (lang) => getLanguagePack(lang).assignmentLabels.editAsStory,
      run: (session) =>
        void import('./web/Authoring.tsx').then(
          ({ editRunAsStory }) => editRunAsStory(session),
          () => session.showError({ why: 'not-loaded' }),
        ),
    },
    ...EDITORS.map((editor): FeatureCommand => ({
      places: ['teach'],
      order: editor === 'grades' ? 0 : 2,
      label: (lang) => getLanguagePack(lang).assignmentLabels[editor],
      hint: (lang) => getLanguagePack(lang).assignmentLabels[`${editor}About`],
      run: (session) => session.navigate({ page: 'editor', editor }),
    })),
  ],
}
