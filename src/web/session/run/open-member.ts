import { getOpenedMember } from '../inside-member.ts'
import type { SessionParts } from '../session-parts.ts'
import { isStoryNarrating } from '../story/story-state.ts'

/**
 * Keeps the worker informed of the member, the close-up and the cursor that the view has opened, so that frames include that
 * storage. Returns a function that stops this.
 */
export function syncOpenedMember({ store, frames, run, story, commands }: SessionParts): () => void {
  // A story's step may rest just before an input of the same instant, which must not happen yet.
  const open = (): Promise<void> =>
    run.syncOpenedMember(isStoryNarrating(story.getSnapshot()) ? frames.pos() : frames.currentPos())
  return store.subscribe((state, before) => {
    if (state.view === before.view) return
    if (JSON.stringify(getOpenedMember(state)) !== JSON.stringify(getOpenedMember(before)))
      commands.followUp(open)
  })
}
