import { defined } from '../../base/assert.ts'
import type { Guide, GuidePageInfo } from '../../story/guide.ts'
import { buildArticlePage } from './article-page.ts'
import { html } from './html.ts'
import { createGuidePageTranslator, type StaticGuidePage } from './page-template.ts'

/** Builds the FAQ as an article. Each answer is followed by a link that plays it, and by its collapsed script. */
export function buildFaqPage(card: GuidePageInfo, { faq, cards, lang }: Guide): StaticGuidePage {
  const t = createGuidePageTranslator(lang)
  const sections = faq.flatMap(({ title, links }) => [
    `## ${title}`,
    ...links.flatMap(({ name }) => {
      const entry = defined(cards.get(name), 'every FAQ entry is a page')
      const [, script = '', answer = ''] = entry.text.split(/^```.*\n/m)
      return [
        `### ${entry.title}`,
        answer.trim().replaceAll('\n\n', ' '),
        `[${t('playAnswer')}](${name}.md)`,
        html`<details>
          <summary>${t('answerScript')}</summary>
          <pre>${script}</pre>
        </details>`.html,
      ]
    }),
  ])
  return buildArticlePage({ ...card, text: [card.text.trim(), ...sections].join('\n\n') }, lang)
}
