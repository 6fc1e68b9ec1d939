import type { LabScriptAction } from '../../story/script/lab-script.ts'
import type { HighlightTarget } from '../../story/highlight-target.ts'
import type { StoryEvalContext } from '../../story/eval-context.ts'
import type { CaptionOutline } from './outline.ts'
import type { HighlightDirective } from '../../story/side-view.ts'

/**
 * Returns the highlights of a story step, besides those its caption names: the subjects of its block's last line, plus
 * those added by `light` lines.
 */
export function storyStepHighlights(
  now: StoryEvalContext,
  { last, highlights }: Pick<CaptionOutline, 'last' | 'highlights'>,
): readonly HighlightTarget[] {
  const action = last?.action
  const named =
    action?.kind === 'wait' || action?.kind === 'check'
      ? action.condition.highlights(now)
      : action?.kind === 'lab'
        ? actionHighlights(action.line.action, now)
        : []
  const all = [...named, ...highlights.flatMap((one) => explicitHighlights(one, now))]
  return [...new Map(all.map((highlighted) => [JSON.stringify(highlighted), highlighted])).values()]
}

function explicitHighlights(
  { what, members }: HighlightDirective,
  { moment }: StoryEvalContext,
): readonly HighlightTarget[] {
  const names =
    members.length > 0
      ? members
      : moment.members.filter(({ membership }) => membership !== 'removed').map(({ name }) => name)
  switch (what) {
    case 'quorum':
      return [{ kind: 'quorum' }]
    case 'timers':
      return names.map((member) => ({ kind: 'timer', member }))
    case 'log':
      return names.map((member) => ({ kind: 'log-end', member }))
  }
}

function actionHighlights(action: LabScriptAction, { moment }: StoryEvalContext): readonly HighlightTarget[] {
  if (action.kind === 'etcdctl' || action.kind === 'interrupt')
    return [{ kind: 'client', client: action.client ?? 'c1' }]
  if (action.kind !== 'input') return []
  const { input } = action
  if (input.kind === 'partition') return [{ kind: 'partition' }]
  if ('from' in input && 'to' in input && typeof input.from === 'string' && typeof input.to === 'string')
    return [{ kind: 'link', a: input.from, b: input.to }]
  return 'member' in input &&
    typeof input.member === 'string' &&
    moment.members.some(({ name }) => name === input.member)
    ? [{ kind: 'member', member: input.member }]
    : []
}
