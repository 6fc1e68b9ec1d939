/** Finds the stories that earlier runs have put into a folder, so that an update keeps them. */
import { parse, relative, sep } from 'node:path'

import { hashStory } from '../../embed/own-stills.ts'
import { readManifest, readOwnFile, type Files } from './owned-folder.ts'

export const ELEMENT_SCRIPT = 'etcd-scope.js'

/** Paths of stills by the `hashStory` of the text that each was drawn for. `src/embed/own-stills.ts` reads it. */
export type OwnStills = Readonly<Record<string, string>>

export interface FolderStory {
  /** The `figureName` under which its files are stored. Null for a still in `stills/own`. */
  readonly name: string | null
  /** Its stills and prebuilt copies. */
  readonly files: Files
}

/** Lists the stories in a folder, except for the demos and playgrounds among the player's files. */
export function listFolderStories(folder: string, player: Files): readonly FolderStory[] {
  const stories = new Map<string, { readonly name: string | null; readonly files: Map<string, Uint8Array> }>()
  for (const path of readManifest(folder)) {
    const content = /^(stills|stories)\//.test(path) && !player.has(path) ? readOwnFile(folder, path) : null
    if (content === null) continue
    const name = path.startsWith('stills/own/') ? null : parse(path).name
    const story = stories.get(name ?? path) ?? { name, files: new Map() }
    stories.set(name ?? path, story)
    story.files.set(path, content)
  }
  return [...stories.values()]
}

/** Returns the names that an ID on the command line can stand for: a scene, then a lesson, an exercise and a demo. */
export function listNamesOfId(id: string): readonly string[] {
  return [id, `lesson-${id}`, `exercise-${id}`, `demo-${id}`]
}

/**
 * Returns the path of an own story's still, such as `stills/own/outage-5f1c09aa.svg`. It is ASCII, and depends only on the
 * story's path relative to the folder, so it survives edits and differs between two files of the same name.
 */
export function getOwnStillPath(folder: string, storyFile: string): string {
  const storyPath = relative(folder, storyFile)
  const words = parse(storyPath)
    .name.toLowerCase()
    .slice(0, 80)
    .match(/[a-z\d]+/g) ?? ['story']
  return `stills/own/${words.join('-')}-${hashStory(storyPath.replaceAll(sep, '/'))}.svg`
}

/** Wraps the element's script in a function whose parameter is the table of own stills. */
export function supplyOwnStills(script: string | Uint8Array, stills: OwnStills): string {
  const sorted = Object.entries(stills).toSorted(([, a], [, b]) => (a < b ? -1 : 1))
  return `(function(OWN_STILLS){${Buffer.from(script).toString()}\n})(${JSON.stringify(Object.fromEntries(sorted))});\n`
}

/** Returns the entries of the table in a folder's script, as `supplyOwnStills` wrote it. */
export function readOwnStills(folder: string): readonly (readonly [hash: string, path: string])[] {
  const lastLine = String(readOwnFile(folder, ELEMENT_SCRIPT)).trimEnd().split('\n').at(-1) ?? ''
  const entries = lastLine.matchAll(/"([\da-f]{8})":"(stills\/own\/[\w-]{1,100}\.svg)"/g)
  return Array.from(entries, ([, hash = '', path = '']) => [hash, path])
}
