import { storyName } from '../../model/story/source.ts'
import type { Session } from '../session/session.ts'
import { keepProgress } from '../session/store/progress.ts'
import { remembered } from '../session/store/stored.ts'
import { storyHash } from '../session/store/share-state.ts'
import { keepOwnRun } from '../session/own-run.ts'

/** The address names the story that is open, and its step; the back key leads out of it again. */
export function followStory(session: Session): void {
  // A frame's address is its author's, and its steps are none of the page around it.
  if (session.store.getState().view.embed !== null) return
  let open: string | null = null
  session.story.subscribe((now) => {
    const { source, story, step, drawn } = now.context
    if (source === null) {
      // Its run is the reader's now, and so is the address.
      if (open !== null && /[#&](playlist|scene|lesson|exercise|drill|story)=/.test(location.hash))
        write('replaceState', session.link())
      open = null
      return
    }
    const name = storyName(source)
    // The shelf writes its own address, which has the reader's release.
    if (now.matches('shelf')) {
      if (open === null) keepOwnRun(session)
      if (!new RegExp(`[#&]scene=${source.id}(&|$)`).test(location.hash))
        write('pushState', `#${storyHash(source, 0)}`)
      open = name
      return
    }
    // Its own run is not loaded yet: what is shown is the reader's.
    const parts = location.hash.slice(1).split('&')
    const isAddressed =
      parts.includes(`${source.kind}=${source.id}`) || location.hash === `#playlist=${source.list ?? ''}`
    if (open === null && story === null && !isAddressed) keepOwnRun(session)
    // Whoever is told a story is led by it.
    if (name !== open) session.show({ opening: null })
    if (name !== open && remembered('tape') !== 'open') session.show({ tape: false })
    // A question that a lesson asks again has no address of its own.
    if (story === null || drawn !== null) return
    const isLast = step === story.stops.length - 1
    // What somebody brought is no part of the guide.
    if (source.kind !== 'story')
      keepProgress(source, step, story.task === null ? isLast : now.context.solved !== null)
    const hash = `#${storyHash(source, step)}${lookIn(session)}${session.store.getState().view.present ? '&present=1' : ''}`
    const isNew = open !== name && !isAddressed
    open = name
    // An address with somebody's attempt in it says more than the exercise's name.
    const isNamed = story.task !== null && location.hash.includes(`&${source.kind}=${source.id}&`)
    if (location.hash !== hash && !isNamed) write(isNew ? 'pushState' : 'replaceState', hash)
  })
}

/** A language or a theme that the address has asked for stays in it, as long as it is shown: so a reload keeps it. */
function lookIn(session: Session): string {
  const { lang, theme } = session.store.getState().view
  const parts = location.hash.slice(1).split('&')
  return [`lang=${lang}`, `theme=${theme}`]
    .filter((part) => parts.includes(part))
    .map((part) => `&${part}`)
    .join('')
}

/** Refused where the page has no address of its own, as in a `srcdoc` frame. */
export function write(how: 'pushState' | 'replaceState', address: string): void {
  try {
    history[how](null, '', address)
  } catch {
    return
  }
}
