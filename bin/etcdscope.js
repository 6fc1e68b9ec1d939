#!/usr/bin/env node
import '../tools/load-typescript.mjs'

// A static import would be loaded before the hook is registered.
await import('../src/node/cli/start.ts')
