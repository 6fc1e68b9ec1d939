#!/usr/bin/env node
import { existsSync } from 'node:fs'
import { enableCompileCache } from 'node:module'
import { fileURLToPath } from 'node:url'

// A package that npm made from a git URL has no sources, but the release's command: see `tools/release/prepare.mjs`.
const PACKAGED_CLI = new URL('../package/etcdscope.js', import.meta.url)

if (existsSync(new URL('../tools', import.meta.url))) {
  // npm runs these scripts in the checkout's root, but their paths are relative to where the user is.
  const { npm_lifecycle_event: script = '', INIT_CWD } = process.env
  if (['embed', 'etcdscope'].includes(script) && INIT_CWD !== undefined) process.chdir(INIT_CWD)

  const { findBundle } = await import('../tools/build/node-bundle.mjs')
  const bundle = await findBundle('tools/build/checkout-cli.ts')
  // In the bundle's folder, the compiled code is deleted with it.
  enableCompileCache(fileURLToPath(new URL('compiled', bundle)))
  await import(bundle)
} else if (existsSync(PACKAGED_CLI)) {
  await import(PACKAGED_CLI.href)
} else {
  console.error(
    "etcdscope: npm did not build this package. Install it without --ignore-scripts, or from the release's tarball.",
  )
  process.exitCode = 1
}
