import type { ExerciseButton } from '../../../story/page/story-layers.ts'
import { useSession, useStorySelector } from '../../session/session-context.tsx'
import { useT } from '../kit/use-t.ts'
import { useHurriedLine } from '../shared/use-hurried-line.ts'

/** Returns the buttons that the open exercise offers. Each plays on the stage, and a line that fails shows its error. */
export function useExerciseButtons(): readonly { readonly label: string; readonly press: () => void }[] {
  const t = useT('guide')
  const session = useSession()
  const buttons = useStorySelector(({ context }) => context.story?.task?.buttons) ?? []
  const runLine = useHurriedLine()
  const press = (button: ExerciseButton): void => {
    if (session.store.getState().view.motion === 'full') session.play()
    if (button.verb === 'run') void runLine(button.label, button.line)
    else {
      session.updateForm({ ...button, to: null })
      void session.sendForm()
    }
  }
  return buttons.map((button) => ({
    label: button.verb === 'run' ? button.label : t(button.verb === 'put' ? 'writeIt' : 'readIt', button),
    press: () => press(button),
  }))
}
