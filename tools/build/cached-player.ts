import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { deserialize, serialize } from 'node:v8'

import type { Player } from '../../src/node/embed/embed-command.ts'
import {
  createWritableFolder,
  getCacheFolder,
  hashFiles,
  listFiles,
  replaceSiblings,
  writeWholeFile,
} from '../../src/node/checkout-cache.mjs'

/** Returns a checkout's player. Builds it if a file at the top level or in a source folder has changed since the last call. */
export async function loadPlayer(
  root = fileURLToPath(new URL('../..', import.meta.url)),
  build = async (): Promise<Player> => (await import('./player.ts')).buildPlayer(),
): Promise<Player> {
  const topFiles = readdirSync(root, { withFileTypes: true }).filter((entry) => entry.isFile())
  const sources = [
    ...topFiles.map(({ name }) => name),
    ...listFiles(root, ['guide', 'public', 'src', 'tools']),
  ]
  const cached = join(getCacheFolder(root, 'player'), hashFiles(root, sources))
  const file = join(cached, 'player.v8')
  if (existsSync(file)) return deserialize(readFileSync(file)) as Player
  const player = await build()
  const folder = createWritableFolder(root, cached)
  replaceSiblings(folder)
  writeWholeFile(join(folder, 'player.v8'), serialize(player))
  return player
}
