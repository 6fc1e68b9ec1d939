import type { Lang } from '../../base/lang.ts'
import { posterPath } from '../../embed/element/frame-address.ts'
import { plain, type Part } from '../../web/i18n/part.ts'
import { proseParts } from '../../web/i18n/prose-parts.ts'
import type { Facts } from '../../model/story/fact.ts'
import type { PageCard, Guide } from '../../model/story/guide.ts'
import type { Block, ListBlock, Page, Prose } from '../../model/story/page.ts'
import { linkedPage, SHELF, sourceOf } from '../../model/story/source.ts'
import { allSaid, type PlayedStory } from '../../model/story/story.ts'
import { html, sentence, type Html } from './html.ts'
import { pageTexts, type GuidePage } from './page-frame.ts'
import { POSTER } from '../../web/ui/embed-dialog/poster.ts'

/** Whether one of our pages is there to be read, too. Tasks are only played: their pages hold the solutions. */
export function isRead(name: string): boolean {
  const { kind } = sourceOf(name)
  return kind === 'scene' || kind === 'lesson'
}

/** The name of its files in the site: a lesson goes without the word. */
export function fileName(name: string): string {
  return sourceOf(name).id
}

/** Where a link to one of our pages leads from a page that is read. */
export function addressOf(name: string, lang: Lang): string {
  const { kind, id } = sourceOf(name)
  return isRead(name) ? `${fileName(name)}.html` : `../../#${kind}=${id}&lang=${lang}`
}

/** Gives the text of another story, for a page that is made of several. */
export type TextOf = (name: string) => Html

/** A story as it is read: its paragraphs with what the run puts into them, a picture at each stop, the answers folded. */
export function storyPage(
  card: PageCard,
  page: Page,
  story: PlayedStory,
  guide: Guide,
  textOf: TextOf,
): GuidePage {
  const { lang } = guide
  const t = pageTexts(lang)
  const { kind, id } = sourceOf(card.name)
  const asked = card.search.filter((word) => /\p{Script=Han}/u.test(word) === (lang === 'zh'))
  const next = card.next.flatMap((name) => guide.cards.get(name) ?? [])
  const said = story.stops.map(({ say, facts }) => plain(proseParts(say, facts, lang)))
  const searched = html`<h2>${t('searched')}</h2>
    <ul class="words">
      ${asked.map((word) => html`<li>${word}</li> `)}
    </ul>`
  const script = html`<details>
    <summary>${t('script')}</summary>
    <p>${t('scriptHint')}</p>
    <pre>${card.text}</pre>
  </details>`
  const body = html`${new StoryText(
      card,
      story,
      true,
      (name) =>
        html`<h2>${guide.cards.get(name)?.title ?? name}</h2>
          ${textOf(name)}`,
    ).blocks(page.blocks)}
    ${asked.length === 0 ? '' : searched}
    <h2>${t('next')}</h2>
    <ul>
      ${next.map(({ name, title }) => html`<li><a href="${addressOf(name, lang)}">${title}</a></li>`)}
    </ul>
    ${story.stops.length === 0 ? '' : script}`
  return {
    name: id,
    lang,
    title: card.title,
    description: (said.length === 0 ? card.title : said.join(' ')).slice(0, 300),
    opens: `${card.links === null || card.name === SHELF ? kind : 'playlist'}=${id}&lang=${lang}`,
    hasPicture: said.length > 0,
    body,
  }
}

/** All that stands below a story's title, as a chapter of a longer text: its questions stay, and nothing has to be unfolded or played. */
export function storyText(card: PageCard, page: Page, story: PlayedStory): Html {
  return new StoryText(card, story, false, () => html``).blocks(page.blocks)
}

class StoryText {
  /** Of the moment that was spoken of last. */
  private facts: Facts = {}

  constructor(
    private readonly card: PageCard,
    private readonly story: PlayedStory,
    /** It is the page's own story, and its first picture can be played. */
    private readonly isOwn: boolean,
    private readonly chapter: TextOf,
  ) {}

  blocks(blocks: readonly Block[]): Html {
    return html`${blocks.map((block) => this.block(block))}`
  }

  private block(block: Block): Html {
    switch (block.kind) {
      case 'lab':
        return html``
      case 'say':
        return this.paragraph(block.prose, block.line)
      case 'heading':
        return html`<h2>${this.words(block.prose)}</h2>`
      case 'list':
        return this.list(block)
      case 'code':
        return html`<pre>${block.text}</pre>`
      case 'quote':
        return html`<blockquote>${this.blocks(block.blocks)}</blockquote>`
      case 'table':
        return html`<table>
          ${block.rows.map(
            (row, i) =>
              html`<tr>
                ${row.map((cell) => (i === 0 ? html`<th>${this.words(cell)}</th>` : html`<td>${this.words(cell)}</td>`))}
              </tr>`,
          )}
        </table>`
    }
  }

  private paragraph(prose: Prose, line: number): Html {
    const { story, card } = this
    const { lang } = story
    this.facts = allSaid(story).find((said) => said.line === line)?.facts ?? this.facts
    const place = story.stops.findIndex((stop) => stop.line === line)
    if (place < 0) return html`<p>${this.words(prose)}</p>`
    const { kind, id } = sourceOf(card.name)
    const picture = html`<img
      src="../../${posterPath(lang, id, place + 1)}"
      width="${POSTER.width}"
      height="${POSTER.height}"
      alt="${pageTexts(lang)('picture', { said: plain(this.parts(prose)) })}"
      ${place === 0 && this.isOwn ? '' : html`loading="lazy"`}
    />`
    return place === 0 && this.isOwn
      ? html`<etcd-scope ${kind}="${id}" lang="${lang}" title="${card.title}">
          ${picture}
          <p>${this.words(prose)}</p>
        </etcd-scope>`
      : html`<figure>${picture}</figure>
          <p class="answer">${this.words(prose)}</p>`
  }

  /** An answer, and what people ask next, unfolds to what its run shows. */
  private list({ items, ordered }: ListBlock): Html {
    const { facts, story, card } = this
    const t = pageTexts(story.lang)
    // A lecture is its stories, one after the other, with what leads from each to the next.
    if (card.links !== null && ordered)
      return html`${items.map(({ prose, blocks }) => html`<section>${this.chapter(linkedPage(prose[0]?.href ?? '') ?? '')}${this.blocks(blocks)}</section>`)}`
    if (!this.isOwn && items.every(({ right, blocks }) => right === null && blocks.length > 0)) return html``
    const rows = items.map(({ prose, right, blocks }) => {
      const asked = this.words(prose)
      const below = this.blocks(blocks)
      this.facts = facts
      if (card.links !== null || (right === null && blocks.length === 0))
        return html`<li>${asked}${below}</li>`
      const verdict = right === null ? '' : html`<p><b>${t(right ? 'right' : 'wrong')}</b></p>`
      return html`<li class="choice">
        <details>
          <summary>${asked}</summary>
          ${verdict}${below}
        </details>
      </li>`
    })
    return ordered
      ? html`<ol>
          ${rows}
        </ol>`
      : html`<ul>
          ${rows}
        </ul>`
  }

  private parts(prose: Prose): readonly Part[] {
    return proseParts(prose, this.facts, this.story.lang)
  }

  private words(prose: Prose): Html {
    return html`${this.parts(prose).map((part) => {
      if (part.href === undefined) return sentence([part])
      const name = linkedPage(part.href)
      return html`<a href="${name === null ? part.href : addressOf(name, this.story.lang)}"
        >${sentence([part])}</a
      >`
    })}`
  }
}
