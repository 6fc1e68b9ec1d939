import { formatHashParams } from '../../base/hash-params.ts'
import { type Lang, LANGUAGES, LANGS, otherLangs } from '../../base/lang.ts'
import type { CatalogTranslator } from '../../web/i18n/catalog.ts'
import { createCatalogTranslator, getLanguagePack } from '../../web/i18n/translator.ts'
import { html, type SafeHtml } from './html.ts'
import { guidePageTexts } from '../../web/i18n/guide-pages-texts.ts'

export type GuidePageTranslator = CatalogTranslator<typeof guidePageTexts>

export function createGuidePageTranslator(lang: Lang): GuidePageTranslator {
  return createCatalogTranslator(guidePageTexts, lang)
}

/** Returns the URL with which a static page links to the app. */
export function appHref(params: StaticGuidePage['liveParams'], lang: Lang): string {
  return `../../#${formatHashParams({ ...params, lang })}`
}

/** The content and metadata of a static guide page, which is written to `guide/<lang>/`. */
export interface StaticGuidePage {
  readonly name: string
  readonly lang: Lang
  readonly title: string
  /** A plain-text summary for search engines and link previews. */
  readonly description: string
  /** URL parameters that open the interactive version of the page. */
  readonly liveParams: Readonly<Record<string, string>>
  /** Whether the page has an image for link previews. */
  readonly hasPreviewImage: boolean
  readonly body: SafeHtml
}

/**
 * Renders a guide page as a complete HTML document. Canonical and preview tags need absolute URLs, so they are omitted
 * if `site` is null.
 */
export function renderGuidePage(
  { name, lang, title, description, liveParams, hasPreviewImage, body }: StaticGuidePage,
  site: string | null,
): string {
  const t = createGuidePageTranslator(lang)
  const at = (of: Lang): string => `${site ?? ''}guide/${of}/${name}.html`
  const card = !hasPreviewImage ? null : `${site ?? ''}guide/cards/${name}.png`
  const absoluteUrlTags = html`<link rel="canonical" href="${at(lang)}" />
    ${LANGS.map((one) => html`<link rel="alternate" hreflang="${getLanguagePack(one).locale.hreflang}" href="${at(one)}" />`)}
    <meta property="og:url" content="${at(lang)}" />
    ${card === null ? '' : html`<meta property="og:image" content="${card}" /><meta name="twitter:card" content="summary_large_image" />`}`
  const page = html`<!doctype html>
    <html lang="${LANGUAGES[lang].tag}">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>${title} · etcdscope</title>
        <meta name="description" content="${description}" />
        <meta property="og:type" content="article" />
        <meta property="og:site_name" content="etcdscope" />
        <meta property="og:title" content="${title}" />
        <meta property="og:description" content="${description}" />
        ${site === null ? '' : absoluteUrlTags}
        <link rel="icon" href="../../favicon.svg" type="image/svg+xml" />
        <link rel="stylesheet" href="../guide.css" />
        <script src="../../etcd-scope.js" defer></script>
      </head>
      <body>
        <header>
          <a href="${appHref({}, lang)}" title="${t('home')}"><b>etcdscope</b></a>
          <nav>
            <a href="index.html">${t('all')}</a>
            ${otherLangs(lang).map((other) => html`<a href="../${other}/${name}.html" hreflang="${other}" lang="${other}">${LANGUAGES[other].name}</a>`)}
          </nav>
        </header>
        <main>
          <h1>${title}</h1>
          ${body}
          <p><a class="open" href="${appHref(liveParams, lang)}">${t('open')}</a></p>
        </main>
      </body>
    </html> `
  // These pages are hosted in other sites, whose link checkers would mistake the app's URL hash for a heading anchor.
  return page.html.replaceAll('href="../../#', 'data-proofer-ignore $&')
}
