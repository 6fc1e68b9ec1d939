import { formatHashParams } from '../../../base/hash-params.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'

/** Returns this page's URL with another hash, given without `#`. */
export function urlWithHash(hash: string): string {
  return `${location.href.split('#', 1)[0] ?? ''}#${hash}`
}

/** Returns the URL that plays a story, given as Markdown. */
export function storyPageUrl(page: string): string {
  return urlWithHash(formatHashParams({ story: compressTextForUrl(page) }))
}
