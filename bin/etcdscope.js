#!/usr/bin/env node
import { findCliBundle } from '../tools/build/cli-bundle.mjs'

// npm runs these scripts in the checkout's root, but their paths are relative to where the user is.
const { npm_lifecycle_event: script = '', INIT_CWD } = process.env
if (['embed', 'etcdscope'].includes(script) && INIT_CWD !== undefined) process.chdir(INIT_CWD)

await import(await findCliBundle())
