import { formatHashParams } from '../../base/hash-params.ts'
import { type Lang, LANGUAGES, otherLangs } from '../../base/lang.ts'
import type { CatalogTranslator } from '../../i18n/catalog.ts'
import { createCatalogTranslator } from '../../i18n/translator.ts'

export type GuidePageTranslator = CatalogTranslator<'guidePages'>

export function createGuidePageTranslator(lang: Lang): GuidePageTranslator {
  return createCatalogTranslator('guidePages', lang)
}

/** Returns the URL with which a static page links to the app. */
export function appHref(params: Readonly<Record<string, string>>, lang: Lang): string {
  return `../../#${formatHashParams({ ...params, lang })}`
}

/** The content and metadata of a static guide page, which is written to `guide/<lang>/`. */
export interface StaticGuidePage {
  readonly name: string
  readonly lang: Lang
  readonly title: string
  /** A plain-text summary for search engines and link previews. */
  readonly description: string
  readonly body: SafeHtml
}

/** Renders a guide page as a complete HTML document. */
export function renderGuidePage({ name, lang, title, description, body }: StaticGuidePage): string {
  const t = createGuidePageTranslator(lang)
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
        <link rel="icon" href="../../favicon.svg" type="image/svg+xml" />
        <link rel="stylesheet" href="../guide.css" />
        <link rel="stylesheet" href="../../etcd-scope.css" />
        <script src="../../etcd-scope.js" defer></script>
      </head>
      <body>
        <header>
          <a href="${appHref({}, lang)}" title="${t('home')}"><b>etcdscope</b></a>
          <nav>
            <a href="${appHref({ page: 'learn' }, lang)}">${t('learn')}</a>
            ${otherLangs(lang).map((other) => html`<a href="../${other}/${name}.html" hreflang="${other}" lang="${other}">${LANGUAGES[other].name}</a>`)}
          </nav>
        </header>
        <main>
          <h1>${title}</h1>
          ${body}
          <p><a class="open" href="${appHref({}, lang)}">${t('open')}</a></p>
        </main>
      </body>
    </html> `
  // These pages are hosted in other sites, whose link checkers would mistake the app's URL hash for a heading anchor.
  return page.html.replaceAll('href="../../#', 'data-proofer-ignore $&')
}

/** A string of markup that is inserted into templates without escaping. */
export interface SafeHtml {
  readonly html: string
}

type Interpolation = string | number | SafeHtml | readonly SafeHtml[]

/**
 * Template tag that builds HTML. Escapes interpolated strings, inserts `SafeHtml` values as they are, and concatenates
 * arrays.
 */
export function html(strings: TemplateStringsArray, ...pieces: readonly Interpolation[]): SafeHtml {
  return {
    html: strings
      .map((text, i) => text + (i < pieces.length ? renderInterpolation(pieces[i] ?? '') : ''))
      .join(''),
  }
}

function renderInterpolation(piece: Interpolation): string {
  if (typeof piece === 'string' || typeof piece === 'number') return escapeHtml(String(piece))
  return 'html' in piece ? piece.html : piece.map((one) => one.html).join('')
}

function escapeHtml(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}
