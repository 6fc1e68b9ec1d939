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
  partitioned: (e) => p`${b`The network is partitioned.`} It separates ${formatPartitionSides(e.groups)}.`,
  healed: () => p`${b`The network is healed.`} No link is cut anymore.`,
  'link-cut': (e) =>
    p`${b`The link from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is cut.`} This affects only that direction.`,
  'link-restored': (e) =>
    e.stillPartitioned
      ? p`${b`The link from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is restored.`} The partition still separates them.`
      : p`${b`The link from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is restored.`}`,
  /**
   * Only messages dropped by the user, sent from another cluster or to an old address get a caption. Other losses are evident on the
   * stage.
   */
  dropped: (e) =>
    e.why === 'user'
      ? p`${b`A message from ${memberTextPart(e.from)} to ${memberTextPart(e.to)} is dropped`} (${e.type}).`
      : e.why === 'cluster-mismatch'
        ? p`${b`${memberTextPart(e.to)} ignores ${memberTextPart(e.from)}’s message.`} It comes from another cluster.`
        : e.why === 'address'
          ? p`${b`${memberTextPart(e.from)} cannot reach ${memberTextPart(e.to)}.`} Each dials the address in its member list, where the other no longer listens.`
          : null,
} satisfies EventCaptionTable

function formatPartitionSides(
  groups: BrandedCaptionData<readonly (readonly string[])[]>,
): readonly RichTextPart[] {
  return groups.flatMap((group, i) => p`${i === 0 ? '' : ' from '}${memberListParts(group)}`)
}
