import { CARD, posterPath, wordsPath } from './frame-address.ts'

/** What the steps of stories say, by language and name: each comes in a small script, which needs no leave that the element has not. */
declare global {
  var etcdscopeSaid: Partial<Record<string, readonly string[]>> | undefined
}

export interface CoverParts {
  readonly figure: HTMLElement
  readonly button: HTMLButtonElement
}

export interface CoverWishes {
  readonly site: string
  readonly lang: string
  readonly title: string
  readonly start: string
  /** Somebody wants to see the cluster itself. */
  readonly onOpen: () => void
  /** He may be about to. */
  readonly onNear: () => void
  /** There is no picture, or it does not come: the cover has nothing to show. */
  readonly onBare: () => void
}

/**
 * What stands in the frame's place until a reader wants to play: the picture and the words of the moment, and a button. Its author's own
 * stand between the tags; the build has some for each step that has a name.
 */
export function coverOf(element: HTMLElement, wishes: CoverWishes): CoverParts {
  const { site, lang, onOpen } = wishes
  const [figure, caption, said] = [make('figure'), make('figcaption'), make('div')]
  const [picture, button] = [make('slot'), make('button')]
  picture.name = 'poster'
  picture.onclick = onOpen
  button.textContent = wishes.start
  button.onclick = onOpen
  // Whoever is about to press it waits less.
  button.onpointerenter = wishes.onNear
  said.append(make('slot'))
  caption.append(said, button)
  figure.append(picture, caption)

  const bare = (): void => {
    figure.setAttribute('data-bare', '')
    wishes.onBare()
  }
  const fill = (): void => {
    const bug = element.getAttribute('bug')
    const story =
      bug === null ? (element.getAttribute('scene') ?? element.getAttribute('lesson')) : `bug-${bug}`
    const step = Number(element.getAttribute('step') ?? 1)
    const isSilent = element.textContent.trim() === ''
    if (bug !== null && isSilent)
      void wordsOf(site, lang, `bug-${bug}-${CARD}`).then((words) => said.append(...cardOf(words)))
    else if (story !== null && isSilent)
      void wordsOf(site, lang, story).then((words) => said.append(words[step - 1] ?? ''))
    const own = ownPicture(element)
    const drawn =
      story === null
        ? null
        : site +
          (bug === null
            ? posterPath(lang, story, step, element.getAttribute('signs'))
            : posterPath(lang, story, CARD))
    const poster = element.getAttribute('poster') ?? drawn
    if (own !== undefined) own.slot = 'poster'
    else if (poster !== null) picture.append(imageOf(poster, wishes.title, bare))
    else bare()
  }
  // What stands between the tags is read after the first of them.
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', fill)
  else fill()
  return { figure, button }
}

/** The one that its author has put between the tags. */
export function ownPicture(element: Element): Element | undefined {
  return [...element.children].find((child) => child.matches(':is(img,picture,svg),:has(img,svg)'))
}

/** What is said of a bug; nothing where there is none of that name. */
function cardOf([title, sentence = '', releases = '', issue = '']: readonly string[]): readonly (
  | Node
  | string
)[] {
  if (title === undefined) return []
  const [name, small, link] = [make('b'), make('small'), make('a')]
  name.append(title)
  link.append(`etcd#${issue}`)
  link.href = `https://github.com/etcd-io/etcd/issues/${issue}`
  small.append(`${releases} · `, link)
  return [name, sentence, small]
}

function imageOf(poster: string, title: string, onMissing: () => void): HTMLImageElement {
  const image = make('img')
  image.src = poster
  image.alt = title
  image.onerror = () => {
    image.remove()
    onMissing()
  }
  return image
}

async function wordsOf(site: string, lang: string, story: string): Promise<readonly string[]> {
  const name = `${lang}/${story}`
  // It goes into the address of a script, and whoever wrote the attribute may not be allowed to run one.
  if (!/^[a-z\d-]+$/.test(story)) return []
  if (globalThis.etcdscopeSaid?.[name] === undefined) {
    const script = make('script')
    script.src = site + wordsPath(lang, story)
    await new Promise((come) => {
      script.onload = script.onerror = come
      document.head.append(script)
    })
    script.remove()
  }
  return globalThis.etcdscopeSaid?.[name] ?? []
}

function make<K extends keyof HTMLElementTagNameMap>(tag: K): HTMLElementTagNameMap[K] {
  return document.createElement(tag)
}
