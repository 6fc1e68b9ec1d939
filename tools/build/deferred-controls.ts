/** Moves the controls that a playing story does not need, and their libraries, out of the entry of `embed.html`. */
import { basename } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

/** The files and their components. Importing anything else from one of them fails the build. */
const CONTROLS = new Map([
  ['ActionBar.tsx', ['ActionBar']],
  ['CaptionBar.tsx', ['CaptionBar', 'CaptionAnnouncer']],
  ['ClientForm.tsx', ['ClientForm']],
  ['GlossaryCard.tsx', ['GlossaryCard']],
  ['InsideControls.tsx', ['InsideControls']],
  ['LogsControls.tsx', ['LogsControls']],
  ['MemberCard.tsx', ['MemberCard', 'FloatingMemberCard']],
  ['SelectionToolbar.tsx', ['SelectionToolbar', 'DockedSelectionToolbar']],
  ['SimpleLayoutFooter.tsx', ['SimpleLayoutFooter']],
  ['ViewTabs.tsx', ['ViewTabs']],
  ['WhyCard.tsx', ['WhyCard']],
])
const PREFIX = '\0deferred:'

/** They are one chunk, so that a control never appears before the one that it opens. */
export const CONTROLS_CHUNK: Rolldown.CodeSplittingGroup = {
  name: 'controls',
  test: (id) => !id.startsWith(PREFIX) && CONTROLS.has(basename(id)),
}

/** Replaces each import of a control with its `deferredComponent`. The app shows them at once, so its imports stay static. */
export function deferredControlsPlugin(): Plugin {
  return {
    name: 'deferred-controls',
    enforce: 'pre',
    async resolveId(source, importer) {
      if (!CONTROLS.has(basename(source)) || importer?.startsWith(PREFIX) === true) return null
      const file = await this.resolve(source, importer)
      return file && PREFIX + file.id
    },
    load(id) {
      if (!id.startsWith(PREFIX)) return null
      const path = JSON.stringify(id.slice(PREFIX.length))
      return [
        `import { deferredComponent } from '/src/web/ui/kit/deferred-component.tsx'`,
        ...(CONTROLS.get(basename(id)) ?? []).map(
          (name) => `export const ${name} = deferredComponent(async () => (await import(${path})).${name})`,
        ),
      ].join('\n')
    },
  }
}
