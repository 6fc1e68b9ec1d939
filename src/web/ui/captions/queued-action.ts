import type { Lang } from '../../../base/lang.ts'
import { codeTextPart, type RichTextPart } from '../../../i18n/text-part.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { World } from '../../../model/frames/world.ts'
import { findSubjectName } from '../../../model/input/client-request.ts'
import type { Pos } from '../../../model/position.ts'
import type { UndoPoint } from '../../../model/protocol/messages.ts'
import { formatCommand } from '../../../renderer/shared/request-text.ts'

interface Moment {
  readonly pos: Pos
  readonly world: World
}

/** Returns the command of an action whose first request still waits for its turn, or else null. */
export function formatQueuedCommand(action: UndoPoint | undefined, { pos, world }: Moment): string | null {
  const [first] = action?.tasks ?? []
  if (first === undefined || !('input' in first) || first.input.kind !== 'client' || first.pos.at <= pos.at)
    return null
  const what = first.input.request
  const about = findSubjectName(what, world.members)
  return formatCommand({ what, ...(about !== undefined && { about }) })
}

/** Returns the caption of such an action, or else null. */
export function describeQueuedAction(
  action: UndoPoint | undefined,
  moment: Moment,
  lang: Lang,
): readonly RichTextPart[] | null {
  const command = formatQueuedCommand(action, moment)
  return command === null ? null : getLanguagePack(lang).states.queued([codeTextPart(command)])
}
