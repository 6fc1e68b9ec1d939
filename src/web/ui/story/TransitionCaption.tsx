import { Fragment } from 'react'

import { partsToPlainText } from '../../../i18n/text-part.ts'
import { formatCompletedUserAction } from '../../../i18n/captions/input.ts'
import { useT } from '../kit/use-t.ts'
import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import { comparePos } from '../../../model/position.ts'
import {
  captionFadePos,
  getStoryMoment,
  type StoryMachineContext,
} from '../../session/machines/story-state.ts'
import { useApp } from '../../session/session-context.tsx'
import { RichText } from '../kit/RichText.tsx'
import type { CurrentStoryCaption } from '../kit/current-caption.ts'
import { CaptionLine } from './CaptionLine.tsx'

const MAX_LISTED_ACTIONS = 3

/**
 * Caption shown while playing to the next story step: the previous caption, dimmed once it may no longer be true, and a
 * note listing the actions being performed.
 */
export function TransitionCaption({
  context,
  last,
}: {
  readonly context: StoryMachineContext
  readonly last: CurrentStoryCaption
}) {
  const { lang } = useT()
  const { run, from } = getStoryMoment(context)
  const fades = captionFadePos(context)
  const inputs =
    from === null
      ? []
      : run.recording.inputs.filter(({ pos, input }) => comparePos(pos, from) >= 0 && !isRemoteTraffic(input))
  const [isDimmed, done] = useApp(({ moment }) => [
    moment === null || fades === null || comparePos(moment.pos, fades) >= 0,
    inputs.filter(({ pos }) => moment !== null && comparePos(pos, moment.pos) < 0).length,
  ])
  const note = inputs.slice(Math.max(0, done - MAX_LISTED_ACTIONS), done).map(({ input }, i) => (
    <Fragment key={i}>
      {i > 0 && ' · '}
      <RichText parts={formatCompletedUserAction(input, lang)} />
    </Fragment>
  ))
  return (
    <CaptionLine
      note={note.length === 0 ? null : note}
      plainText={partsToPlainText(last.text)}
      isDimmed={isDimmed}
    >
      <RichText parts={last.text} />
    </CaptionLine>
  )
}
