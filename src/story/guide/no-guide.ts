/** Replaces `load-guide.ts` in the bundle of `embed.html`, where a story comes from its prebuilt file or from the URL. */
import { err } from '../../base/result.ts'
import { decodeStoryFromUrl } from './guide.ts'
import type * as LoadGuide from './load-guide.ts'

export const {
  isPrebuilt,
  loadGuide,
  loadStoryMarkdown,
  loadRecordedSession,
}: Omit<typeof LoadGuide, 'getDemoList'> = {
  isPrebuilt: (name) => name !== '',
  loadGuide: () => Promise.reject(new Error('A figure has no guide.')),
  loadStoryMarkdown: (source) =>
    Promise.resolve(
      source.kind === 'story'
        ? decodeStoryFromUrl(source)
        : err(
            `there is no ${source.kind} "${source.id.slice(0, 40)}" on this site, or its file could not be loaded`,
          ),
    ),
  loadRecordedSession: () => Promise.resolve(undefined),
}
