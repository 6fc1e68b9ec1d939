import type { Lang } from '../../../base/lang.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { getIdleStatus } from '../../../model/explain/idle-status.ts'
import { asCaptionData, type TextPart } from '../text-part.ts'
import { getLanguage } from '../translator.ts'

/** Returns the caption that describes the cluster's state when there is no event to narrate. */
export function formatIdleCaption(world: World, lang: Lang): readonly TextPart[] {
  return getLanguage(lang).facts.calm(asCaptionData(getIdleStatus(world)))
}
