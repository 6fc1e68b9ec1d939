import { runBundled } from '../../tools/run-bundled.mjs'

await runBundled(new URL('../support/devtool.ts', import.meta.url))
