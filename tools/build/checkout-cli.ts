/** The entry point of a checkout's `etcdscope`, which `bin/etcdscope.js` bundles and starts. */
import { main } from '../../src/node/cli/main.ts'
import { runCliAsProcess } from '../../src/node/cli/program.ts'
import { createEmbedCommand } from '../../src/node/embed/embed-command.ts'

// A checkout has no prebuilt player.
const embed = createEmbedCommand(async () => (await import('./cached-player.ts')).loadPlayer())

await runCliAsProcess((argv, io) => main(argv, io, [embed]))
