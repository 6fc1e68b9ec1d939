/** The entry point of the release's `etcdscope`, which `write-package.ts` bundles into the package's root. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { runCliAsProcess, runCliProgram } from '../../src/node/cli/program.ts'
import { STORY_COMMAND } from '../../src/node/cli/story-command.ts'
import { createEmbedCommand, type Player } from '../../src/node/embed/embed-command.ts'
import { listFilesRecursively } from '../../src/node/list-files.mjs'

await runCliAsProcess((argv, io) => {
  const description = 'Put a simulated etcd cluster in your documentation.'
  const commands = [createEmbedCommand(readPlayer), STORY_COMMAND]
  return runCliProgram({ name: 'etcdscope', description, commands, prepare }, argv, io)
})

async function prepare(): Promise<void> {
  await (await import('../../src/node/prerender/site-files.ts')).prepareRendering()
}

function readPlayer(): Player {
  const root = fileURLToPath(new URL('.', import.meta.url))
  const paths = listFilesRecursively(join(root, 'player')).sort()
  return { files: new Map(paths.map((path) => [path, readFileSync(join(root, 'player', path))])), root }
}
