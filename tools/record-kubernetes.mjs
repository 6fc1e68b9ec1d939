import { runBundled } from './run-bundled.mjs'

await runBundled(new URL('kubernetes/record.ts', import.meta.url))
