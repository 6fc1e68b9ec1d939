import type { TranslatedCatalog } from '../catalog.ts'
import type { loadingTexts as en } from '../en/loading.ts'

export const loadingTexts: TranslatedCatalog<typeof en> = {
  starting: '集群正在启动。',
  slow: '仍在加载。网络或设备较慢时需要多等一会儿。',
  failed: '页面加载失败。请检查网络后重新加载。',
}
