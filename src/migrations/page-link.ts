/** Upgrades the keys of a link that name built-in pages. */
import { migratePageName, migratePageRef } from './page-names.ts'

type Params = readonly (readonly [key: string, value: string])[]

/** The keys that name a story, in order of precedence. */
const STORY_KEYS = ['scene', 'lesson', 'story', 'exercise', 'demo']
/** The keys for a place in a story, which means nothing in another one. */
const PLACE_KEYS = ['step', 'until', 'option', 't']

/**
 * Leads a link to a deleted page to the start of its successor, also in a playlist. A run that the reader has made from
 * that page opens by itself, because it is their work, and the successor's captions do not describe it. A submission is
 * unchanged, because it is graded against the exercise that it names. So is a link to a given version of an exercise.
 */
export function migratePageParams(params: Params): Params {
  const values = new Map(params)
  const kind = STORY_KEYS.find((key) => values.has(key))
  const ref =
    kind === undefined
      ? { kind: 'scene', id: values.get('playlist')?.split(',', 1).join() ?? '' }
      : { kind, id: values.get(kind) ?? '' }
  const successor = migratePageRef(ref)
  const migrated = params.map(
    ([key, value]) => [key, key === 'playlist' ? migratePlaylist(value) : value] as const,
  )
  const without = (keys: readonly string[]): Params => migrated.filter(([key]) => !keys.includes(key))
  if (successor === ref || (kind === 'exercise' && values.has('version'))) return migrated
  if (values.has('r'))
    return kind === 'exercise' ? params : without([...STORY_KEYS, 'playlist', 'step', 'until', 'option'])
  const rest = without([...STORY_KEYS, ...PLACE_KEYS])
  return kind === undefined ? rest : [...rest, [successor.kind, successor.id]]
}

/** Leaves out a successor that is already in the list, because a playlist finds its position by a story's name. */
function migratePlaylist(list: string): string {
  const names = list.split(',')
  const migrated = names.map(migratePageName)
  return migrated.every((name, i) => name === names[i]) ? list : [...new Set(migrated)].join(',')
}
