import { test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { expectStoriesToShowSubjects } from '../support/page/every-story.ts'
import { PHONE } from '../support/page/open-page.ts'

test.each(LANGS)('every step of every story shows its subject on a phone (%s)', (lang) =>
  expectStoriesToShowSubjects(PHONE, lang),
)
