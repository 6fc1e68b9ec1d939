import { test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { expectStoriesToShowSubjects } from '../support/page/every-story.ts'
import { DESKTOP } from '../support/page/open-page.ts'

test.each(LANGS)('every step of every story shows its subject on a desktop (%s)', (lang) =>
  expectStoriesToShowSubjects(DESKTOP, lang),
)
