import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTable,
} from '../../text-part.ts'
import { memberListParts } from '../phrases.ts'

export const networkCaptions = {
  partitioned: (e) => p`${b`The network splits:`} ${formatPartitionSides(e.groups)}.`,
  healed: () => p`${b`The network is whole again:`} no link is cut any more.`,
  'link-cut': (e) =>
    p`${b`The link from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is cut`}, in this direction only.`,
  'link-restored': (e) =>
    e.stillPartitioned
      ? p`${b`The link from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is restored`}, but the partition still lies between them.`
      : p`${b`The link from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} works again.`}`,
  /**
   * Only messages dropped by the user or sent from another cluster get a caption. Other losses are evident on the
   * stage.
   */
  dropped: (e) =>
    e.why === 'reader'
      ? p`${b`A message from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is dropped`} (${e.type}).`
      : e.why === 'stranger'
        ? p`${b`${memberTextPart(e.to)} ignores what ${memberTextPart(e.from)} sent`}: it belongs to another cluster.`
        : null,
} satisfies EventCaptionTable

function formatPartitionSides(
  groups: BrandedCaptionData<readonly (readonly string[])[]>,
): readonly RichTextPart[] {
  return groups.flatMap((group, i) => p`${i === 0 ? '' : ' apart from '}${memberListParts(group)}`)
}
