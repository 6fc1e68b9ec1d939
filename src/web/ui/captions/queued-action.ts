import type { Lang } from '../../../base/lang.ts'
import { codeTextPart, type RichTextPart } from '../../../i18n/text-part.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { World } from '../../../model/frames/world.ts'
import { findSubjectName } from '../../../model/input/client-request.ts'
import type { Pos } from '../../../model/position.ts'
import type { UndoPoint } from '../../../model/protocol/messages.ts'
import { formatCommand } from '../../../renderer/shared/request-text.ts'

/** Returns the caption of an action whose first request still waits for its turn, or else null. */
export function describeQueuedAction(
  action: UndoPoint | undefined,
  { pos, world }: { readonly pos: Pos; readonly world: World },
  lang: Lang,
): readonly RichTextPart[] | null {
  const [first] = action?.tasks ?? []
  if (first === undefined || !('input' in first) || first.input.kind !== 'client' || first.pos.at <= pos.at)
    return null
  const what = first.input.request
  const about = findSubjectName(what, world.members)
  const command = codeTextPart(formatCommand({ what, ...(about !== undefined && { about }) }))
  return getLanguagePack(lang).states.queued([command])
}
