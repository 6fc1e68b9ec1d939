import type { DiskCondition, DiskFault } from '../../model/frames/disk-faults.ts'
import {
  b,
  memberTextPart as name,
  p,
  type RichTextPart,
  type StateClaimTemplate,
  type BrandedCaptionString,
} from '../text-part.ts'

type Template = (member: BrandedCaptionString) => readonly RichTextPart[]

export const DISK_FAULTS: Readonly<Record<DiskFault, Template>> = {
  wiped: (member) =>
    p`${b`${name(member)} 的数据目录是空的。`}它的日志和投票都没了，等它试图重新加入时就会出问题。`,
  corrupt: (member) =>
    p`${b`${name(member)} 的 WAL 损坏了一个字节。`}etcd 只在重启时读取 WAL，在那之前不会有任何异常。`,
  tearing: (member) => p`${b`${name(member)} 下一次写入会断在半路。`}只有一半写到磁盘，就会断电。`,
  full: (member) =>
    p`${b`${name(member)} 的磁盘满了。`}它还能继续写入预分配的 WAL 文件，等到需要更多空间时就会退出。`,
  lying: (member) => p`${b`${name(member)} 的 fsync 在撒谎。`}它报告成功却没有落盘，要到宕机时才会暴露。`,
  torn: (member) =>
    p`${b`${name(member)} 的 WAL 末尾有半条记录。`}它从未确认过这次写入，所以重启时可以放心截掉。`,
  slow: (member) =>
    p`${b`${name(member)} 的磁盘很慢。`}每个条目都要先 fsync 才能回复，所以发给它的写入只能等待。`,
}

const WHILE_DOWN: Readonly<Partial<Record<DiskFault, Template>>> = {
  full: (member) => p`${b`${name(member)} 未运行，磁盘已满。`}它的数据完好，但要有空间才能继续运行。`,
  lying: (member) =>
    p`${b`${name(member)} 未运行，它的 fsync 在撒谎。`}那些谎称已落盘的条目，重启后都不在了。`,
}

const FAILURES: Readonly<Partial<Record<DiskFault, string>>> = {
  wiped: '没有原来的数据，无法重新加入',
  corrupt: '的 WAL 已损坏，无法启动',
}

export const diskCondition: StateClaimTemplate<DiskCondition> = (c) => {
  if (c.phase !== 'failed')
    return ((c.phase === 'down' && WHILE_DOWN[c.fault]) || DISK_FAULTS[c.fault])(c.member)
  const failure = (c.fault && FAILURES[c.fault]) ?? '因致命错误而停止'
  return p`${b`${name(c.member)} ${failure}。`}可以用新成员替换它，新成员会从领导者那里获得数据。`
}
