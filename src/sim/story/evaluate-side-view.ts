import { toBinaryString } from '../../base/binary-string.ts'
import { encodeUtf8 } from '../../base/bytes.ts'
import { parseWalSegmentPath } from '../../etcd/wal/segment-name.ts'
import { StorySyntaxError } from '../../story/page.ts'
import type { StorySideViewSpec, WalExcerpt } from '../../story/side-view.ts'
import type { SimMember } from '../cluster/member.ts'
import type { Simulation } from '../cluster/simulation.ts'
import type { CaptionOutline } from './outline.ts'

/** The bytes that an excerpt has before and after its match. */
const CONTEXT_BYTES = 480

/** Completes a caption's `show` line with what it needs from the run. Throws `StorySyntaxError` if that is missing. */
export function evaluateSideView(
  { view, args, line }: CaptionOutline['shown'],
  sim: Simulation,
): StorySideViewSpec {
  if (view !== 'bytes') return { view, args }
  const [name = '', text = ''] = args
  const member = sim.members.find((one) => one.name === name)
  const excerpt = member === undefined ? null : findInWal(member, text)
  if (excerpt === null) throw new StorySyntaxError(line, `the WAL of ${name} does not contain "${text}"`)
  return { view, args, excerpt }
}

/** Searches a member's WAL segments for a text, as `grep` would. Returns the last match, or null. */
function findInWal({ disk }: SimMember, text: string): WalExcerpt | null {
  const wanted = toBinaryString(encodeUtf8(text))
  const segments = disk
    .paths()
    .filter((path) => parseWalSegmentPath(path) !== null)
    .map((path) => ({ path, content: toBinaryString(disk.read(path)) }))
  const last = segments.findLast(({ content }) => content.includes(wanted))
  if (last === undefined) return null
  const offset = last.content.lastIndexOf(wanted)
  const end = offset + wanted.length
  return {
    file: last.path.slice(last.path.lastIndexOf('/') + 1),
    offset,
    matches: segments.reduce((count, { content }) => count + content.split(wanted).length - 1, 0),
    before: last.content.slice(Math.max(0, offset - CONTEXT_BYTES), offset),
    match: wanted,
    after: last.content.slice(end, end + CONTEXT_BYTES),
  }
}
