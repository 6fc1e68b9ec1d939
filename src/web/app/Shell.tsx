import { useState, useEffect } from 'react'

import { encodeText } from '../../model/recording/text-link.ts'
import { useApp, useSession } from '../session/session-context.tsx'
import type { Session } from '../session/session.ts'
import { lazyComponent } from '../ui/kit/lazy-component.tsx'
import { PHONE, useMedia } from '../ui/kit/use-media.ts'
import { DeskGrid } from './DeskGrid.tsx'
import { HelpDialog } from './help.ts'
import { LensHome } from './LensHome.tsx'
import { PhoneGrid } from './PhoneGrid.tsx'
import { useKeys } from './use-keys.ts'

const Handout = lazyComponent(async () => (await import('../ui/handout/Handout.tsx')).Handout)

/** The whole page: header, stage, narration, lens, tape. Where they stand the grid of this screen says. */
export function Shell() {
  const [help, setHelp] = useState(false)
  const openHelp = (): void => setHelp(true)
  const phone = useMedia(PHONE)
  // Here and not among the words: on paper the page has another width, and other words.
  const handout = useApp(({ view }) => view.handout)
  useKeys(openHelp)
  useDrop()
  return (
    <>
      <LensHome>{phone ? <PhoneGrid onHelp={openHelp} /> : <DeskGrid onHelp={openHelp} />}</LensHome>
      {handout !== false && <Handout list={handout === true ? null : handout} />}
      {help && <HelpDialog onClose={() => setHelp(false)} />}
    </>
  )
}

/** A story's page that is dropped or pasted is played. Other files are looked at in Inspect: a browser left alone would leave the page for them. */
function useDrop(): void {
  const session = useSession()
  useEffect(() => {
    const over = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files') === true) event.preventDefault()
    }
    const drop = (event: DragEvent): void => {
      const data = event.dataTransfer
      if (event.defaultPrevented || data === null || !data.types.includes('Files')) return
      event.preventDefault()
      const [file, other] = data.files
      if (file?.name.endsWith('.md') === true && other === undefined)
        return void file.text().then((text) => openStory(session, text))
      // Its items live as long as the event.
      const entries = [...data.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile())
      session.show({ lens: 'inspect' })
      void import('../ui/panels/inspect/InspectLens.tsx').then(({ takeDrop }) => takeDrop(session, entries))
    }
    const paste = (event: ClipboardEvent): void => {
      const text = event.clipboardData?.getData('text/plain') ?? ''
      const isTyping = event.target instanceof Element && event.target.closest('input, textarea') !== null
      if (!event.defaultPrevented && !isTyping && isStory(text)) openStory(session, text)
    }
    addEventListener('paste', paste)
    addEventListener('dragover', over)
    addEventListener('drop', drop)
    return () => {
      removeEventListener('paste', paste)
      removeEventListener('dragover', over)
      removeEventListener('drop', drop)
    }
  }, [session])
}

function openStory(session: Session, text: string): void {
  session.openStory({ kind: 'story', id: encodeText(text) })
}

/** A title, and a cluster. */
function isStory(text: string): boolean {
  return /^# \S/m.test(text) && /^```lab\b/m.test(text)
}
