/** The entry point of the whole app, `index.html`. */
import * as features from '../../features/web.ts'
import * as featureTexts from '../../features/texts.ts'
import { installFeatureTexts } from '../../i18n/translator.ts'
import { canRunHere } from '../boot/handoff.ts'
import { RunScreen } from '../layouts/RunScreen.tsx'
import { installFeatures, setPictureImporter } from '../session/pages/features.ts'
import { getPage } from '../session/pages/pages.ts'
import { useApp } from '../session/session-context.tsx'
import { FeatureSlot } from '../ui/shared/FeatureSlot.tsx'
import { loadDeferredComponents } from '../ui/kit/deferred-component.tsx'
import { removePosterWhenReady } from './remove-poster.ts'
import { startPage } from './start-page.tsx'

// Elsewhere, the boot script says that the page needs a web server.
if (canRunHere()) {
  installFeatures(features)
  installFeatureTexts(featureTexts)
  setPictureImporter(() => import('../../features/pictures.ts'))
  const controls = loadDeferredComponents()
  // A poster stands in for the controls while the cluster starts. Without one, the boot script has requested them.
  const waitsFor = document.getElementById('poster') === null ? controls : undefined
  removePosterWhenReady(startPage(<CurrentPage />, waitsFor), controls)
}

function CurrentPage() {
  const route = useApp((state) => state.route)
  return (
    <>
      {getPage(route.page).render?.(route) ?? <RunScreen />}
      <FeatureSlot name="overlay" />
    </>
  )
}
