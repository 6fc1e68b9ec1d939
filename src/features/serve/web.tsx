import { loadLazyTexts } from '../../i18n/translator.ts'
import type { WebFeature } from '../../web/session/pages/features.ts'
import { lazyComponent } from '../../web/ui/kit/lazy-component.tsx'
import { LIVE_URL_KEY } from './model/constants.ts'

export const serve: WebFeature = {
  liveRun: {
    urlKey: LIVE_URL_KEY,
    follow: async (session) => {
      const [{ followLiveSession }] = await Promise.all([import('./web/live-session.ts'), loadLazyTexts()])
      followLiveSession(session)
    },
  },
  slots: {
    'live-title': lazyComponent(async () => (await import('./web/LiveStatus.tsx')).LiveStatus),
    'live-help': lazyComponent(async () => (await import('./web/ConnectHelp.tsx')).ConnectHelp),
  },
}
