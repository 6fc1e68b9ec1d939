import { runBundled } from './run-bundled.mjs'

await runBundled(new URL('../tests/support/devtool.ts', import.meta.url))
