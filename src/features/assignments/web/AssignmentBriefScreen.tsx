import { useRef, useState, type CSSProperties } from 'react'

import { useSession, useStorySelector } from '../../../web/session/session-context.tsx'
import { isAttemptingTask } from '../../../web/session/story/story-state.ts'
import { AssignmentBrief, AssignmentBriefStrip } from './ReceivedAssignment.tsx'
import { useIsTermsExercise, useHomeworkLogsHeight } from '../../../web/ui/shared/use-side-view.ts'
import { Header } from '../../../web/layouts/regions/Header.tsx'
import { HelpDialog } from '../../../web/layouts/regions/HelpDialog.tsx'
import { StageBody } from '../../../web/layouts/regions/StageBody.tsx'
import styles from './Authoring.module.css'

/**
 * Moves keyboard focus to the console or the first member once either has mounted. Starting an assignment replaces the
 * screen, which leaves the focus on the main content.
 */
function focusWorkspace(): void {
  const observer = new MutationObserver(() => {
    const target = document.querySelector<HTMLElement>('main button[data-member], [data-prompt]')
    if (target === null || document.querySelector(`.${styles.briefScreen}`) !== null) return
    observer.disconnect()
    if (document.activeElement?.matches('body, main') === true) target.focus({ preventScroll: true })
  })
  observer.observe(document.body, { subtree: true, childList: true })
}

/** Start screen of a received assignment: its instructions and a button to begin. */
export function AssignmentBriefScreen({ onBegin }: { readonly onBegin: () => void }) {
  const session = useSession()
  const [help, setHelp] = useState(false)
  const isReady = useStorySelector(isAttemptingTask)
  // While the student compares logs, no election timer may run out.
  const staysPaused = useIsTermsExercise()
  const logsHeight = useHomeworkLogsHeight()
  const usedPointer = useRef(false)
  const begin = (): void => {
    if (!usedPointer.current) focusWorkspace()
    onBegin()
    if (staysPaused) session.pause()
    else session.play()
  }
  return (
    <div className={styles.briefScreen} style={{ '--logs': `${logsHeight}px` } as CSSProperties}>
      <Header onHelp={() => setHelp(true)} />
      <div inert>{isReady && <StageBody />}</div>
      <AssignmentBrief />
      <footer onPointerDown={() => (usedPointer.current = true)}>
        <AssignmentBriefStrip onBegin={begin} />
      </footer>
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </div>
  )
}
