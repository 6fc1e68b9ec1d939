import { ok, refuse, type Result } from '../../base/result.ts'
import { gradeAttempt } from '../../sim/story/grade-run.ts'
import { makeTask, sensible, solutionOf, withinBudget } from '../../sim/story/make-task.ts'
import { openStory, playStory } from '../../sim/story/play-story.ts'
import { wayOf } from '../../sim/story/way-of.ts'
import type { TaskQuestion, TaskView } from '../../model/protocol/view/task.ts'
import type { Way } from '../../model/story/own-task.ts'
import { faultText } from '../../model/story/page.ts'
import { captionedPage } from '../../model/story/write-page.ts'

type Asked<About> = Extract<TaskQuestion, { readonly about: About }>

/** Needs no run, and changes none. */
export function answerTask(question: TaskQuestion): TaskView {
  const { about } = question
  switch (about) {
    case 'make-task':
      return { about, result: makeTask(question.wish) }
    case 'captioned':
      return { about, result: withinBudget(() => captioned(question)) }
    case 'solution':
      return { about, result: solutionOf(question.text, question.seed) }
    case 'way':
      return { about, result: withinBudget(() => way(question)) }
    case 'attempt':
      return { about, result: gradeAttempt(question.text, question.run) }
    case 'draft':
      return { about, result: playStory(question.text, { seed: 1, stranger: true, proves: true }) }
  }
}

function captioned({ recording, title, captions }: Asked<'captioned'>): Result<string> {
  const page = captionedPage(sensible(recording), title, captions)
  if (!page.ok) return page
  const played = playStory(page.value, { seed: recording.seed })
  return played.ok ? page : refuse(played.error.text)
}

function way({ text, recording, given, begins, until }: Asked<'way'>): Result<Way> {
  const opened = openStory(text)
  if (!opened.ok) return refuse(faultText(opened.error))
  return ok(wayOf(opened.value.outline, recording, given, begins, until))
}
