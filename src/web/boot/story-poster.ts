import type { Lang } from '../../base/lang.ts'

/** A stop of a story as the build draws it: all of it is the build's own HTML. */
export interface StoryPoster {
  readonly title: string
  readonly sentence: string
  /** A calm lesson has nothing beside its picture. */
  readonly isAlone: boolean
  /** SVG; '' where the page will show something else than the picture. */
  readonly desk: string
  readonly phone: string
}

declare global {
  /** The build's script of a stop sets it. */
  var etcdscopePoster: StoryPoster | undefined
}

/** Under the site: the script that brings the poster of a stop, counted from 1, of a scene or a lesson. */
export function posterScript(lang: Lang, story: string, stop: number): string {
  return `guide/${lang}/${story}-at-${stop}.js`
}

/** null where the site has no such script. */
export function loadPoster(lang: Lang, story: string, stop: number): Promise<StoryPoster | null> {
  return new Promise((resolve) => {
    const script = Object.assign(document.createElement('script'), {
      src: posterScript(lang, story, stop),
      fetchPriority: 'high',
    })
    script.addEventListener('load', () => resolve(globalThis.etcdscopePoster ?? null))
    script.addEventListener('error', () => resolve(null))
    document.head.append(script)
  })
}

/** The scene or the lesson that an address opens on the whole page; null for any other address. */
export function storyOfAddress(address: URLSearchParams): string | null {
  const id = address.get('scene') ?? address.get('lesson') ?? ''
  const isPlain = [...address.keys()].every((key) => PLAIN.includes(key))
  return isPlain && /^[a-z\d-]+$/.test(id) ? id : null
}

const PLAIN = ['v', 'scene', 'lesson', 'playlist', 'step', 'lang', 'theme', 'motion']

/** Covers the page with the picture and the sentence of a stop, until `dropPoster`. Without the build's script nothing is covered. */
export function showPoster(lang: Lang, story: string, stop: number, isPhone: boolean): void {
  const cover = Object.assign(document.createElement('div'), { id: 'poster', ariaHidden: 'true' })
  document.body.prepend(cover)
  void loadPoster(lang, story, stop).then((poster) => {
    if (poster === null) return dropPoster()
    const { isAlone, title, sentence, desk, phone } = poster
    cover.toggleAttribute('data-alone', isAlone)
    cover.innerHTML = `<b>${title}</b>${(isPhone ? phone : desk) || '<i></i>'}<p>${sentence}</p>`
  })
}

export function dropPoster(): void {
  document.getElementById('poster')?.remove()
}
