/** Moves the controls that the first motion does not need, and their libraries, out of a page's entry. */
import { posix } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

/** Files below `src/web/`, with their components. Importing anything else from one of them fails the build. */
type Controls = Readonly<Record<string, readonly string[]>>

/** The controls that a playing story does not need. */
export const FIGURE_CONTROLS: Controls = {
  'layouts/regions/SimpleLayoutFooter.tsx': ['SimpleLayoutFooter'],
  'ui/actions/ActionBar.tsx': ['ActionBar'],
  'ui/captions/CaptionBar.tsx': ['CaptionBar', 'CaptionAnnouncer'],
  'ui/explain/WhyCard.tsx': ['WhyCard'],
  'ui/selection-card/MemberCard.tsx': ['MemberCard', 'FloatingMemberCard'],
  'ui/shared/GlossaryCard.tsx': ['GlossaryCard'],
  'ui/stage/controls/ClientForm.tsx': ['ClientForm'],
  'ui/stage/controls/SelectionToolbar.tsx': ['SelectionToolbar', 'DockedSelectionToolbar'],
  'ui/stage/controls/ViewTabs.tsx': ['ViewTabs'],
  'ui/stage/inside/InsideControls.tsx': ['InsideControls'],
  'ui/stage/logs/LogsControls.tsx': ['LogsControls'],
}

/** The app starts with its stage alone, in the poster of a first visit. */
export const APP_CONTROLS: Controls = {
  ...FIGURE_CONTROLS,
  'layouts/regions/CaptionArea.tsx': ['CaptionArea'],
  'layouts/regions/ClusterSummary.tsx': ['ClusterSummary'],
  'layouts/regions/DropTarget.tsx': ['DropTarget'],
  'layouts/regions/EventsDrawer.tsx': ['EventsDrawer'],
  'layouts/regions/Header.tsx': ['Header'],
  'layouts/regions/HelpDialog.tsx': ['HelpDialog'],
  'ui/panels/PanelTabs.tsx': ['PanelTabs'],
  'ui/show-me/ShowMe.tsx': ['ShowMe', 'ShowMeMenu', 'BackToMyCluster'],
  'ui/story/StoryStageActions.tsx': ['StoryStageActions'],
  'ui/timeline/Timeline.tsx': ['Timeline'],
}

const STUBS = '\0deferred-controls'

/** They are one chunk, so that a control never appears before the one that it opens. */
export function controlsChunk(controls: Controls): Rolldown.CodeSplittingGroup {
  return { name: 'controls', test: (id) => isControl(controls, id) }
}

/** Replaces each import of a control with its `deferredComponent`. */
export function deferredControlsPlugin(controls: Controls): Plugin {
  return {
    name: 'deferred-controls',
    apply: 'build',
    enforce: 'pre',
    resolveId: (source, importer) =>
      importer !== STUBS && isControl(controls, posix.join(importer ?? '', '..', source)) ? STUBS : null,
    load: (id) => (id === STUBS ? writeStubs(controls) : null),
    // The chunk would otherwise wait a round trip for its style sheet.
    transformIndexHtml: (_html, { bundle = {} }) =>
      Object.keys(bundle)
        .filter((file) => /\/controls-.*\.css$/.test(file))
        .map((file) => ({
          tag: 'link',
          attrs: { rel: 'preload', as: 'style', crossorigin: true, href: `./${file}` },
          injectTo: 'head',
        })),
  }
}

function isControl(controls: Controls, path: string): boolean {
  return Object.keys(controls).some((file) => path.endsWith(`/src/web/${file}`))
}

function writeStubs(controls: Controls): string {
  const stubs = Object.entries(controls).flatMap(([file, names]) =>
    names.map(
      (name) =>
        `export const ${name} = deferredComponent(async () => (await import('/src/web/${file}')).${name})`,
    ),
  )
  return [`import { deferredComponent } from '/src/web/ui/kit/deferred-component.tsx'`, ...stubs].join('\n')
}
