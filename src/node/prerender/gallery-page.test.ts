import { expect, test } from 'vitest'

import { LANGS } from '../../base/lang.ts'
import { isArticleFigure, isDemo, isFaqEntry } from '../../story/story-ref.ts'
import { readGuide } from '../read-guide.ts'
import { buildGalleryPage } from './gallery-page.ts'
import { DEMO_IDS } from '../../../tests/support/demos.ts'

test.each(LANGS)(
  'the gallery lists the playgrounds, the demos, then every story that Learn lists, once each (%s)',
  (lang) => {
    const guide = readGuide(lang)
    const listed = [...buildGalleryPage(guide).body.html.matchAll(/data-figure="(\w+)=([^"]*)"/g)].map(
      ([, kind, id = '']) => (kind === 'playground' ? kind : kind === 'scene' ? id : `${kind}-${id}`),
    )
    const stories = [...guide.cards.values()].filter(
      ({ name, links }) => links === null && !isDemo(name) && !isFaqEntry(name) && !isArticleFigure(name),
    )
    expect(listed.slice(0, 5)).toEqual(Array(5).fill('playground'))
    expect(listed.slice(5, 5 + DEMO_IDS.length)).toEqual(DEMO_IDS.map((id) => `demo-${id}`))
    expect(listed.slice(5 + DEMO_IDS.length).sort()).toEqual(stories.map(({ name }) => name).sort())
  },
)
