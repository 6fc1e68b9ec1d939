/** The db close-up must tell the quota's story with its captions hidden. */
import { expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { listDrawnItems, type Mark } from '../../src/renderer/graphics/mark.ts'
import { findTextProblems, STAGES } from '../support/close-up-drawing.ts'
import { playStoryFigure } from '../support/figure-playback.ts'
import { findRoomProblems } from '../support/room-problems.ts'

const FIGURE = { width: 688, height: 360 }
const SIZES = [FIGURE, STAGES.desktop, STAGES.phone, { width: 320, height: 188 }]
const ERROR = 'etcdserver: mvcc: database space exceeded'

/** Plays a plain story with one step per item, and returns each step's frames in a figure, and any problems of room. */
async function film(quotaBytes: number, ...steps: readonly string[]) {
  const setup = `lab playground\nset quotaBytes=${quotaBytes}\nshow db n1`
  const blocks = steps.map(
    (lines, i) => `\`\`\`${i === 0 ? setup : 'lab'}\n${lines}\n\`\`\`\n\nStep ${i + 1}.`,
  )
  const films = new Map<string, (readonly Mark[])[]>()
  const problems = new Set<string>()
  const id = compressTextForUrl(['# The quota', ...blocks].join('\n\n'))
  await playStoryFigure({ kind: 'story', id }, 400, ({ label, draw }) => {
    films.set(label, [...(films.get(label) ?? []), draw(FIGURE, 'en', false).marks])
    for (const size of SIZES)
      for (const lang of LANGS) {
        const { marks } = draw(size, lang, false, true)
        for (const problem of [
          ...findRoomProblems(marks),
          ...findTextProblems(marks, { x: 0, y: 0, ...size }),
        ])
          problems.add(`${problem} (${label}, ${size.width} px, ${lang})`)
      }
  })
  return { films: [...films.values()], problems: [...problems] }
}

/** Returns what a reader can see in a frame. */
function read(marks: readonly Mark[]) {
  const items = listDrawnItems(marks)
  const textOf = (id: RegExp): string => items.find((item) => id.test(item.id))?.text ?? ''
  const line = marks.find(({ id }) => id === 'db:quota')!.x
  return {
    kB: Number(/\d+/.exec(textOf(/^db:size$/))),
    freePages: Number.parseInt(textOf(/^db:free$/)),
    line,
    isPastLine: items.some(({ kind, box }) => kind === 'db-page' && box.x + box.width > line),
    hasAlarm: marks.some(({ id }) => id === 'db:alarm:triangle') && textOf(/^db:alarm$/).includes('NOSPACE'),
    write: textOf(/^db:(refused|accepted)$/),
    hasTree: marks.some(({ id }) => id === 'db:root'),
  }
}

test('the file outgrows its quota, a write is refused, and three commands make writes work again', async () => {
  const { films, problems } = await film(
    60_000,
    'write 24 of 1500 bytes  # fails',
    'etcdctl put jam fig  # fails\netcdctl get nothing',
    'etcdctl compact 26',
    'etcdctl defrag --cluster',
    'etcdctl alarm disarm\netcdctl put jam fig',
  )
  const [grown, refused, compacted, defragmented, disarmed] = films.map((frames) => read(frames.at(-1)!))
  expect(read(films[0]![0]!)).toMatchObject({ isPastLine: false, hasAlarm: false })
  expect(new Set(films[0]!.map((marks) => read(marks).kB)).size).toBeGreaterThan(2)
  expect(grown).toMatchObject({ isPastLine: true, hasTree: false })
  expect(refused).toMatchObject({ hasAlarm: true, write: `put jam fig: ${ERROR}` })
  expect(films[2]!.some((marks) => marks.some(({ id }) => id.endsWith(':leaf:level')))).toBe(true)
  expect(compacted).toMatchObject({ kB: refused!.kB, isPastLine: true, hasAlarm: true, write: '' })
  expect(compacted!.freePages).toBeGreaterThan(refused!.freePages + 4)
  expect(defragmented).toMatchObject({ isPastLine: false, hasAlarm: true })
  expect(disarmed).toMatchObject({ isPastLine: false, hasAlarm: false, write: 'put jam fig: Saved' })
  expect(problems).toEqual([])
})

test('a write that is refused below the quota says what it costs, and the alarm stays while the member is down', async () => {
  const { films, problems } = await film(
    22_000,
    `etcdctl put blob ${'x'.repeat(2000)} --endpoints=127.0.0.1:2379  # fails\nwait 300ms`,
    'crash n1',
  )
  const [refused, down] = films.map((frames) => read(frames.at(-1)!))
  expect(refused).toMatchObject({ kB: 20, isPastLine: false, hasAlarm: true })
  expect(refused!.write).toContain(`${ERROR}: It needs 2.3 kB, and only 1.5 kB is left.`)
  expect(down).toMatchObject({ line: refused!.line, hasAlarm: true })
  expect(problems).toEqual([])
})

test('only a put that this member has applied is said to be saved', async () => {
  const readOnly = String.raw`printf '\nget city\n\n\n' | etcdctl txn`
  const { films } = await film(
    60_000,
    'etcdctl put jam fig',
    readOnly,
    'crash n1\nwait 4s\netcdctl put jam plum --endpoints=127.0.0.1:22379',
  )
  expect(films.map((frames) => read(frames.at(-1)!).write)).toEqual([
    'put jam fig: Saved',
    'put jam fig: Saved',
    '',
  ])
})

test('in the cluster view, the seats have whole names, and alarm list names the alarm', async () => {
  const lines =
    'set members=master-a,master-b,master-c\nset quota-backend-bytes=30000\nshow cluster\nspotlight quorum'
  const id = compressTextForUrl(
    `# A\n\n~~~lab playground\n${lines}\nwrite 18 of 2000 bytes # fails\nwait 1s\ncrash master-c\netcdctl alarm list\n~~~\n\nB.`,
  )
  let texts: (readonly string[])[] = []
  await playStoryFigure({ kind: 'story', id }, 400, ({ draw }) => {
    texts = [FIGURE, { width: 360, height: 480 }].map((size) =>
      draw(size, 'en', false).marks.flatMap((mark) => ('text' in mark ? `${mark.id} ${mark.text}` : [])),
    )
  })
  expect(texts).toHaveLength(2)
  for (const drawn of texts) {
    expect(drawn.filter((text) => /^seats:\d:name master-.$/.test(text))).toHaveLength(3)
    expect(drawn).toContainEqual(expect.stringContaining('Alarm: NOSPACE'))
  }
})
