/** The caption that only names the newest action: while it is queued, or nothing else would stay long enough to be read. */
import type { Lang } from '../../../base/lang.ts'
import { formatCompletedUserAction } from '../../../i18n/captions.ts'
import { codeTextPart, type RichTextPart } from '../../../i18n/text-part.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import type { World } from '../../../model/frames/world.ts'
import { type ClientRequest, findSubjectName } from '../../../model/input/client-request.ts'
import type { Input } from '../../../model/input/input.ts'
import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import { comparePos, type Pos } from '../../../model/position.ts'
import type { UndoPoint } from '../../../model/protocol/messages.ts'
import type { RecordedInput, Recording } from '../../../model/recording/recording.ts'
import { formatCommand } from '../../../renderer/shared/request-text.ts'

/** Returns whether an action's first request still waits for its turn at `now`. */
export function isQueued(action: UndoPoint | undefined, now: Pos): boolean {
  const [first] = action?.tasks ?? []
  return first !== undefined && 'input' in first && first.input.kind === 'client' && first.pos.at > now.at
}

/** Names an action or, without one, a story's latest input. Returns null before any input. */
export function describeAction(
  action: UndoPoint | undefined,
  recording: Recording | null,
  { pos, world }: { readonly pos: Pos; readonly world: World },
  lang: Lang,
): readonly RichTextPart[] | null {
  const input = findNamingInput(action, recording?.inputs ?? [], pos)
  if (input === null) return null
  // The undo line names the client too, which is the reader here.
  const name =
    input.kind === 'client' ? [nameRequest(input.request, world)] : formatCompletedUserAction(input, lang)
  return getLanguagePack(lang).states.lastAction(name, isQueued(action, pos))
}

/** Returns an action's first task, or else the last input of its instant, or else the latest input of all. */
function findNamingInput(
  action: UndoPoint | undefined,
  inputs: readonly RecordedInput[],
  now: Pos,
): Input | null {
  const task = action?.tasks?.find((one) => 'input' in one)
  if (task !== undefined) return task.input
  const isPast = ({ pos, input }: RecordedInput): boolean =>
    comparePos(pos, now) < 0 && !isRemoteTraffic(input)
  const own = inputs.findLast((one) => one.pos.at === action?.pos.at && isPast(one))
  return (own ?? inputs.findLast(isPast))?.input ?? null
}

function nameRequest(what: ClientRequest, { members }: World): RichTextPart {
  const about = findSubjectName(what, members)
  return codeTextPart(formatCommand({ what, ...(about !== undefined && { about }) }))
}
