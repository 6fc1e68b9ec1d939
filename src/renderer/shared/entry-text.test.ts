import { expect, test } from 'vitest'

import { createCatalogTranslator } from '../../i18n/translator.ts'
import { KEEP_NAMES } from '../../model/frames/short-names.ts'
import type { EntryView } from '../../model/frames/world.ts'
import type { DrawInputs } from './draw-context.ts'
import { entryLabels } from './entry-text.ts'
import { logCellMarks } from './log-cell.ts'

test.each<[Partial<EntryView>, string]>([
  [{ kind: 'put', key: '/app/release', value: 'v2' }, '…release=v2'],
  [{ kind: 'put', key: 'city', value: 'amsterdam' }, 'city=amste…'],
  [{ kind: 'conf-change', value: 'removed', subject: 'etcd-fra-3' }, 'remove …3'],
])('a narrow row keeps what tells %j from its neighbors: %s', (entry, expected) => {
  const context = {
    t: createCatalogTranslator('picture', 'en'),
    world: { members: [{ name: 'etcd-fra-1' }, { name: 'etcd-fra-2' }] },
    shorten: KEEP_NAMES,
    has: () => true,
  } as unknown as DrawInputs
  const labels = entryLabels(entry as EntryView, context)
  const text = { layout: 'row', index: '', labels, isData: true, isFaint: false, fontSize: 10 } as const
  const marks = logCellMarks('row', { width: 70, height: 16 }, { color: 1, hatch: 0, filled: 1, text })
  expect(marks.at(-1)).toMatchObject({ text: expected })
})
