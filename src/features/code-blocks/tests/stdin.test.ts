import { expect, test } from 'vitest'

import { DocsPageSession } from '../worker/page-session.ts'
import { ENDED_INPUTS, EOF_ERRORS } from '../../../../tests/support/ended-input.ts'

test.each(EOF_ERRORS)('watch -i on %s reports the end of its input in a code block', (release, error) => {
  for (const text of [...ENDED_INPUTS, 'etcdctl watch -i <<EOF\nwatch a\nEOF']) {
    const session = new DocsPageSession([{ text, runnable: true, before: null }], release)
    expect(session.act({ action: 'run', block: 0 })[0]?.lines, text).toMatchObject([
      { pieces: [{ to: 'err', text: error }], exit: 3 },
    ])
  }
})
