#!/usr/bin/env node
import { runBundled } from '../scripts/run-bundled.mjs'

await runBundled(new URL('../src/cli/start.ts', import.meta.url))
