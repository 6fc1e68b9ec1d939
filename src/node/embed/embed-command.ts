/** `etcdscope embed`: writes the files that a documentation site needs for its figures. See `docs/embed.md`. */
import { resolve } from 'node:path'

import { defined } from '../../base/assert.ts'
import { usageError, type CommandIo } from '../cli/args.ts'
import { expandWildcards } from '../cli/expand-wildcards.ts'
import type { CliCommandSpec } from '../cli/program.ts'
import {
  ELEMENT_SCRIPT,
  getOwnStillPath,
  listFolderStories,
  listNamesOfId,
  readOwnStills,
  supplyOwnStills,
  type FolderStory,
} from './folder-stories.ts'
import { formatInstructions } from './instructions.ts'
import { readManifest, replaceOwnFiles, type Files } from './owned-folder.ts'
import { UsageError } from './usage-error.ts'

/** The part of the folder that is the same for every site. A checkout builds it, and the release's package contains it. */
export interface Player {
  /** The element, its frame and workers, and the demos and playgrounds with their stills. */
  readonly files: Files
  /** The checkout or the installed package, either of which has `docs/` and `hugo/`. */
  readonly root: string
}

interface EmbedArgs {
  readonly dir: string
  /** The stories to add or draw again. */
  readonly names: readonly string[]
  readonly removals: readonly string[]
}

export function createEmbedCommand(loadPlayer: () => Player | Promise<Player>): CliCommandSpec {
  return {
    usage: 'embed <dir> [stories...]',
    description:
      'Write the player, the playground and all demos into a folder of your site. Name a built-in story to add it, ' +
      'or your own Markdown file to check it and draw its still. The stories that are already there stay.',
    options: { '--remove <story>': "remove a story's files from the folder; repeatable" },
    examples: ['embed static/etcdscope', 'embed static/etcdscope two-leaders static/stories/*.md'],
    run: async ({ positional: [dir = '', ...stories], flags }, io) => {
      const names = expandWildcards(stories)
      try {
        io.out(`${await embed({ dir, names, removals: flags.get('remove') ?? [] }, loadPlayer, io)}\n`)
        return 0
      } catch (error) {
        // A system error, such as a folder without write permission, explains itself too.
        if (error instanceof UsageError || (error instanceof Error && 'syscall' in error))
          return usageError(io, error.message)
        throw error
      }
    },
  }
}

/** Runs the command, and returns what it prints. */
async function embed(
  { dir, names, removals }: EmbedArgs,
  loadPlayer: () => Player | Promise<Player>,
  { progress }: CommandIo,
): Promise<string> {
  if (dir === '') throw new UsageError('Name the folder to write to.')
  const folder = resolve(dir)
  // Fail before the slow parts, if possible.
  readManifest(folder)
  // The other commands do not need the renderer, which this imports.
  const loadStories = () => import('./stories.ts')
  const named = names.length === 0 ? [] : await (await loadStories()).findStories(names, folder)
  // The build takes a while, and reports nothing. The timer fires between its steps.
  const timer = setInterval(() => progress?.('Building the player'), 500)
  const player = await Promise.resolve()
    .then(loadPlayer)
    .finally(() => clearInterval(timer))

  const present = listFolderStories(folder, player.files)
  const removed = new Map(removals.map((name) => [name, findRemoval(name, folder, present)]))
  const namedPaths = named.flatMap(({ files }) => files.map(([path]) => path))
  const staying = present.filter(
    (story) => ![...removed.values()].includes(story) && !namedPaths.some((path) => story.files.has(path)),
  )
  const stories = [...named]
  const authors: FolderStory[] = []
  for (const story of staying) {
    const builtIn = story.name === null ? null : await (await loadStories()).findBuiltInByName(story.name)
    if (builtIn === null) authors.push(story)
    else stories.push(builtIn)
  }

  const files = new Map([...player.files, ...authors.flatMap((story) => [...story.files])])
  // A still that is drawn again gets a new entry, so that an edited story never shows its old one.
  const stills = Object.fromEntries(readOwnStills(folder).filter(([, path]) => files.has(path)))
  const report: string[] = []
  for (const [i, story] of stories.entries()) {
    progress?.(`Drawing story ${i + 1} of ${stories.length}: ${story.label}`)
    const notes = story.verify()
    for (const [path, render] of story.files) files.set(path, render())
    if (story.own !== null) stills[story.own.hash] = story.own.stillPath
    const still = story.own === null ? '' : `: ${story.own.stillPath}`
    report.push(`Drew the still of ${story.label}${still}`)
    report.push(...notes.map((note) => `  ${note}`))
  }
  report.push(...authors.map(describeAuthorsStory))
  for (const [name, story] of removed) {
    if ([...story.files.keys()].some((path) => files.has(path)))
      throw new UsageError(`Nothing was written, because ${name} is needed by a story that stays.`)
    report.push(`Removed ${name}`)
  }
  const script = defined(files.get(ELEMENT_SCRIPT), 'the player has a script')
  const inputs = named.flatMap(({ own }) => own?.file ?? [])
  replaceOwnFiles(folder, files.set(ELEMENT_SCRIPT, supplyOwnStills(script, stills)), inputs)

  const bytes = [...files.values()].reduce((sum, content) => sum + Buffer.byteLength(content), 0)
  report.push(`${dir} is up to date, with ${files.size + 1} files (${(bytes / 1e6).toFixed(1)} MB).`)
  return `${formatInstructions(folder, player.root, named)}\n\n${report.join('\n')}`
}

/**
 * Returns the story that `--remove` names, or throws `UsageError`.
 * @param name An ID, the path of an own story, which may no longer exist, or the path of a still as the command prints it.
 */
function findRemoval(name: string, folder: string, present: readonly FolderStory[]): FolderStory {
  const [found] = [
    ...listNamesOfId(name).flatMap((one) => present.filter((story) => story.name === one)),
    ...present.filter(({ files }) => files.has(name) || files.has(getOwnStillPath(folder, resolve(name)))),
  ]
  if (found === undefined) throw new UsageError(`There is no story "${name}" to remove in this folder.`)
  return found
}

/** Reports on a story that is kept as it is, because it was not named and is not built in. */
function describeAuthorsStory({ files }: FolderStory): string {
  return `Kept your still ${[...files.keys()].filter((path) => path.endsWith('.svg')).join(', ')}`
}
