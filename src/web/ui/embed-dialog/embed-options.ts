import { formatHashParams, parseHashParams } from '../../../base/hash-params.ts'
import { DEFAULT_EMBED_PARTS } from '../../../embed/element/frame-url.ts'
import type { PlaygroundView } from '../../../embed/element/playground.ts'
import { playgroundAttributes } from '../../../embed/element/snippet.ts'
import type { EmbeddablePanelId } from '../../session/store/panels.ts'

/** The options chosen in the embed dialog. */
export interface EmbedOptions {
  /** The subject of the embed. Without an open story, `story` means `moment`. */
  readonly subject: 'story' | 'moment' | 'playground'
  /** The 1-based step at which a story ends as a clip, or null for the whole story. */
  readonly until: number | null
  readonly view: PlaygroundView
  readonly timeline: boolean
  readonly panel: EmbeddablePanelId | null
}

export const DEFAULT_EMBED_OPTIONS: EmbedOptions = {
  subject: 'story',
  until: null,
  view: 'cluster',
  timeline: false,
  panel: null,
}

/** URL hashes of the points at which an embed can start. `story` is null if no story is open. */
export interface EmbedStartUrlHashes {
  readonly story: string | null
  readonly moment: string
}

export function resolveEmbedSubject(
  { subject }: EmbedOptions,
  { story }: EmbedStartUrlHashes,
): EmbedOptions['subject'] {
  return subject === 'story' && story === null ? 'moment' : subject
}

/** Returns the `<etcd-scope>` attributes for the options, in reading order, omitting defaults. */
export function buildEmbedAttributes(
  options: EmbedOptions,
  startHashes: EmbedStartUrlHashes,
  selected: string | null = null,
): ReadonlyMap<string, string> {
  const { until, view, timeline, panel } = options
  const subject = resolveEmbedSubject(options, startHashes)
  if (subject === 'playground') return new Map(playgroundAttributes(view))
  const attributes = new Map<string, string>()
  if (subject === 'story') {
    // Drop the playlist, since an embed shows only one scene.
    for (const [key, value] of parseHashParams(startHashes.story ?? ''))
      if (key === 'story') attributes.set('href', `#${formatHashParams({ [key]: value })}`)
      else if (key !== 'playlist') attributes.set(key, value)
    if (until !== null) attributes.set('until', String(until))
  } else attributes.set('href', `#${startHashes.moment}`)
  if (selected !== null) attributes.set('select', `member:${selected}`)
  const parts = ['stage', panel, 'narration', timeline && 'timeline'].filter(Boolean).join('+')
  if (parts !== DEFAULT_EMBED_PARTS) attributes.set('parts', parts)
  return attributes
}
