import type { Lang } from '../../base/lang.ts'
import { storyPosterPath } from '../../embed/element/frame-url.ts'
import { partsToPlainText, type RichTextPart } from '../../web/i18n/text-part.ts'
import { proseToTextParts } from '../../web/i18n/prose-parts.ts'
import type { CaptionValues } from '../../model/story/caption-value.ts'
import type { GuidePageInfo, Guide } from '../../model/story/guide.ts'
import type {
  StoryMarkdownBlock,
  StoryListBlock,
  ParsedStoryPage,
  StoryProse,
} from '../../model/story/page.ts'
import { guidePageNameFromHref, isFaqEntry, pageNameToStoryRef } from '../../model/story/source.ts'
import { allStoryCaptions, type PlayedStory } from '../../model/story/story.ts'
import { html, captionToHtml, type SafeHtml } from './html.ts'
import { appHref, createGuidePageTranslator, type StaticGuidePage } from './page-template.ts'
import { POSTER_SIZE } from '../../web/ui/poster/poster.ts'
import { formatRecordingNote } from '../../web/i18n/recording-note.ts'

/**
 * Returns whether a guide story gets a static page. Exercises do not, because their source contains the solutions. The
 * entries of the FAQ share one, and have no posters, which would add 5 MB to the package.
 */
export function hasStaticPage(name: string): boolean {
  const { kind } = pageNameToStoryRef(name)
  return (kind === 'scene' && !isFaqEntry(name)) || kind === 'lesson'
}

/** Returns the base name of a story's static files, which for a lesson omits the `lesson-` prefix. */
export function staticStoryBaseName(name: string): string {
  return pageNameToStoryRef(name).id
}

/** Returns the URL with which a static page links to a story: its static page if it has one, and otherwise the app. */
export function storyHref(name: string, lang: Lang): string {
  const { kind, id } = pageNameToStoryRef(name)
  return hasStaticPage(name) ? `${staticStoryBaseName(name)}.html` : appHref({ [kind]: id }, lang)
}

/**
 * Builds a story's static page: its text with values filled in from the run, a poster per step, and collapsed answers.
 * `alts` has the alt text of each step's poster.
 */
export function buildStaticStoryPage(
  card: GuidePageInfo,
  page: ParsedStoryPage,
  story: PlayedStory,
  guide: Guide,
  alts: readonly string[],
): StaticGuidePage {
  const { lang } = guide
  const t = createGuidePageTranslator(lang)
  const { kind, id } = pageNameToStoryRef(card.name)
  const next = card.next.flatMap((name) => guide.cards.get(name) ?? [])
  const captions = story.steps.map(({ headline, values }) =>
    partsToPlainText(proseToTextParts(headline, values, lang)),
  )
  const script = html`<details>
    <summary>${t('script')}</summary>
    <p>${t('scriptHint')}</p>
    <pre>${card.text}</pre>
  </details>`
  const note = formatRecordingNote(story, lang)
  const body = html`${note === undefined ? '' : html`<p><small>${note}</small></p>`}${new StoryRenderer(card, story, alts).blocks(page.blocks)}
    <h2>${t('next')}</h2>
    <ul>
      ${next.map(({ name, title }) => html`<li><a href="${storyHref(name, lang)}">${title}</a></li>`)}
    </ul>
    ${story.steps.length === 0 ? '' : script}`
  return {
    name: id,
    lang,
    title: card.title,
    description: (captions.length === 0 ? card.title : captions.join(' ')).slice(0, 300),
    liveParams: { [card.links === null ? kind : 'playlist']: id },
    hasPreviewImage: captions.length > 0,
    body,
  }
}

class StoryRenderer {
  /** Placeholder values of the most recently rendered caption. */
  private facts: CaptionValues = {}

  constructor(
    private readonly card: GuidePageInfo,
    private readonly story: PlayedStory,
    private readonly alts: readonly string[],
  ) {}

  blocks(blocks: readonly StoryMarkdownBlock[]): SafeHtml {
    return html`${blocks.map((block) => this.block(block))}`
  }

  private block(block: StoryMarkdownBlock): SafeHtml {
    switch (block.kind) {
      case 'lab':
        return html``
      case 'paragraph':
        return this.paragraph(block.prose, block.line)
      case 'heading':
        return html`<h2>${this.renderProse(block.prose)}</h2>`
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
                ${row.map((cell) => (i === 0 ? html`<th>${this.renderProse(cell)}</th>` : html`<td>${this.renderProse(cell)}</td>`))}
              </tr>`,
          )}
        </table>`
    }
  }

  private paragraph(prose: StoryProse, line: number): SafeHtml {
    const { story, card } = this
    const { lang } = story
    this.facts = allStoryCaptions(story).find((caption) => caption.line === line)?.values ?? this.facts
    const stepIndex = story.steps.findIndex((storyStep) => storyStep.line === line)
    if (stepIndex < 0) return html`<p>${this.renderProse(prose)}</p>`
    const { kind, id } = pageNameToStoryRef(card.name)
    const picture = html`<img
      src="../../${storyPosterPath(lang, id, stepIndex + 1)}"
      width="${POSTER_SIZE.width}"
      height="${POSTER_SIZE.height}"
      alt="${this.alts[stepIndex] ?? ''}"
      ${stepIndex === 0 ? '' : html`loading="lazy"`}
    />`
    return stepIndex === 0
      ? html`<etcd-scope ${kind}="${id}" lang="${lang}" title="${card.title}">
          ${picture}
          <p>${this.renderProse(prose)}</p>
        </etcd-scope>`
      : html`<figure>${picture}</figure>
          <p class="answer">${this.renderProse(prose)}</p>`
  }

  /** Renders a list. Quiz answers and follow-up questions become `<details>` that expand to show their outcome. */
  private list({ items, ordered }: StoryListBlock): SafeHtml {
    const { facts, story, card } = this
    const t = createGuidePageTranslator(story.lang)
    const rows = items.map(({ prose, right, blocks }) => {
      const label = this.renderProse(prose)
      const below = this.blocks(blocks)
      this.facts = facts
      if (card.links !== null || (right === null && blocks.length === 0))
        return html`<li>${label}${below}</li>`
      const verdict = right === null ? '' : html`<p><b>${t(right ? 'right' : 'wrong')}</b></p>`
      return html`<li class="choice">
        <details>
          <summary>${label}</summary>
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

  private parts(prose: StoryProse): readonly RichTextPart[] {
    return proseToTextParts(prose, this.facts, this.story.lang)
  }

  private renderProse(prose: StoryProse): SafeHtml {
    return html`${this.parts(prose).map((part) => {
      if (part.href === undefined) return captionToHtml([part])
      const name = guidePageNameFromHref(part.href)
      return html`<a href="${name === null ? part.href : storyHref(name, this.story.lang)}"
        >${captionToHtml([part])}</a
      >`
    })}`
  }
}
