import { minify } from '@swc/core'
import type { Plugin } from 'vite'

/** Compresses each chunk before Vite minifies it. SWC inlines functions and constants, which Vite's minifier leaves. */
export function compressPlugin(): Plugin {
  return {
    name: 'compress',
    renderChunk: {
      order: 'post',
      handler: async (code) =>
        (await minify(code, { module: true, ecma: 2020, compress: { passes: 2 } })).code,
    },
  }
}
