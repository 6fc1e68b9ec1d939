/** The entry point of the whole app, `index.html`. */
import * as features from '../../features/web.ts'
import * as featureTexts from '../../features/texts.ts'
import { installFeatureTexts } from '../../i18n/translator.ts'
import { canRunHere } from '../boot/handoff.ts'
import { UnsavedBar } from '../layouts/regions/UnsavedBar.tsx'
import { RunScreen } from '../layouts/RunScreen.tsx'
import { installFeatures, setPictureImporter } from '../session/pages/features.ts'
import { getPage } from '../session/pages/pages.ts'
import { useApp } from '../session/session-context.tsx'
import { FeatureSlot } from '../ui/shared/FeatureSlot.tsx'
import { loadDeferredComponents } from '../ui/kit/deferred-component.tsx'
import { removePosterWhenReady } from './remove-poster.ts'
import { startPage } from './start-page.tsx'

// Elsewhere, the boot script says why the page cannot run.
if (canRunHere()) {
  installFeatures(features)
  installFeatureTexts(featureTexts)
  setPictureImporter(() => import('../../features/pictures.ts'))
  // Under a poster, the controls and the fonts wait, so that they do not compete with the worker's download. Without one,
  // the boot script has requested the controls.
  const hasPoster = document.getElementById('poster') !== null
  const worker = Promise.resolve(hasPoster ? globalThis.etcdscopeBoot?.worker : null)
  const controls = worker.then(loadDeferredComponents)
  removePosterWhenReady(startPage(<CurrentPage />, hasPoster ? worker : controls), controls)
}

function CurrentPage() {
  const route = useApp((state) => state.route)
  return (
    <>
      <UnsavedBar />
      {getPage(route.page).render?.(route) ?? <RunScreen />}
      <FeatureSlot name="overlay" />
    </>
  )
}
