#!/usr/bin/env node
import { runBundled } from '../tools/run-bundled.mjs'

await runBundled(new URL('../src/node/cli/start.ts', import.meta.url))
