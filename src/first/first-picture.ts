import type { Lang } from '../base/lang.ts'
import { browserView } from '../session/browser-view.ts'
import { PHONE } from '../ui/kit/use-media.ts'
import { beginsWithOpening } from '../ui/opening/first-visit.ts'
import { drawLists, type ListedServer } from './draw-lists.ts'
import { readyWorker } from './ready-worker.ts'
import { showPoster, storyOfAddress } from './story-poster.ts'

declare global {
  /** The page's script begins after it. */
  var etcdscopePainted: Promise<void> | undefined
}

/** What the build made of the moment that the page begins with. */
export interface FirstPicture {
  /** The page as it is drawn then, with an empty stage: wide, and on a phone. */
  readonly pages: Readonly<Record<Lang, readonly [desk: string, phone: string]>>
  readonly members: readonly ListedServer[]
  /** Addresses of scripts that the page asks for late, and needs to take over. */
  readonly parts: Readonly<Record<Lang, readonly string[]>>
}

/**
 * The page's first script, before anything is painted. The worker starts at once; whoever comes for the first time sees the picture, which
 * stands until the page under it shows the same (`app/take-over.ts`). So does whoever comes for a story (`story-poster.ts`).
 */
export function begin(worker: string, picture: FirstPicture): void {
  globalThis.etcdscopeWorker = readyWorker(() => new Worker(worker))
  const address = new URLSearchParams(location.hash.slice(1))
  const story = storyOfAddress(address)
  if (story === null && !beginsWithOpening()) return
  const view = browserView()
  const lang = (['en', 'zh'] as const).find((one) => one === address.get('lang')) ?? view.lang
  const theme = (['paper', 'night'] as const).find((one) => one === address.get('theme')) ?? view.theme
  const dark = matchMedia('(prefers-color-scheme: dark)').matches
  const { dataset } = document.documentElement
  dataset.theme = theme === 'auto' ? (dark ? 'night' : 'paper') : theme
  document.documentElement.lang = lang === 'zh' ? 'zh-CN' : 'en'
  if (story !== null)
    return showPoster(lang, story, Number(address.get('step') ?? 1), matchMedia(PHONE).matches)
  for (const href of picture.parts[lang])
    document.head.append(
      Object.assign(document.createElement('link'), { rel: 'preload', as: 'script', href }),
    )
  const first = document.createElement('div')
  first.id = 'first'
  first.innerHTML = picture.pages[lang][matchMedia(PHONE).matches ? 1 : 0]
  document.body.prepend(first)
  const draw = (): void => {
    const stage = first.querySelector('[data-testid=stage]')
    if (stage !== null) stage.innerHTML = drawLists(picture.members, stage.getBoundingClientRect())
  }
  draw()
  globalThis.etcdscopePainted = painted()
  addEventListener('resize', draw)
  first.addEventListener('click', (event) => wish(first, event))
}

/** A page that is out of sight paints nothing, and need not wait for it. */
function painted(): Promise<void> {
  return new Promise((resolve) => {
    if (document.visibilityState === 'hidden') resolve()
    else requestAnimationFrame(() => setTimeout(resolve))
  })
}

/** Whatever is pressed now is pressed again, at the same place, once the page can do it. */
function wish(first: HTMLElement, event: MouseEvent): void {
  const pressed = event.target instanceof Element ? event.target : first
  if (pressed.closest('input') !== null) return
  event.preventDefault()
  const button = pressed.closest('button')
  const { x, y, width, height } = (button ?? pressed).getBoundingClientRect()
  first.dataset.pressed = `${x + width / 2} ${y + height / 2}`
  for (const busy of first.querySelectorAll('[aria-busy]')) busy.removeAttribute('aria-busy')
  button?.setAttribute('aria-busy', 'true')
}
