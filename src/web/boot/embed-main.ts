/** The boot script of `embed.html`. It shows no poster, because the host page has the figure's still. */
import { parseHashParams } from '../../base/hash-params.ts'
import { LINK_BASE_PREFIX } from '../../embed/protocol.ts'
import { migratePageName } from '../../migrations/page-names.ts'
import { STORY_KINDS, storyRefToPageName } from '../../story/story-ref.ts'
import { prebuiltStoryPath, preloadPrebuiltFile } from '../session/story/prebuilt-request.ts'
import { boot, preload } from './boot.ts'
import { getReaderLang } from './loading-notice.ts'
import { SharedWorkerConnection } from './shared-workers.ts'

const params = parseHashParams(location.hash)
const isStoryInLink = params.has('story') && !window.name.startsWith(LINK_BASE_PREFIX)
const connect = (url: string): SharedWorkerConnection =>
  new SharedWorkerConnection(url, {
    playsStory: params.has('story'),
    // Replaying up to a link's moment can take many seconds, in which a shared worker would answer no other figure.
    isAlone: params.has('r') || params.has('t') || isStoryInLink,
  })

boot(connect, () => {
  const kind = STORY_KINDS.find((one) => params.has(one))
  if (kind === undefined) return preload('controls')
  const name = migratePageName(storyRefToPageName({ kind, id: params.get(kind) ?? '' }))
  if (/^[\w-]+$/.test(name)) preloadPrebuiltFile(prebuiltStoryPath(getReaderLang(), name))
})
