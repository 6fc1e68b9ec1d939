import { createRoot } from 'react-dom/client'

import * as features from '../../features/web.ts'
import * as featureTexts from '../../features/texts.ts'
import { canRunHere } from '../boot/handoff.ts'
import { withEmbedLocks } from '../session/methods/embed-locks.ts'
import { sleepWhileOffScreen } from '../session/activity.ts'
import { App } from './App.tsx'
import { removePosterWhenReady } from './remove-poster.ts'
import { createSessionFromUrl } from './open-page.ts'
import { installFeatures, setPictureImporter } from '../session/pages/features.ts'
import { installFeatureTexts, loadFirstLanguage } from '../../i18n/translator.ts'
import './tokens.css'
import './page.css'

// Elsewhere, the boot script says that the page needs a web server.
if (canRunHere()) start()

function start(): void {
  installFeatures(features)
  installFeatureTexts(featureTexts)
  setPictureImporter(() => import('../../features/pictures.ts'))
  const root = document.getElementById('root')
  if (root === null) throw new Error('index.html has a #root')
  const reactRoot = createRoot(root)
  const session = withEmbedLocks(createSessionFromUrl())
  const render = (): void => reactRoot.render(<App session={session} />)
  const { lang, embed } = session.store.getState().view
  // Without any language there is nothing to render. The boot script reports the failure.
  loadFirstLanguage(lang).then(render, () => undefined)
  removePosterWhenReady(root, session)
  if (embed !== null) sleepWhileOffScreen()
}
