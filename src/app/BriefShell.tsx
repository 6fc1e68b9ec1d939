import { useRef, useState } from 'react'

import { useApp, useSession, useStory } from '../session/session-context.tsx'
import { Cover } from '../ui/drill/Cover.tsx'
import { Brief, BriefStrip } from '../ui/task/Own.tsx'
import { Header } from './Header.tsx'
import { HelpDialog } from './help.ts'
import { StageBody } from './StageBody.tsx'

/** The page is made anew for the work, and a keyboard's focus would be lost: it goes to the console under a cover, else to the first member. */
function focusWork(tries = 60): void {
  const first = document.querySelector<HTMLElement>('main button[data-member], [data-prompt]')
  if (first !== null && document.querySelector('.own-sent') === null) first.focus({ preventScroll: true })
  else if (tries > 0) setTimeout(() => focusWork(tries - 1), 50)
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
    <div className="own-sent">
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
