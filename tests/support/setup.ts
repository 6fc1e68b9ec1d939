import * as fc from 'fast-check'
import { expect } from 'vitest'

import * as pictures from '../../src/features/pictures.ts'
import * as codecs from '../../src/features/codecs.ts'
import * as featureTexts from '../../src/features/texts.ts'
import { caseCount } from './scale.ts'
import { FIRST_FUZZ_SEED } from './seeds.ts'
import { installFeatureTexts, loadAllLanguages } from '../../src/i18n/translator.ts'
import { installCodecs } from '../../src/model/application.ts'
import { installPictures } from '../../src/renderer/close-up/revisions/application-pictures.ts'

installCodecs(codecs)
installPictures(pictures)

// Node has these too: one warns when it is used, and the other would carry values from one test to the next.
for (const name of ['localStorage', 'sessionStorage']) Reflect.deleteProperty(globalThis, name)

fc.configureGlobal({ seed: FIRST_FUZZ_SEED, numRuns: caseCount(100) })

// Vitest's own comparison takes microseconds per byte.
expect.addEqualityTesters([
  (a: unknown, b: unknown) =>
    a instanceof Uint8Array && b instanceof Uint8Array && a.constructor === b.constructor
      ? Buffer.compare(a, b) === 0
      : undefined,
])

installFeatureTexts(featureTexts)
await loadAllLanguages()
