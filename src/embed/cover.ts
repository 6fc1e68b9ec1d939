import {
  isValidStoryStep,
  storyPosterPath,
  captionsScriptPath,
  demoPosterName,
  playgroundPosterName,
  EMBED_HEIGHT,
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

/**
 * CSS for the shadow root of `<etcd-scope>`. The cover places its image, caption and button where the frame will show
 * its own. An SVG gets the whole box, in which it keeps its proportions itself, so that a poster can choose its layout.
 */
export const EMBED_COVER_CSS = `
:host{display:block;position:relative;box-sizing:border-box;height:${EMBED_HEIGHT}px;max-width:var(--most,100%);margin:1.5em 0;overflow:hidden;border:1px solid #8884;border-radius:6px;container-type:inline-size}
:host([hidden]){display:none}
iframe{position:absolute;inset:0;width:100%;height:100%;border:0;color-scheme:normal;opacity:0}
iframe[data-ready]{opacity:1}
iframe[data-new]{pointer-events:none}
figure{position:relative;display:flex;flex-direction:column;max-width:100%;height:100%;margin:0;background:light-dark(#fcfbf9,#0d0d0b);color:light-dark(#171613,#f4f3f0)}
figure[data-over]{visibility:hidden}
[name]{position:relative;display:block;flex:1;min-height:120px;cursor:pointer}
img,::slotted([slot]){position:absolute;display:block;box-sizing:border-box;width:100%!important;height:100%!important;margin:0!important;object-fit:contain}
img[src$=svg],::slotted(:is([src$=svg],[src^='data:image/svg'])){object-fit:fill}
::slotted(p){margin:0!important}
figcaption{box-sizing:border-box;min-height:112px;display:flex;align-items:center;gap:12px;padding:10px 14px;border-top:1px solid #8884;font-size:18px;line-height:24px}
figcaption div{flex:1}
button{min-width:132px;min-height:44px;padding:0 12px;border:0;border-radius:4px;background:light-dark(#171613,#f4f3f0);color:light-dark(#fcfbf9,#0d0d0b);font:600 15px/18px system-ui;cursor:pointer}
[aria-busy]{opacity:.5}
@container(width<560px){figcaption{flex-direction:column;align-items:stretch;gap:8px;font-size:16px;line-height:21px}}
@media print{:host{break-inside:avoid;height:auto!important}button,figure:not([data-bare])~iframe{display:none}figure:not([data-bare]){visibility:visible;color-scheme:light!important}[name]{flex:none;aspect-ratio:3/2}}`
