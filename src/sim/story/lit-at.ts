import type { LabAction } from '../../model/script/lab-script.ts'
import type { Lit } from '../../model/story/lit.ts'
import type { StoryNow } from '../../model/story/now.ts'
import type { SaidOutline } from '../../model/story/outline.ts'
import type { Lights } from '../../model/story/shown.ts'

/** What is lit at a stop, beside whatever its sentence names: what the last line of its block speaks of, and what `light` adds. */
export function litAt(now: StoryNow, { last, lights }: Pick<SaidOutline, 'last' | 'lights'>): readonly Lit[] {
  const action = last?.action
  const named =
    action?.does === 'wait' || action?.does === 'check'
      ? action.condition.lit(now)
      : action?.does === 'lab'
        ? litOfAction(action.line.action, now)
        : []
  const all = [...named, ...lights.flatMap((one) => added(one, now))]
  return [...new Map(all.map((lit) => [JSON.stringify(lit), lit])).values()]
}

function added({ what, of }: Lights, { m }: StoryNow): readonly Lit[] {
  const names =
    of.length > 0 ? of : m.members.filter(({ standing }) => standing !== 'removed').map(({ name }) => name)
  switch (what) {
    case 'quorum':
      return [{ kind: 'quorum' }]
    case 'timers':
      return names.map((member) => ({ kind: 'timer', member }))
    case 'log':
      return names.map((member) => ({ kind: 'log-end', member }))
  }
}

function litOfAction(action: LabAction, { m }: StoryNow): readonly Lit[] {
  if (action.kind === 'etcdctl' || action.kind === 'interrupt')
    return [{ kind: 'client', client: action.client ?? 'c1' }]
  if (action.kind !== 'input') return []
  const { input } = action
  if (input.kind === 'partition') return [{ kind: 'wall' }]
  if ('from' in input && 'to' in input && typeof input.from === 'string' && typeof input.to === 'string')
    return [{ kind: 'link', a: input.from, b: input.to }]
  return 'member' in input &&
    typeof input.member === 'string' &&
    m.members.some(({ name }) => name === input.member)
    ? [{ kind: 'member', member: input.member }]
    : []
}
