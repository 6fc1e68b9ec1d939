import type { Plugin } from 'vite'

import { bundleScript, contentHashedFileName } from './bundle-script.ts'

/**
 * Builds `etcd-run.js`, which other sites load by that name, and the two scripts in `run/` that it loads on the first
 * click: the output panels, and a cluster with etcdctl.
 */
export function codeBlocksPlugin(): Plugin {
  return {
    name: 'docs-run',
    apply: 'build',
    async generateBundle() {
      const emit = async (prefix: string, path: string): Promise<string> => {
        const source = await bundleScript(path)
        const fileName = contentHashedFileName(prefix, source)
        this.emitFile({ type: 'asset', fileName, source })
        return fileName
      }
      const panels = await emit('run/panels', 'embed/code-blocks/page-panels.ts')
      const cluster = await emit('run/cluster', 'worker/docs-run.ts')
      const source = await bundleScript('embed/code-blocks/etcd-run.ts', { LATE_FILES: { panels, cluster } })
      this.emitFile({ type: 'asset', fileName: 'etcd-run.js', source })
    },
  }
}
