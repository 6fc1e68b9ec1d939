import type { TourCaptionFacts } from '../../../model/steps/tour.ts'
import {
  b,
  codeTextPart as key,
  memberTextPart as member,
  p,
  type StepCaptionTable,
} from '../../text-part.ts'

export const tourStepCaptions: StepCaptionTable<TourCaptionFacts> = {
  'tour-intro': ({ servers, leader }) =>
    p`${b`这是 etcd：${servers}台服务器，同一份数据。`}它们靠 Raft 保持一致。领导者${member(leader)}不断向其他服务器发送心跳。`,
  'tour-append': ({ word, leader }) =>
    p`${b`${key(word)}先到领导者那里。`}每一行是一台服务器的日志，${member(leader)}在自己的日志里追加一个条目。`,
  'tour-replicate': ({ word }) => p`${b`领导者把${key(word)}复制给其他服务器。`}每一台都先写入磁盘，再回复。`,
  'tour-commit': ({ word, quorum, servers }) =>
    p`${b`${servers}台里有${quorum}台就过半了，${key(word)}已提交。`}到这时，你的写入才算成功。`,
  'tour-ask-crash': ({ word, leader }) =>
    p`${b`每台服务器都有${key(word)}了。`}要是领导者${member(leader)}宕机了呢？`,
  'tour-timers': ({ old }) =>
    p`${b`${member(old)}宕机，心跳停了。`}每台服务器外面的圆环是它的选举计时器，时间越来越少。`,
  'tour-campaign': ({ candidate }) => p`${b`${member(candidate)}最先超时，发起选举。`}它请求其他服务器投票。`,
  'tour-elected': ({ word, leader }) =>
    p`${b`${member(leader)}得到过半选票，当选。`}新的领导者开始新的任期，换一种颜色，${key(word)}还在。`,
  'tour-wal': ({ word, member: name }) =>
    p`${b`在${member(name)}内部，${key(word)}没有因宕机丢失。`}它是预写式日志（WAL）里的一条记录，而 WAL 是磁盘上的文件。`,
  'tour-replay': ({ word, member: name }) =>
    p`${b`${member(name)}重启，重放 WAL。`}内存里的日志由此重建，${key(word)}也在其中。`,
  'tour-revision': ({ word }) =>
    p`${b`给${key(word)}写一个新值，什么也不会被覆盖。`}每次修改都有编号，叫作修订号，旧值仍然保留。`,
  'tour-read': ({ word, revision }) =>
    p`${b`所以过去的值也读得到。`}在修订号${revision}上，${key(word)}还是你写入的那个值。`,
  'tour-end': ({ word }) => p`${b`现在，集群交给你了。`}在“演示”里挑一个看看，或者试着让它忘掉${key(word)}。`,
}
