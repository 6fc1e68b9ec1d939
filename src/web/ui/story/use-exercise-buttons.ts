import { useEffect, useState } from 'react'

import type { ExerciseButton } from '../../../story/page/story-layers.ts'
import { useSession, useStorySelector } from '../../session/session-context.tsx'
import { useT } from '../kit/use-t.ts'
import { showLineFailure } from '../shared/line-failure.ts'

/** A line that has not ended after this much real time, as before a timeout, plays faster by `HURRY_FACTOR`. */
const NORMAL_SPEED_MS = 2500
const HURRY_FACTOR = 6

/** Returns the buttons that the open exercise offers. Each plays on the stage, and a line that fails shows its error. */
export function useExerciseButtons(): readonly { readonly label: string; readonly press: () => void }[] {
  const t = useT('guide')
  const session = useSession()
  const buttons = useStorySelector(({ context }) => context.story?.task?.buttons) ?? []
  /** The latest line, while it is running. */
  const [pending, setPending] = useState<{ readonly line: string } | null>(null)
  useEffect(() => {
    if (pending === null) return
    const timer = setTimeout(() => session.hurry(HURRY_FACTOR), NORMAL_SPEED_MS)
    return () => {
      clearTimeout(timer)
      session.hurry(1)
    }
  }, [pending, session])

  const runLine = async (label: string, line: string): Promise<void> => {
    const started = { line }
    setPending(started)
    const { exit, stderr } = await session.runLine(line, true)
    setPending((latest) => (latest === started ? null : latest))
    if (exit !== 0 && stderr !== '') showLineFailure(session, label, stderr)
  }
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
