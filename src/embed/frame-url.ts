import { formatHashParams, parseHashParams } from '../base/hash-params.ts'
import type { Lang } from '../base/lang.ts'
import { migratePageName } from '../migrations/page-names.ts'
import type { EtcdScopeAttributes } from './api.d.ts'

/** Inputs for building an embed frame's URL, from the element's attributes or from a snippet generator. */
export interface EmbedUrlOptions {
  readonly attribute: (name: keyof EtcdScopeAttributes) => string | null
  /** The theme to force, or null to let the frame choose. */
  readonly theme: string | null
  readonly lang: string | null
  /** Origin of the host page that may control the frame, or '' for none. */
  readonly allow: string
  /** The file that `src` names, as the value of the key `story`. */
  readonly story?: string | undefined
}

/** Attributes that map to URL parameters of the same name. */
const PASSTHROUGH_ATTRIBUTES = [
  'scene',
  'lesson',
  'exercise',
  'demo',
  'step',
  'until',
  'controls',
  'lock',
  'select',
  'release',
] as const

/** The attributes that say which figure an element shows. */
export const FIGURE_ATTRIBUTES = [
  ...PASSTHROUGH_ATTRIBUTES,
  'src',
  'playground',
  'view',
  'href',
  'parts',
] as const

/** The parts that an embed shows by default. */
export const DEFAULT_EMBED_PARTS = 'stage+narration'

/**
 * Builds the URL of an embed's frame. `href` may be a full link or only its hash, and the other attributes override its
 * parameters.
 */
export function buildEmbedIframeUrl(
  site: string,
  { attribute, theme, lang, allow, story }: EmbedUrlOptions,
): string {
  const params = new URLSearchParams({ v: '1' })
  for (const [key, value] of parseHashParams(attribute('href') ?? ''))
    if (value !== '') params.set(key, value)
  for (const name of PASSTHROUGH_ATTRIBUTES) {
    const value = attribute(name)
    if (value !== null) params.set(name, value)
  }
  if (attribute('playground') !== null) params.set('playground', attribute('view') ?? 'cluster')
  const parts = attribute('parts')
  if (parts !== null || !params.has('embed')) params.set('embed', parts ?? DEFAULT_EMBED_PARTS)
  if (!params.has('controls')) params.set('controls', 'play')
  if (theme !== null) params.set('theme', theme)
  if (lang !== null) params.set('lang', lang)
  if (/^https?:/.test(allow)) params.set('allow', allow)
  if (story !== undefined) params.set('story', story)
  return `${site}#${formatHashParams(params)}`
}

/** The highest step number that a URL accepts. */
export const MAX_STORY_STEP = 99

/**
 * Returns the name of a figure's files, such as `demo-election`, `playground-wal`, `lesson-votes` or `two-leaders`. A
 * story's is its file name in `guide/`. Returns null for a shared link, and for a name that is not well-formed.
 */
export function figureName(attribute: (name: string) => string | null): string | null {
  const kind = ['playground', 'demo', 'scene', 'lesson', 'exercise'].find((one) => attribute(one) !== null)
  if (kind === undefined) return null
  const id = kind === 'playground' ? (attribute('view') ?? 'cluster') : (attribute(kind) ?? '')
  if (!/^[a-z\d-]+$/.test(id)) return null
  return migratePageName(kind === 'scene' ? id : `${kind}-${id}`)
}

/** Returns the site-relative path of a figure's still. `name` is a `figureName`. */
export function stillPath(lang: Lang, name: string): string {
  return `stills/${lang}/${name}.svg`
}

/** Returns the site-relative path of the gallery of embeddable figures. */
export function galleryPath(lang: string): string {
  return `guide/${lang}/gallery.html`
}

/**
 * A copy of `embed.html`. Hosts with clean URLs redirect a `.html` file, sometimes to where its relative URLs break, but serve
 * a `.htm` file as it is. It is only the fallback, because a server that does not know that extension starts a download.
 */
export const FRAME_COPY = 'embed.htm'
