import fc from 'fast-check'
import { beforeAll, expect } from 'vitest'

import * as pictures from '../../src/features/pictures.ts'
import * as codecs from '../../src/features/codecs.ts'
import { LANGS } from '../../src/base/lang.ts'
import '../../src/i18n/translator.ts'
import { caseCount } from './scale.ts'
import { FIRST_FUZZ_SEED } from './seeds.ts'
import { loadTranslations } from '../../src/i18n/texts.ts'
import { installCodecs } from '../../src/model/application.ts'
import { installPictures } from '../../src/renderer/close-up/revisions/picture.ts'

installCodecs(codecs)
installPictures(pictures)

fc.configureGlobal({ seed: FIRST_FUZZ_SEED, numRuns: caseCount(100) })

// Vitest's own comparison takes microseconds per byte.
expect.addEqualityTesters([
  (a: unknown, b: unknown) =>
    a instanceof Uint8Array && b instanceof Uint8Array && a.constructor === b.constructor
      ? Buffer.compare(a, b) === 0
      : undefined,
])

/** Load all languages up front. A page loads only the one that it shows. */
const loadAllLanguages = () => Promise.all(LANGS.map(loadTranslations))
await loadAllLanguages()
// A test file's imports may have declared more texts.
beforeAll(loadAllLanguages)
