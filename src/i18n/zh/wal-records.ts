import type { TranslatedCatalog } from '../catalog.ts'
import type { texts as en } from '../en/wal-records.ts'

export const texts: TranslatedCatalog<typeof en> = {
  entry: (p) => `条目 ${p.index}，任期 ${p.term}`,
  state: (p) => `硬状态：任期 ${p.term}，投票 ${p.vote}，提交到 ${p.commit}`,
  snapshot: (p) => `快照，到条目 ${p.index}，任期 ${p.term}`,
  metadata: '元数据：成员与集群',
  crc: (p) => `上一段末尾的 CRC：${p.crc}`,
  unknown: '读不出来的记录',
  damaged: '已损坏',
  buffered: '还没 fsync',
  durable: '已落盘',
  committed: '已落盘，已提交',
  applied: '已提交，已应用',
  overwritten: '被后面的记录取代',
  position: (p) => `@${p.offset} · ${p.bytes} B`,
  nobody: '无',
  previous: '前一条记录',
  next: '后一条记录',
  hex: '字节',
  fields: '字段',
  frame: (p) =>
    p.pad === 0
      ? `${p.record} B，不用填充：正好停在 8 的倍数上`
      : `${p.record} B，再填 ${p.pad} B，凑成 8 的倍数`,
  padBits: (p) => `最高字节 ${p.top}，是 0x80 加上填充的长度`,
  padNone: '最高字节是 0',
  chainHolds: (p) => `${p.before} → ${p.crc}，校验链接得上`,
  chainBreaks: (p) => `记录里写的是 ${p.crc}，和前面的 ${p.before} 接不上`,
  moreBytes: (p) => `……还有 ${p.n} 字节`,
}
