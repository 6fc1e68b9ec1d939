import type { Lang } from '../../base/lang.ts'

/** Texts that the boot script shows before the message catalogs have loaded. */
export const LOADING_TEXTS: Readonly<Record<Lang, Readonly<Record<'starting' | 'slow' | 'failed', string>>>> =
  {
    en: {
      starting: 'The cluster is starting.',
      slow: 'Still loading. This can take a while on a slow connection or device.',
      failed: 'The page could not be loaded. Check your connection and reload.',
    },
    zh: {
      starting: '集群正在启动。',
      slow: '仍在加载。网络或设备较慢时需要多等一会儿。',
      failed: '页面加载失败。请检查网络后重新加载。',
    },
  }
