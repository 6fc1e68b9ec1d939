import type { Guide } from '../../model/story/guide.ts'
import { createCatalogTranslator } from '../../web/i18n/translator.ts'
import { html } from './html.ts'
import { createGuidePageTranslator, type StaticGuidePage } from './page-template.ts'
import { storyHref } from './story-pages.ts'
import { galleryTexts } from '../../web/i18n/gallery-texts.ts'

/** Builds the guide's index page, which links to every story by section. */
export function buildGuideIndexPage({ lang, groups, cards }: Guide): StaticGuidePage {
  const t = createGuidePageTranslator(lang)
  return {
    name: 'index',
    lang,
    title: t('index'),
    description: t('indexDescription'),
    liveParams: {},
    hasPreviewImage: false,
    body: html` <p class="answer">${t('indexDescription')}</p>
      <p><a href="gallery.html">${createCatalogTranslator(galleryTexts, lang)('link')}</a></p>
      ${groups.map(
        ({ title, links }) =>
          html`<h2>${title}</h2>
            <ul>
              ${links.map(({ name, annotation }) => html`<li><a href="${storyHref(name, lang)}">${cards.get(name)?.title ?? name}</a> <small>${annotation}</small></li>`)}
            </ul>`,
      )}`,
  }
}
