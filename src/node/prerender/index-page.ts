import type { Guide } from '../../model/story/guide.ts'
import { html } from './html.ts'
import { pageTexts, type GuidePage } from './page-frame.ts'
import { addressOf } from './story-pages.ts'

/** Every story by name. */
export function indexPage({ lang, groups, cards }: Guide): GuidePage {
  const t = pageTexts(lang)
  return {
    name: 'index',
    lang,
    title: t('index'),
    description: t('indexSays'),
    opens: `lang=${lang}`,
    hasPicture: false,
    body: html` <p class="answer">${t('indexSays')}</p>
      ${groups.map(
        ({ title, links }) =>
          html`<h2>${title}</h2>
            <ul>
              ${links.map(({ name, beside }) => html`<li><a href="${addressOf(name, lang)}">${cards.get(name)?.title ?? name}</a> <small>${beside}</small></li>`)}
            </ul>`,
      )}`,
  }
}
