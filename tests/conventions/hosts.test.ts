import { expect, test } from 'vitest'

import { FILES, read } from '../support/repository.ts'

/** Reads a figure's settings from the view or the URL, as `view.embed` and `{ embed } = view` do. */
const READS_EMBED =
  /\b(view|url|state)\.embed\b|\bembed [!=]== null|\bembed(: settings)?[ ,][^\n]*\} = [\w.()]*\bview\b/

/** The only files that may ask whether they run in a figure, each with its reason. All others read `Capabilities`. */
const ALLOWED = {
  'app/open-page.ts': 'creates the session, and knows that a figure’s URL lacks the reader’s actions',
  'app/page-url.ts': 'gives a figure’s URL other defaults',
  'app/router.ts': 'never writes a figure’s URL, and reloads when its settings change',
  'layouts/EmbedScreen.tsx': 'lays out the parts that the author chose',
  'session/capabilities.ts': 'answers for all others',
  'session/embed/embed-player.ts': 'starts a figure over',
  'session/story/compile-story.ts': 'cuts a story to the figure’s clip and speed',
  'session/story/story-actor.ts': 'hands those settings to the compiler and the loader',
  'session/url/format-url.ts': 'writes the settings',
  'session/url/parse-url.ts': 'reads the settings',
  'session/url/plan-url.ts': 'opens no panel in a figure',
  'session/url/session-link.ts': 'links to a figure as it is now',
  'ui/embed/EmbedCaption.tsx': 'reserves room for the captions of the clip',
}

test('only the code that builds a figure asks whether it runs in one', () => {
  const files = FILES.filter((file) => /^src\/(web|features)\/.*(?<!\.test|\.spec)\.tsx?$/.test(file))
  const asking = files.filter((file) => READS_EMBED.test(read(file)))
  expect(asking.map((file) => file.replace('src/web/', '')).toSorted()).toEqual(Object.keys(ALLOWED))
})
