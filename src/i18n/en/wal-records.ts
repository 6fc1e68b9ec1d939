export const texts = {
  entry: (p: { index: number; term: number }) => `Entry ${p.index}, term ${p.term}`,
  state: (p: { term: number; vote: string; commit: number }) =>
    `Hard state: term ${p.term}, vote ${p.vote}, commit ${p.commit}`,
  snapshot: (p: { index: number; term: number }) => `Snapshot at ${p.index}, term ${p.term}`,
  metadata: 'Metadata: member and cluster',
  crc: (p: { crc: string }) => `CRC of the previous segment: ${p.crc}`,
  unknown: 'Unreadable record',
  damaged: 'corrupt',
  buffered: 'not yet fsynced',
  durable: 'durable',
  committed: 'durable, committed',
  applied: 'committed and applied',
  overwritten: 'replaced by a later record',
  position: (p: { offset: number; bytes: number }) => `@${p.offset} · ${p.bytes} B`,
  nobody: 'none',
  previous: 'Previous record',
  next: 'Next record',
  hex: 'Bytes',
  fields: 'Fields',
  frame: (p: { record: number; pad: number }) =>
    p.pad === 0
      ? `${p.record} B, no padding: it ends on a multiple of 8`
      : `${p.record} B, ${p.pad} B of padding to a multiple of 8`,
  padBits: (p: { top: string }) => `The top byte ${p.top} is 0x80 plus the padding`,
  padNone: 'The top byte is 0',
  chainHolds: (p: { before: string; crc: string }) => `${p.before} → ${p.crc}, the chain is valid`,
  chainBreaks: (p: { before: string; crc: string }) => `the stored ${p.crc} does not follow from ${p.before}`,
  moreBytes: (p: { n: number }) => `… and ${p.n} more bytes`,
} as const
