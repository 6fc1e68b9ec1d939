import { plain, type Part } from '../../i18n/part.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import { asks, type StoryState } from '../../session/machines/story-machine.ts'
import { stepOf, type StoryContext } from '../../session/machines/story-state.ts'
import { useSession } from '../../session/session-context.tsx'
import type { PlayedBranch } from '../../../model/story/story.ts'
import { Explained } from '../kit/Explained.tsx'
import { GUIDE } from '../kit/guide-texts.ts'
import { Parts } from '../kit/Parts.tsx'
import { saidNow } from '../kit/said-now.ts'
import { OnTheWay } from './OnTheWay.tsx'
import { StoryLine } from './StoryLine.tsx'
import styles from './StoryStrip.module.css'

/** What a story says where the reader is: a sentence, or a question with its answers. */
export function Said({ now }: { readonly now: StoryState }) {
  const t = useT(GUIDE)
  const { context } = now
  if (now.matches('failed')) return <StoryLine note={context.problem ?? ''}>{t('failed')}</StoryLine>
  const said = saidNow(context)
  if (said === null) return <StoryLine>{t('staging')}</StoryLine>
  if (now.matches('coming')) return <OnTheWay context={context} last={said} />
  const { say, note, parts } = said
  return (
    <>
      {now.matches('here') && <Chosen context={context} />}
      <StoryLine
        note={note === null ? null : <Explained parts={note} />}
        spoken={plain(say)}
        short={asks(now)}
      >
        <Explained parts={say} />
      </StoryLine>
      {asks(now) && <Choices choices={stepOf(context)?.answers.map(({ prose }) => parts(prose)) ?? []} />}
    </>
  )
}

/** What the reader has chosen: whether that answer is right, and which one is; or what he has asked. */
function Chosen({ context: { story, step, answer, replied, chosen } }: { readonly context: StoryContext }) {
  const t = useT(GUIDE)
  const stop = stepOf({ story, step: replied?.step ?? step })
  const branch = [...(stop?.answers ?? []), ...(stop?.asides ?? [])][replied?.answer ?? answer ?? -1]
  if (story === null || stop === null || branch === undefined) return null
  const words = ({ prose }: PlayedBranch) => <Parts parts={proseParts(prose, stop.facts, story.lang)} />
  if (branch.right === null) return <p className={styles.asked}>{words(branch)}</p>
  const right = stop.answers.find((one) => one.right === true)
  const gap = t.lang === 'zh' ? '' : ' '
  return (
    <p className={styles.asked}>
      <b>{t(!chosen ? 'answerIs' : branch.right ? 'isRight' : 'isWrong')}</b>
      {gap}
      {words(branch)}
      {!branch.right && right !== undefined && (
        <span className={styles.right}>
          <b>{t('answerIs')}</b>
          {gap}
          {words(right)}
        </span>
      )}
    </p>
  )
}

function Choices({ choices }: { readonly choices: readonly (readonly Part[])[] }) {
  const t = useT(GUIDE)
  const session = useSession()
  return (
    <div className={styles.choices} role="group" aria-label={t('answers')}>
      {choices.map((parts, answer) => (
        <button
          key={answer}
          type="button"
          className={styles.choice}
          aria-keyshortcuts={String(answer + 1)}
          onClick={() => session.story.send({ type: 'ANSWER', answer })}
        >
          <kbd>{answer + 1}</kbd>
          <span>
            <Parts parts={parts} />
          </span>
        </button>
      ))}
    </div>
  )
}
