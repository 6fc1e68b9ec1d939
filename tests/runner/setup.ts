import fc from 'fast-check'

import { LANGS } from '../../src/web/i18n/catalogue.ts'
import { loadTexts } from '../../src/web/i18n/texts.ts'
import { FIRST_SEED, FUZZ_SCALE } from '../support/seeds.ts'

fc.configureGlobal({ seed: FIRST_SEED, numRuns: 100 * FUZZ_SCALE })

/** Tests speak every language at once; a page loads the one that it shows. */
await Promise.all(LANGS.map(loadTexts))
