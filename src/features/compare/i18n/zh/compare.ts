import type { TranslatedCatalog } from '../../../../web/i18n/catalog.ts'
import type { texts as en } from '../en/compare.ts'

export const texts: TranslatedCatalog<typeof en> = {
  title: '两次运行',
  same: '种子一样，操作一样，只有一处不同。',
  close: '关闭 B',
  keep: '留下 B',
  keepHint: '接着看这一次运行。',
  noRun: '这样没法再来一遍：',

  setting: '换一个设置',
  rule: '去掉一条规则',
  preVote: (p) => (p.on ? '预投票：开' : '预投票：关'),
  checkQuorum: (p) => (p.on ? 'check-quorum：开' : 'check-quorum：关'),
  electionMs: (p) => `选举超时 ${p.ms} 毫秒`,
  members: (p) => `${p.n} 个成员`,
  release: (p) => `etcd ${p.release}`,
  anyRelease: '任选版本',
  everyRule: '规则都在',
  without: (p) => `去掉：${p.rules}`,
  back: (p) => `恢复：${p.rule}`,

  identical: '到目前为止，没有要紧的不同。',
  part: (p) => `从 ${p.at} 起不一样`,
  goThere: '去看分岔的地方',
  campaigns: (p) => `${p.member} 参选，任期 ${p.term}`,
  leads: (p) => `${p.member} 当选，任期 ${p.term}`,
  committed: (p) => `任期 ${p.term} 的条目 ${p.index} 已提交`,
  answered: (p) =>
    `${p.text} ${p.status === 'ok' ? '得到回复' : p.status === 'error' ? '被拒绝' : '没有等到回复'}`,
  later: (p) => `${p.words}，晚了 ${p.after}`,
  needsStory: '多数时候，少了这条规则看不出什么。',
  playStory: '看一次出事的',
  never: '没有这回事',

  figures: '两次运行的数字',
  upTo: (p) => `到 ${p.at} 为止`,
  leaders: '选出领导者的次数',
  leaderless: '没有领导者的时间',
  writes: '得到回复的写入',
  refused: '被拒绝的写入',
  unknown: '没等到回复的写入',
  written: '写进日志的字节',
  broken: '打破的承诺',
  lines: '两次运行里，谁在什么时候领导',
}
