/** The entry point of a figure's frame, `embed.html`. It has the embed's screen alone, and none of the app's other pages. */
import { parseHashParams, withHashParams } from '../../base/hash-params.ts'
import { DEFAULT_EMBED_PARTS } from '../../embed/frame-url.ts'
import { FRAME_STARTED } from '../../embed/protocol.ts'
import * as featureTexts from '../../features/texts.ts'
import { installFeatureTexts } from '../../i18n/translator.ts'
import { createElementCalls } from './element-calls.ts'
import { canRunHere } from '../boot/handoff.ts'
import { EmbedScreen } from '../layouts/EmbedScreen.tsx'
import { setPictureImporter } from '../session/pages/features.ts'
import { startPage } from './start-page.tsx'
import { STORY_KINDS } from '../../story/story-ref.ts'
import { loadDeferredComponents } from '../ui/kit/deferred-component.tsx'
// Most figures play a story, so its loader is no chunk here.
import '../session/story/story-loader.ts'

if (canRunHere()) {
  if (!parseHashParams(location.hash).has('embed'))
    history.replaceState(null, '', withHashParams(location.hash, { embed: DEFAULT_EMBED_PARTS }))
  // The features' other texts are for their pages and commands, which a figure lacks.
  installFeatureTexts({ startup: [], lazy: featureTexts.figure })
  setPictureImporter(() => import('../../features/pictures.ts'))
  const controls = loadDeferredComponents()
  // A playground needs its controls at once, so the boot script has requested them.
  const isStory = STORY_KINDS.some((kind) => parseHashParams(location.hash).has(kind))
  startPage(<EmbedScreen />, isStory ? undefined : controls, createElementCalls)
  parent.postMessage(FRAME_STARTED, '*')
}
