import type { Lang } from '../../base/lang.ts'
import type { AreaT } from '../../web/i18n/catalogue.ts'
import { guidePages as en } from '../../web/i18n/en/guide-pages.ts'
import { areaTexts } from '../../web/i18n/texts.ts'
import { guidePages as zh } from '../../web/i18n/zh/guide-pages.ts'
import { html, type Html } from './html.ts'

export type PageT = AreaT<typeof en>

export function pageTexts(lang: Lang): PageT {
  return areaTexts({ en, zh }, lang)
}

/** One page of the guide, before it is a file. It lies in `guide/<lang>/`. */
export interface GuidePage {
  readonly name: string
  readonly lang: Lang
  readonly title: string
  /** The answer in words, for searches and previews. */
  readonly description: string
  /** Hash of the live page. */
  readonly opens: string
  /** Its first picture stands in previews. */
  readonly hasPicture: boolean
  readonly body: Html
}

/** Chat previews and site maps take whole addresses only: without `site`, the address that the pages will have, they are left out. */
export function fileOf(
  { name, lang, title, description, opens, hasPicture, body }: GuidePage,
  site: string | null,
): string {
  const t = pageTexts(lang)
  const other = lang === 'en' ? 'zh' : 'en'
  const at = (of: Lang): string => `${site ?? ''}guide/${of}/${name}.html`
  const card = !hasPicture ? null : `${site ?? ''}guide/cards/${name}.png`
  const known = html`<link rel="canonical" href="${at(lang)}" />
    <link rel="alternate" hreflang="en" href="${at('en')}" />
    <link rel="alternate" hreflang="zh-Hans" href="${at('zh')}" />
    <meta property="og:url" content="${at(lang)}" />
    ${card === null ? '' : html`<meta property="og:image" content="${card}" /><meta name="twitter:card" content="summary_large_image" />`}`
  const page = html`<!doctype html>
    <html lang="${lang === 'zh' ? 'zh-CN' : 'en'}">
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
        ${site === null ? '' : known}
        <link rel="icon" href="../../favicon.svg" type="image/svg+xml" />
        <link rel="stylesheet" href="../guide.css" />
        <script src="../../etcd-scope.js" defer></script>
      </head>
      <body>
        <header>
          <a href="../../#lang=${lang}" title="${t('home')}"><b>etcdscope</b></a>
          <nav>
            <a href="index.html">${t('all')}</a>
            <a href="../${other}/${name}.html" hreflang="${other}" lang="${other}">${t('other')}</a>
          </nav>
        </header>
        <main>
          <h1>${title}</h1>
          ${body}
          <p><a class="open" href="../../#${opens}">${t('open')}</a></p>
        </main>
      </body>
    </html> `
  // These pages lie in other people's sites, whose link checkers would take the page's address for the name of a heading.
  return page.html.replaceAll('href="../../#', 'data-proofer-ignore $&')
}
