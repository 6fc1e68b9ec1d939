import { BUG_COVER_FILE_SUFFIX, storyPosterPath, captionsScriptPath } from './frame-url.ts'

/**
 * Step captions by `lang/story`. Each story's are set by a small script, which needs no CORS or CSP permission beyond
 * what the element already has.
 */
declare global {
  var etcdscopeCaptions: Partial<Record<string, readonly string[]>> | undefined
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
    const bug = element.getAttribute('bug')
    const story =
      bug === null ? (element.getAttribute('scene') ?? element.getAttribute('lesson')) : `bug-${bug}`
    const step = Number(element.getAttribute('step') ?? 1)
    const hasNoText = element.textContent.trim() === ''
    if (bug !== null && hasNoText)
      void loadCaptions(site, lang, `bug-${bug}-${BUG_COVER_FILE_SUFFIX}`).then((captions) =>
        captionText.append(...createBugCard(captions)),
      )
    else if (story !== null && hasNoText)
      void loadCaptions(site, lang, story).then((captions) => captionText.append(captions[step - 1] ?? ''))
    const authorImage = findCustomCoverImage(element)
    const builtPoster =
      story === null
        ? null
        : site +
          (bug === null
            ? storyPosterPath(lang, story, step)
            : storyPosterPath(lang, story, BUG_COVER_FILE_SUFFIX))
    const poster = element.getAttribute('poster') ?? builtPoster
    if (authorImage !== undefined) authorImage.slot = 'poster'
    else if (poster !== null) picture.append(createPosterImage(poster, options.title, markNoPoster))
    else markNoPoster()
  }
  // While the document is being parsed, the element's children may not exist yet.
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', fill)
  else fill()
  return { figure, button }
}

/** Returns the child that contains an image supplied by the page's author, if any. */
export function findCustomCoverImage(element: Element): Element | undefined {
  return [...element.children].find((child) => child.matches(':is(img,picture,svg),:has(img,svg)'))
}

/** Builds the card for an etcd bug: title, summary, affected releases and issue link. Empty for an unknown bug. */
function createBugCard([title, summary = '', releases = '', issue = '']: readonly string[]): readonly (
  | Node
  | string
)[] {
  if (title === undefined) return []
  const [name, small, link] = [createElement('b'), createElement('small'), createElement('a')]
  name.append(title)
  link.append(`etcd#${issue}`)
  link.href = `https://github.com/etcd-io/etcd/issues/${issue}`
  small.append(`${releases} · `, link)
  return [name, summary, small]
}

function createPosterImage(poster: string, title: string, onMissing: () => void): HTMLImageElement {
  const image = createElement('img')
  image.src = poster
  image.alt = title
  image.onerror = () => {
    image.remove()
    onMissing()
  }
  return image
}

async function loadCaptions(site: string, lang: string, story: string): Promise<readonly string[]> {
  const name = `${lang}/${story}`
  // The id becomes part of a script URL, and the attribute's author may not be trusted to run scripts.
  if (!/^[a-z\d-]+$/.test(story)) return []
  if (globalThis.etcdscopeCaptions?.[name] === undefined) {
    const script = createElement('script')
    script.src = site + captionsScriptPath(lang, story)
    await new Promise((resolve) => {
      script.onload = script.onerror = resolve
      document.head.append(script)
    })
    script.remove()
  }
  return globalThis.etcdscopeCaptions?.[name] ?? []
}

function createElement<K extends keyof HTMLElementTagNameMap>(tag: K): HTMLElementTagNameMap[K] {
  return document.createElement(tag)
}
