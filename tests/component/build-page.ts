/**
 * Vitest's global setup for component tests. It bundles the page into one script, which each test runs again, so that a page
 * starts with fresh module state as it does in a browser. Importing the modules again would take a second each time.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build, type Plugin } from 'vite'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    /** The path of the bundled page. */
    pageScript: string
  }
}

/** Returns the teardown. */
export async function setup(project: TestProject): Promise<() => void> {
  const outDir = mkdtempSync(join(tmpdir(), 'etcdscope-page-'))
  const buildPage = async (): Promise<void> => {
    await build({
      root: project.config.root,
      configFile: false,
      publicDir: false,
      logLevel: 'error',
      plugins: [
        omitStylesAndWorkers(),
        project.vite.config.plugins.find(({ name }) => name === 'guide-chunks'),
      ],
      // React's development build is several times slower.
      define: { 'process.env.NODE_ENV': '"production"' },
      oxc: { jsx: { development: false } },
      build: {
        outDir,
        target: 'esnext',
        minify: false,
        sourcemap: true,
        reportCompressedSize: false,
        lib: { entry: 'src/web/app/main.tsx', formats: ['iife'], name: 'page', fileName: () => 'page.js' },
        rolldownOptions: { output: { strict: true, sourcemapExcludeSources: true } },
      },
    })
  }
  await buildPage()
  project.onTestsRerun(buildPage)
  project.provide('pageScript', join(outDir, 'page.js'))
  return () => rmSync(outDir, { recursive: true })
}

/** A CSS module maps each class to its own name, and a worker's URL stays that of its source file. */
function omitStylesAndWorkers(): Plugin {
  return {
    name: 'omit-styles-and-workers',
    enforce: 'pre',
    resolveId: { filter: { id: /\.css$/ }, handler: () => 'virtual:class-names' },
    load: {
      filter: { id: /^virtual:class-names$/ },
      handler: () => 'export default new Proxy({}, { get: (_, name) => name })',
    },
    transform: {
      filter: { code: 'new Worker(' },
      handler: (code) => ({ code: code.replaceAll('import.meta.url', 'location.href'), map: null }),
    },
  }
}
