import type { TranslatedCatalog } from '../catalog.ts'
import type { loadingTexts as en } from '../en/loading.ts'

export const loadingTexts: TranslatedCatalog<typeof en> = {
  starting: '集群正在启动。',
  slow: '仍在加载。网络或设备较慢时需要多等一会儿。',
  failed: '页面的一部分加载失败，请检查网络。',
  retry: '重试',
  dismiss: '关闭提示',
  needsServer: 'etcdscope 需要通过 Web 服务器访问，无法从本地文件或没有 allow-same-origin 的 iframe 中运行。',
}
