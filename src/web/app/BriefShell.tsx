import { useRef, useState } from 'react'

import { useApp, useSession, useStory } from '../session/session-context.tsx'
import { Cover } from '../ui/drill/Cover.tsx'
import { Brief, BriefStrip } from '../ui/authoring/Own.tsx'
import { Header } from './Header.tsx'
import { HelpDialog } from './help.ts'
import { StageBody } from './StageBody.tsx'
import styles from '../ui/authoring/Task.module.css'

/** Starting a task replaces the screen, which drops the keyboard focus. Moves it to the console or the first member once that has loaded. */
function focusWork(): void {
  const observer = new MutationObserver(() => {
    const target = document.querySelector<HTMLElement>('main button[data-member], [data-prompt]')
    if (target === null || document.querySelector(`.${styles.sent}`) !== null) return
    observer.disconnect()
    if (document.activeElement === document.body) target.focus({ preventScroll: true })
  })
  observer.observe(document.body, { subtree: true, childList: true })
}

/** The page of a task that somebody has sent, before its reader begins: the assignment, and one button. */
export function BriefShell({ onBegin }: { readonly onBegin: () => void }) {
  const session = useSession()
  const [help, setHelp] = useState(false)
  const covered = useApp(({ view }) => view.drill !== null)
  const isThere = useStory((now) => now.hasTag('tried'))
  const isPointed = useRef(false)
  const begin = (): void => {
    if (!isPointed.current) focusWork()
    onBegin()
    session.play()
  }
  return (
    <div className={styles.sent}>
      <Header onHelp={() => setHelp(true)} />
      <div inert={!covered}>{covered ? <Cover /> : isThere && <StageBody />}</div>
      <Brief />
      <footer onPointerDown={() => (isPointed.current = true)}>
        <BriefStrip onBegin={begin} />
      </footer>
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </div>
  )
}
