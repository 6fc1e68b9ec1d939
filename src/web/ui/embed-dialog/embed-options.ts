import { DEFAULT_EMBED_PARTS } from '../../../embed/element/frame-url.ts'
import type { EmbeddablePanelId } from '../../session/store/panels.ts'
import type { Lang } from '../../../base/lang.ts'

export const EMBED_ASPECT_RATIOS = ['3/2', '4/3', '16/9', '1/1'] as const
/** Width in pixels of a fixed-size embed. It still shrinks to fit a narrower column. */
export const FIXED_EMBED_WIDTH = 720

/** The options chosen in the embed dialog. */
export interface EmbedOptions {
  /** Where the embed starts. Null means the open story's current step, or else the current moment. */
  readonly startsAt: keyof EmbedStartUrlHashes | null
  readonly narration: boolean
  readonly timeline: boolean
  readonly panel: EmbeddablePanelId | null
  readonly fixed: boolean
  readonly ratio: (typeof EMBED_ASPECT_RATIOS)[number]
  /** Color theme, or null to follow the host page. */
  readonly theme: 'light' | 'dark' | null
  readonly lang: Lang | null
  readonly controls: 'none' | 'play' | 'full'
  readonly canSeek: boolean
  readonly canAct: boolean
}

export const DEFAULT_EMBED_OPTIONS: EmbedOptions = {
  startsAt: null,
  narration: true,
  timeline: false,
  panel: null,
  fixed: false,
  ratio: '3/2',
  theme: null,
  lang: null,
  controls: 'play',
  canSeek: true,
  canAct: true,
}

/** URL hashes of the points at which an embed can start. `story` is null if no story is open. */
export interface EmbedStartUrlHashes {
  readonly story: string | null
  readonly moment: string
  readonly start: string
}

export function resolveEmbedStart(
  requested: EmbedOptions['startsAt'],
  { story }: EmbedStartUrlHashes,
): keyof EmbedStartUrlHashes {
  if (requested === null || requested === 'story') return story === null ? 'moment' : 'story'
  return requested
}

/** Returns the `<etcd-scope>` attributes for the options, in reading order, omitting defaults. */
export function buildEmbedAttributes(
  options: EmbedOptions,
  startHashes: EmbedStartUrlHashes,
  selected: string | null = null,
): ReadonlyMap<string, string> {
  const attributes = new Map<string, string>()
  const { startsAt, narration, timeline, panel, ratio, theme, lang, controls, canSeek, canAct } = options
  const where = resolveEmbedStart(startsAt, startHashes)
  if (where === 'story') {
    // Drop the playlist, since an embed shows only one scene.
    for (const [key, value] of new URLSearchParams(startHashes.story ?? ''))
      if (key === 'story' || key === 'drill') attributes.set('href', `#${key}=${value}`)
      else if (key !== 'playlist') attributes.set(key, value)
  } else attributes.set('href', `#${startHashes[where]}`)
  if (selected !== null) attributes.set('select', `member:${selected}`)
  const parts = formatEmbedParts({ narration, timeline, panel })
  if (parts !== DEFAULT_EMBED_PARTS) attributes.set('parts', parts)
  if (controls !== 'play') attributes.set('controls', controls)
  if (!canSeek || !canAct) attributes.set('lock', !canSeek && !canAct ? '1' : canSeek ? 'act' : 'seek')
  if (ratio !== '3/2') attributes.set('ratio', ratio)
  if (theme !== null) attributes.set('theme', theme)
  if (lang !== null) attributes.set('lang', lang)
  return attributes
}

export function formatEmbedParts({
  narration,
  timeline,
  panel,
}: Pick<EmbedOptions, 'narration' | 'timeline' | 'panel'>): string {
  return ['stage', panel, narration && 'narration', timeline && 'timeline'].filter(Boolean).join('+')
}

/** Returns the embed's aspect ratio as width divided by height. */
export function embedAspectRatio({ ratio }: Pick<EmbedOptions, 'ratio'>): number {
  const [width = 3, height = 2] = ratio.split('/').map(Number)
  return width / height
}
