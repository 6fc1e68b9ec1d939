import type { PredictedRepair } from '../../../../model/raft-logs/elections.ts'
import { MAX_ENTRIES, MAX_NAME_LENGTH, MAX_ROWS, MAX_TERM } from '../../../../model/raft-logs/table.ts'
import type { Catalog } from '../../../../i18n/catalog.ts'

const entries = (from: number, to: number): string => (from === to ? `条目 ${from}` : `条目 ${from} 到 ${to}`)
const losses = (repairs: readonly PredictedRepair[]): string =>
  repairs.length === 0
    ? '没有条目被截掉'
    : repairs.map(({ name, keeps, loses }) => `${name} 失去${entries(keeps + 1, keeps + loses)}`).join('，')

const logTable: Catalog<'logTable'> = {
  intro: '一行是一台服务器，一个数字是一个条目的任期。可以直接修改，也可以选一个例子。',
  assumedPrefix: (p) => `你的表从索引 ${p.first} 开始。这里假定每台服务器都有之前的条目，任期都是 1。`,
  asText: '输入文本',
  textLabel: '表格的文本形式',
  textHint: '每行一台服务器：名字、冒号、各条目的任期。还可以写：',
  figure: (n) => `图 ${n}`,
  random: '随机练习',
  undo: '恢复我的表格',
  error: (error) => {
    if (error.why === 'empty') return '表格是空的：每行写一台服务器，例如“a: 1 1 2”。'
    const row = `第 ${error.row} 行${error.name === null ? '' : `（${error.name}）`}`
    switch (error.why) {
      case 'no-colon':
        return `${row}要以名字和冒号开头，例如“a: 1 1 2”。`
      case 'header-or-server':
        return `${row}可能是表头，也可能是服务器：如果是表头，请清空第一格，其余各格依次写 1、2、3；如果是服务器，请在名字后面加冒号。`
      case 'bad-name':
        return `${row}以“${error.text}”开头，但名字只能是 1 到 ${MAX_NAME_LENGTH} 个英文字母或数字。`
      case 'same-name':
        return `${row}和前面的行重名了。`
      case 'too-many-rows':
        return `${row}超出了上限：最多 ${MAX_ROWS} 台服务器。`
      case 'too-many-entries':
        return `${row}超过了 ${MAX_ENTRIES} 个条目。`
      case 'bad-term':
        return `${row}里的“${error.text}”不是任期：任期是 1 到 ${MAX_TERM} 的整数。`
      case 'bad-option':
        return `${row}里的选项“${error.text}”无效，只能写“down”“term N”和“commit N”。`
      case 'term-too-low':
        return `${row}有任期 ${error.limit} 的条目，当前任期不能比它小。`
      case 'commit-too-high':
        return `${row}的日志只到 ${error.limit}，提交索引不能超过它。`
    }
  },

  grid: '日志',
  server: '服务器',
  name: '名字',
  term: '任期',
  down: '宕机',
  rowState: ({ isDown, currentTerm, commitIndex }) =>
    [
      ...(isDown ? ['宕机'] : []),
      ...(currentTerm === undefined ? [] : [`任期 ${currentTerm}`]),
      ...(commitIndex === undefined ? [] : [`提交到 ${commitIndex}`]),
    ].join('，'),
  entry: (name, index, term) => `${name}，条目 ${index}，任期 ${term}`,
  append: (name) => `给 ${name} 追加条目`,
  marks: { safe: '不会丢失', lost: '会被截掉', compared: '正在比较', violation: '违反了规则' },
  addServer: '添加服务器',
  removeServer: '移除服务器',
  removeEntry: '删除条目',
  done: '完成',
  editHint: '选中条目或名字即可修改。',

  votesHead: '能得到谁的票',
  electedHead: (needed, of) => `能当选吗？${of} 票中需要 ${needed} 票`,
  wins: (wins) => (wins ? '能' : '不能'),
  votes: (n) => `，${n} 票`,
  run: (name) => `让 ${name} 参选`,
  vote: ({ candidate, end, term }, { voter, voterEnd, isGranted, decidedBy }) => {
    const verdict = `${voter} ${isGranted ? '投票给' : '拒绝'} ${candidate}`
    if (decidedBy === 'self') return `${candidate} 投票给自己。`
    if (decidedBy === 'current-term') return `${verdict}：${voter} 的任期已经超过 ${term}。`
    if (end.index === 0 || voterEnd.index === 0)
      return `${verdict}：${voterEnd.index === 0 ? voter : candidate} 的日志是空的。`
    if (decidedBy === 'last-term')
      return `${verdict}：${candidate} 最后一个条目的任期是 ${end.term}，${isGranted ? '大于' : '小于'} ${voter} 的 ${voterEnd.term}。`
    const length = end.index === voterEnd.index ? '一样长' : isGranted ? '更长' : '更短'
    return `${verdict}：最后的任期都是 ${end.term}，${candidate} 的日志${length}（${end.index} 对 ${voterEnd.index}）。`
  },
  safe: (count) =>
    count === 0
      ? '每个条目都可能被将来的某个领导者覆盖。'
      : `无论将来谁当选，${entries(1, count)} 都不会丢失。`,
  repair: (leader, repairs) => `${leader} 当选并追加条目后，${losses(repairs)}。`,
  noRepair: (name) => `${name} 无法当选，不会改变任何日志。`,

  deciding: '这些日志可能出现吗？正在搜索…',
  cancel: '取消',
  question: '这些日志可能出现吗？',
  decide: '重新搜索',
  possible: '这些日志可能出现。',
  impossible: '这些日志不可能出现。',
  undecided: '无法判定。',
  undecidedWhy: '搜索达到了上限，既没有找到这样的过程，也没能排除它。',
  violation: (violation) => {
    switch (violation.property) {
      case 'rising-terms': {
        const [before, after] = violation.cells
        return `日志里的任期只增不减，但 ${after.name} 的条目 ${after.index} 是任期 ${after.term}，排在任期 ${before.term} 之后。`
      }
      case 'log-matching': {
        const [a, b, earlier] = violation.cells
        return `日志匹配（Log Matching）：${a.name} 和 ${b.name} 的条目 ${a.index} 都是任期 ${a.term}，之前的条目就必须相同，但条目 ${earlier.index} 不同。`
      }
      case 'election-safety': {
        const [a, b] = violation.cells
        return `选举安全性（Election Safety）：任期 ${a.term} 只有一个领导者，但这个任期在 ${a.name} 上从条目 ${a.index} 开始，在 ${b.name} 上从条目 ${b.index} 开始。`
      }
      case 'election-restriction':
        return violation.term === null
          ? '选举限制：无论依次选出哪些领导者，总有服务器的日志和表格不同。'
          : `选举限制：经过前面的任期，任期 ${violation.term} 的领导者凭当时的日志得不到过半的票。`
    }
  },
  playHistory: '播放产生这些日志的过程',
  questions: '谁能当选？哪些条目不会丢失？这些日志可能出现吗？',
  hide: '隐藏答案',
  show: '显示答案',
  playground: '在演练场中打开',

  runStart: (name, { index, term }) =>
    `${name} 即将发起选举。${index === 0 ? '它的日志是空的。' : `它的日志到条目 ${index}，任期是 ${term}。`}`,
  runResult: ({ candidate, term, wins }, voters, needed) =>
    `${candidate} 得到 ${voters.join('、')} 的票，在任期 ${term} ${wins ? '当选' : '落选'}。当选需要 ${needed} 票。`,
  runRepair: (leader, index) => `${leader} 追加条目 ${index}，运行中的服务器都和它的日志一致了。`,
  runLosses: (repairs) => `在这个过程中，${losses(repairs)}。`,
  historyTitle: '这些日志是怎样产生的',
  historyStart: '一开始，所有日志都是空的。',
  historyTerm: ({ term, leader, voters, appends, log }) =>
    `任期 ${term}：${leader} ${voters.length === 0 ? '' : `得到 ${voters.join('、')} 的票`}当选，${appends === 0 ? '没有追加条目' : `追加${entries(log.length - appends + 1, log.length)}`}。`,
  historyCopies: (groups) =>
    groups.length === 0
      ? '它还没复制任何条目就被隔开了，随后重启，成为跟随者。'
      : `${groups.map(([length, names]) => `${names.join('、')} 复制到条目 ${length}`).join('；')}。随后它被隔开并重启，成为跟随者。`,
  historyEnd: '现在的日志和表格完全一样。',

  makeExercise: '出成练习',
  kinds: {
    question: ['思考题', '就用这张表。学生点开之前，答案是隐藏的。'],
    table: ['可批改的作业', '学生要从这张表里选出正确的领导者。'],
    class: ['每个学生一张不同的表', '任务相同，表格根据学生的名字随机生成。'],
  },
  noWinner: '这张表里没有服务器能当选。',
  close: '关闭',
  tryIt: '在新标签页里试做',
  copied: '已复制',
  copyLink: '复制链接',
  gradeHow: '把学生发回的链接粘贴到“教学 → 批改作业”。',
  exerciseTitle: '选出正确的领导者',
  task: (erases) =>
    erases === null
      ? '只用一次选举，选出领导者。'
      : `只用一次选举（必要时再写入一次），让任期 ${erases.term} 的条目 ${erases.index} 从所有日志里消失。`,
  taskHow: (erases) =>
    `选一台服务器参选。${erases === null ? '' : `如果任期 ${erases.term} 的条目 ${erases.index} 还在，就写入任意一个键。`}`,
  classIntro: '你会拿到一张自己的日志表。它由你的名字决定，请填写老师认得的名字。',
  start: '领取表格',
}

export const texts = { logTable }
