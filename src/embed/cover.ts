import {
  isValidStoryStep,
  storyPosterPath,
  captionsScriptPath,
  demoPosterName,
  playgroundPosterName,
} from './frame-url.ts'

/** The caption of each step of a story, and the alt text of its poster. */
interface StoryTexts {
  readonly captions: readonly string[]
  readonly alts: readonly string[]
}

/**
 * Step captions by `lang/story`. Each story's are set by a small script, which needs no CORS or CSP permission beyond
 * what the element already has.
 */
declare global {
  var etcdscopeCaptions: Partial<Record<string, StoryTexts>> | undefined
}

export interface EmbedCoverElements {
  readonly figure: HTMLElement
  readonly button: HTMLButtonElement
}

export interface EmbedCoverOptions {
  readonly site: string
  readonly lang: string
  readonly title: string
  readonly start: string
  /** Called when the user clicks to start the live cluster. */
  readonly onOpen: () => void
  /** Called when the pointer enters the start button, so that the frame can preload. */
  readonly onHover: () => void
  /** Called when there is no poster image, or it fails to load. */
  readonly onNoPoster: () => void
}

/**
 * Creates the placeholder shown until the user starts an embed: a poster image, a caption and a button. Uses the
 * element's children if it has any, and otherwise the prebuilt poster and caption of the story step.
 */
export function createEmbedCover(element: HTMLElement, options: EmbedCoverOptions): EmbedCoverElements {
  const { site, lang, onOpen } = options
  const [figure, caption, captionText] = [
    createElement('figure'),
    createElement('figcaption'),
    createElement('div'),
  ]
  const [picture, button] = [createElement('slot'), createElement('button')]
  picture.name = 'poster'
  picture.onclick = onOpen
  button.textContent = options.start
  button.onclick = onOpen
  // Preload on hover to shorten the wait after the click.
  button.onpointerenter = options.onHover
  captionText.append(createElement('slot'))
  caption.append(captionText, button)
  figure.append(picture, caption)

  const markNoPoster = (): void => {
    figure.setAttribute('data-bare', '')
    options.onNoPoster()
  }
  const fill = (): void => {
    const name = findPosterName(element)
    const step = /^(playground|demo)-/.test(name ?? '') ? 1 : Number(element.getAttribute('step') ?? 1)
    // The name becomes part of a script URL, and the attribute's author may not be trusted to run scripts.
    const story = name !== null && isValidStoryStep(name, step) ? name : null
    const builtPoster = story === null ? null : site + storyPosterPath(lang, story, step)
    const poster = element.getAttribute('poster') ?? builtPoster
    const authorImage = findCustomCoverImage(element)
    const image =
      authorImage === undefined && poster !== null ? createPosterImage(poster, options.title) : null
    if (authorImage !== undefined) authorImage.slot = 'poster'
    else if (image !== null) picture.append(image)
    else markNoPoster()
    const shown = authorImage ?? image
    if (shown instanceof HTMLImageElement) removeIfMissing(shown, markNoPoster)

    const hasNoText = element.textContent.trim() === ''
    const describedImage = poster === builtPoster ? image : null
    if (story === null || (!hasNoText && describedImage === null)) return
    void loadTexts(site, lang, story).then(({ captions, alts }) => {
      if (describedImage !== null) describedImage.alt = alts[step - 1] ?? options.title
      if (hasNoText) captionText.append(captions[step - 1] ?? '')
    })
  }
  // While the document is being parsed, the element's children may not exist yet.
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', fill)
  else fill()
  return { figure, button }
}

/** Returns the name under which the element's posters and captions are built, or null if it has none. */
function findPosterName(element: Element): string | null {
  const demo = element.getAttribute('demo')
  if (demo !== null) return demoPosterName(demo)
  if (element.hasAttribute('playground'))
    return playgroundPosterName(element.getAttribute('view') ?? 'cluster')
  return element.getAttribute('scene') ?? element.getAttribute('lesson')
}

/** Returns the child that contains an image supplied by the page's author, if any. */
function findCustomCoverImage(element: Element): Element | undefined {
  return [...element.children].find((child) => child.matches(':is(img,picture,svg),:has(img,svg)'))
}

function createPosterImage(poster: string, title: string): HTMLImageElement {
  const image = createElement('img')
  image.loading = 'lazy'
  image.src = poster
  image.alt = title
  return image
}

/** Removes an image that has failed or fails to load. The npm package, for one, lacks the posters of most later steps. */
function removeIfMissing(image: HTMLImageElement, onMissing: () => void): void {
  const remove = (): void => {
    image.remove()
    onMissing()
  }
  if (image.complete && image.currentSrc !== '') image.decode().catch(remove)
  else image.addEventListener('error', remove)
}

async function loadTexts(site: string, lang: string, story: string): Promise<StoryTexts> {
  const name = `${lang}/${story}`
  if (globalThis.etcdscopeCaptions?.[name] === undefined) {
    const script = createElement('script')
    script.src = site + captionsScriptPath(lang, story)
    await new Promise((resolve) => {
      script.onload = script.onerror = resolve
      document.head.append(script)
    })
    script.remove()
  }
  return globalThis.etcdscopeCaptions?.[name] ?? { captions: [], alts: [] }
}

function createElement<K extends keyof HTMLElementTagNameMap>(tag: K): HTMLElementTagNameMap[K] {
  return document.createElement(tag)
}
