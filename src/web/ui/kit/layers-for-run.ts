import type { TextPart } from '../../i18n/text-part.ts'
import {
  FULL_DETAIL,
  isFullDetail,
  KEY_LIST_DETAIL,
  LAYERS,
  type DetailLevel,
  type Layer,
} from '../../../model/protocol/view/layers.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { BACKGROUND_CLIENT } from '../../../model/input/client-name.ts'
import { layersForCaption, type CaptionMoment } from './layers-for-caption.ts'

const RING_LAYERS: readonly Layer[] = ['log', 'term']

/**
 * Returns the layers for a small embed of a run without a story. Layers are only ever added, and the key lists are
 * never replaced by log rings. Uses full detail if nothing has been written.
 */
export function layersForRun(
  before: DetailLevel,
  caption: readonly TextPart[],
  moment: CaptionMoment,
): DetailLevel {
  if (!hasForegroundWrites(moment.world)) return FULL_DETAIL
  const now = layersForCaption(
    [],
    caption.map((part) => ({ ...part, about: null })),
    moment,
  )
  const kept = isFullDetail(before) ? KEY_LIST_DETAIL.layers : before.layers
  return {
    layers: LAYERS.filter(
      (layer) => kept.includes(layer) || (now.layers.includes(layer) && !RING_LAYERS.includes(layer)),
    ),
    named: null,
  }
}

/** Returns whether any client other than the background workload has written a key. */
function hasForegroundWrites({ clients }: World): boolean {
  return clients.some(
    ({ name, requests }) => name !== BACKGROUND_CLIENT && requests.some(({ what }) => what.verb === 'put'),
  )
}
