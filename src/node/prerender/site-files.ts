import { readFileSync } from 'node:fs'

import * as pictures from '../../features/pictures.ts'
import * as codecs from '../../features/codecs.ts'
import * as featureTexts from '../../features/texts.ts'
import { LANGS, LANGUAGES } from '../../base/lang.ts'
import { galleryPath, demoPosterName } from '../../embed/frame-url.ts'
import { ARTICLE_PAGE, pageNameToStoryRef } from '../../story/story-ref.ts'
import { getLanguagePack, loadAllLanguages, installFeatureTexts } from '../../i18n/translator.ts'
import { readGuide } from '../read-guide.ts'
import {
  listPrerenderedStories,
  prerenderArticleFiles,
  prerenderStoryFiles,
  type PrerenderedFile,
  type PrerenderOptions,
} from './guide-files.ts'
import { buildGalleryPage } from './gallery-page.ts'
import { renderGuidePage } from './page-template.ts'
import { buildHexPalettes } from './palette.ts'
import { DEMO_IDS } from '../../model/steps/demos.ts'
import { prerenderDemoFiles, prerenderPlaygroundFiles } from './figure-files.ts'
import { installCodecs } from '../../model/application.ts'
import { installPictures } from '../../renderer/close-up/revisions/application-pictures.ts'

/** Generates a group of files that share their work, such as everything that needs one story to be played. */
interface Renderer {
  /** Matches every site-relative path that `render` returns. It may match others too. */
  readonly paths: RegExp
  readonly render: () => readonly PrerenderedFile[]
}

/** Everything that the site has besides the output of `vite build`. Add a line here for a new static page. */
function listRenderers(options: PrerenderOptions, fontUrl: string): readonly Renderer[] {
  return [
    { paths: /^guide\/guide\.css$/, render: () => [stylesheetFile(options, fontUrl)] },
    { paths: /^guide\/\w+\/playground-/, render: () => prerenderPlaygroundFiles(options) },
    ...DEMO_IDS.map((id) => ({
      paths: new RegExp(`^guide/\\w+/${demoPosterName(id)}(-1\\.svg|\\.js)$`),
      render: () => prerenderDemoFiles(id, options),
    })),
    { paths: /^guide\/(\w+\/)?gallery\.(html|js)$/, render: () => galleryFiles(options) },
    { paths: /^guide\/\w+\/[\w-]+\.html$/, render: () => options.guides.flatMap(prerenderArticleFiles) },
    ...options.guides.flatMap((guide) =>
      listPrerenderedStories(guide).map((name) => ({
        paths: new RegExp(`^guide/${guide.lang}/${pageNameToStoryRef(name).id}(-(at-|played|\\d).*|\\.js)$`),
        render: () => prerenderStoryFiles(name, { ...options, guides: [guide] }),
      })),
    ),
  ]
}

export interface PrerenderedSite {
  /** Renders every file, for the build. Throws if a renderer returns a file that `renderFile` would not find. */
  readonly renderAll: () => Iterable<PrerenderedFile>
  /** Renders one file for a server, and caches it. Returns null if the site has no such file. */
  readonly renderFile: (path: string) => string | null
  /** HTML for the `<noscript>` section of the app, which leads to the article. */
  readonly noscriptLinks: string
}

/**
 * Loads the guide in every language, without rendering anything yet.
 * @param fontUrl The URL of the Inter font, relative to `guide/`.
 */
export async function loadPrerenderedSite(fontUrl: string): Promise<PrerenderedSite> {
  installCodecs(codecs)
  installPictures(pictures)
  installFeatureTexts(featureTexts)
  await loadAllLanguages()
  const options = {
    guides: LANGS.map((lang) => readGuide(lang)),
    palettes: buildHexPalettes(readSource('../../web/app/tokens.css')),
  }
  const renderers = listRenderers(options, fontUrl)
  const rendered = new Map<Renderer, readonly PrerenderedFile[]>()
  const anchors = LANGS.map(
    (lang) =>
      `<a href="guide/${lang}/${ARTICLE_PAGE}.html" lang="${LANGUAGES[lang].tag}">${getLanguagePack(lang).guidePages.noscriptLink}</a>`,
  )
  return {
    noscriptLinks: `<p>${anchors.join(' ')}</p>`,
    *renderAll() {
      for (const { paths, render } of renderers)
        for (const file of render()) {
          if (!paths.test(file.path)) throw new Error(`${file.path} does not match ${String(paths)}`)
          yield file
        }
    },
    renderFile(path) {
      for (const renderer of renderers.filter(({ paths }) => paths.test(path))) {
        const files = rendered.get(renderer) ?? renderer.render()
        rendered.set(renderer, files)
        const file = files.find((one) => one.path === path)
        if (file !== undefined) return file.text
      }
      return null
    },
  }
}

/** Builds the stylesheet of the static pages: the app's colors and font, followed by their rules. */
function stylesheetFile({ palettes }: PrerenderOptions, fontUrl: string): PrerenderedFile {
  const tokens = ['bg0', 'bg1', 'l1', 'i1', 'i2', 'i3', 't1'] as const
  const colors = (theme: 'light' | 'dark'): string =>
    tokens.map((token) => `--${token}:${palettes[theme](token)}`).join(';')
  const text = [
    // A font that arrives late is not swapped in, because that would shift the text.
    `@font-face{font-family:'Inter V';src:url('${fontUrl}') format('woff2');font-weight:400 900;font-display:optional}`,
    `:root{color-scheme:light dark;${colors('light')}}`,
    `@media(prefers-color-scheme:dark){:root{${colors('dark')}}}`,
    readSource('./guide.css'),
    readSource('./gallery.css'),
    readSource('./article.css'),
  ].join('\n')
  return { path: 'guide/guide.css', text }
}

function galleryFiles({ guides }: PrerenderOptions): readonly PrerenderedFile[] {
  return [
    { path: 'guide/gallery.js', text: readSource('./gallery.js') },
    ...guides.map((guide) => ({
      path: galleryPath(guide.lang),
      text: renderGuidePage(buildGalleryPage(guide)),
    })),
  ]
}

function readSource(path: string): string {
  return readFileSync(new URL(path, import.meta.url), 'utf8')
}
