import type { Plugin } from 'vite'

import { bundleScript, contentHashedFileName } from '../../../tools/build/bundle-script.ts'

/**
 * Builds `etcd-run.js`, which other sites load by that name, and the two scripts in `run/` that it loads on the first
 * click: the output panels, and a cluster with etcdctl.
 */
export const codeBlocks: Plugin = {
  name: 'code-blocks',
  apply: 'build',
  async generateBundle() {
    const emit = async (prefix: string, path: string): Promise<string> => {
      const source = await bundleScript(path)
      const fileName = contentHashedFileName(prefix, source)
      this.emitFile({ type: 'asset', fileName, source })
      return fileName
    }
    const panels = await emit('run/panels', 'features/code-blocks/embed/page-panels.ts')
    const cluster = await emit('run/cluster', 'features/code-blocks/worker/main.ts')
    const source = await bundleScript('features/code-blocks/embed/etcd-run.ts', {
      LATE_FILES: { panels, cluster },
    })
    this.emitFile({ type: 'asset', fileName: 'etcd-run.js', source })
  },
}
