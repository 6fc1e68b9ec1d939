import type { Lang } from '../../base/lang.ts'
import type { CloseUp } from '../../model/frames/storage.ts'
import type { World } from '../../model/frames/world.ts'
import { getIdleClusterStatus } from '../../model/frames/idle-status.ts'
import { asCaptionData, type RichTextPart } from '../text-part.ts'
import { getLanguagePack } from '../translator.ts'

const IDLE_CAPTIONS = { wal: 'idleWal', revisions: 'idleRevisions', db: 'idleDb' } as const

/**
 * Returns the caption for when there is no event to narrate. It describes the cluster's state, or the opened member `inside`
 * if that is down or the cluster has nothing to report. `focus` is its close-up.
 */
export function formatIdleCaption(
  world: World,
  lang: Lang,
  inside: string | null = null,
  focus: CloseUp | null = null,
): readonly RichTextPart[] {
  const { facts, storage } = getLanguagePack(lang)
  const member = world.members.find(({ name, unstarted }) => name === inside && !unstarted)
  if (member?.status === 'down') return storage.down(asCaptionData(member.name))
  const status = getIdleClusterStatus(world)
  if (member?.status === 'running' && status.state === 'led' && member.lead === status.leader)
    return storage[focus === null ? 'idle' : IDLE_CAPTIONS[focus]](asCaptionData(member.name))
  return facts.idle(asCaptionData(status))
}
