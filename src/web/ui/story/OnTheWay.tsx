import { Fragment } from 'react'

import { plain } from '../../i18n/part.ts'
import { inputDone } from '../../i18n/captions/input.ts'
import { useT } from '../../i18n/use-t.ts'
import { comparePos } from '../../../model/position.ts'
import { fadesAt, stopOf, type StoryContext } from '../../session/machines/story-state.ts'
import { useApp } from '../../session/session-context.tsx'
import { Parts } from '../kit/Parts.tsx'
import type { SaidNow } from '../kit/said-now.ts'
import { StoryLine } from './StoryLine.tsx'

/** So many of the things that were done are named. */
const NAMED = 3

/** While time plays on to the next stop only the author speaks: his last sentence stays, pale once it may be false, and the small line says what is being done. */
export function OnTheWay({ context, last }: { readonly context: StoryContext; readonly last: SaidNow }) {
  const { lang } = useT()
  const { run, from } = stopOf(context)
  const fades = fadesAt(context)
  const own = from === null ? [] : run.recording.inputs.filter(({ pos }) => comparePos(pos, from) >= 0)
  const [isPale, done] = useApp(({ moment }) => [
    moment === null || fades === null || comparePos(moment.pos, fades) >= 0,
    own.filter(({ pos }) => moment !== null && comparePos(pos, moment.pos) < 0).length,
  ])
  const note = own.slice(Math.max(0, done - NAMED), done).map(({ input }, i) => (
    <Fragment key={i}>
      {i > 0 && ' · '}
      <Parts parts={inputDone(input, lang)} />
    </Fragment>
  ))
  return (
    <StoryLine note={note.length === 0 ? null : note} spoken={plain(last.say)} pale={isPale}>
      <Parts parts={last.say} />
    </StoryLine>
  )
}
