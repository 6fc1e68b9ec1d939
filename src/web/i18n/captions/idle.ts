import type { Lang } from '../../../base/lang.ts'
import type { World } from '../../../model/protocol/view/world.ts'
import { getIdleClusterStatus } from '../../../model/explain/idle-status.ts'
import { asCaptionData, type RichTextPart } from '../text-part.ts'
import { getLanguagePack } from '../translator.ts'

/** Returns the caption that describes the cluster's state when there is no event to narrate. */
export function formatIdleCaption(world: World, lang: Lang): readonly RichTextPart[] {
  return getLanguagePack(lang).facts.calm(asCaptionData(getIdleClusterStatus(world)))
}
