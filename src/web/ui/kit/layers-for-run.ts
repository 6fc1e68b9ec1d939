import type { RichTextPart } from '../../i18n/text-part.ts'
import {
  FULL_DETAIL_LEVEL,
  hasLayer,
  BEGINNER_DETAIL_LEVEL,
  STAGE_LAYERS,
  type StageDetailLevel,
  type StageLayer,
} from '../../../model/protocol/view/layers.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import { stageLayersForCaption, type CaptionMoment } from './layers-for-caption.ts'

const LOG_LAYERS: readonly StageLayer[] = ['log', 'term']

/**
 * Returns the layers for a small embed of a run without a story. Layers are only ever added, and the key lists are
 * never replaced by logs. Uses full detail if nothing has been written.
 */
export function stageLayersForEmbeddedRun(
  before: StageDetailLevel,
  caption: readonly RichTextPart[],
  moment: CaptionMoment,
): StageDetailLevel {
  if (!hasForegroundWrites(moment.world)) return FULL_DETAIL_LEVEL
  const now = stageLayersForCaption(
    { highlights: [], layers: null },
    caption.map((part) => ({ ...part, about: null })),
    moment,
  )
  const kept = hasLayer(before, 'menu') ? BEGINNER_DETAIL_LEVEL.layers : before.layers
  return {
    layers: STAGE_LAYERS.filter(
      (layer) => kept.includes(layer) || (now.layers.includes(layer) && !LOG_LAYERS.includes(layer)),
    ),
    named: null,
  }
}

/** Returns whether any client other than the background workload has written a key. */
function hasForegroundWrites({ clients }: World): boolean {
  return clients.some(
    ({ name, requests }) => name !== WORKLOAD_CLIENT_NAME && requests.some(({ what }) => what.verb === 'put'),
  )
}
