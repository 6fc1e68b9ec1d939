import type { ReactionParams } from '../en/views.ts'
import type { Catalog } from '../catalog.ts'
import { formatLocalizedDuration, formatReplyFinding } from './phrases.ts'

const ROLES = { follower: '跟随者', 'pre-candidate': '预候选人', candidate: '候选人', leader: '领导者' }

const entries = (first: number, last: number): string =>
  first === last ? `条目 ${first}` : `条目 ${first}–${last}`
const logEnd = ({ index, term }: { index: number; term: number }): string =>
  index === 0 ? '是空的' : `到 ${index}（任期 ${term}）`
const ballot = ({ m }: ReactionParams): string => (m.type.startsWith('MsgPre') ? '预投票' : '投票')

export const selectionCard: Catalog<'selectionCard'> = {
  file: {
    titles: { wal: '段', snap: '快照文件', 'snap-db': '收到的 db', db: 'db 文件' },
    purposes: {
      wal: '它按写入顺序保存日志条目和投票。写满之后，etcd 会新建下一段。',
      snap: '它只是一枚书签：键都在 db 里，重启只重放它之后的条目。成员应用了足够多的写入就生成一个（--snapshot-count），追赶进度时也会收到领导者的快照。',
      'snap-db': '随快照发来的领导者的 db。如果 Raft 接受这个快照，它就替换这个成员自己的 db。',
      db: '它保存所有键，以及尚未压缩的修订号。它的名字不会变。',
    },
    broken: 'etcd 发现这个文件已损坏，改名保留，不再读取。',
    missing: '此刻它不在磁盘上。',
    on: (p) => `在 ${p.name} 上`,
    hex: (p) => `十六进制 ${p.hex}`,
    sequence: (p) => `序号 ${p.seq}`,
    firstEntry: (p) => `从条目 ${p.index} 开始`,
    logStart: '从日志开头开始',
    term: (p) => `任期 ${p.term}`,
    lastEntry: (p) => `覆盖到条目 ${p.index}`,
  },
  reactions: {
    fatal: (p) => `${p.to} 处理时遇到致命错误，进程退出。`,
    'sender-removed': (p) => `${p.to} 丢弃了它：发出它的成员已被移除。`,
    'sender-unknown': (p) => `${p.to} 忽略了它：${p.from} 不在它的成员配置里。`,
    'stale-term': (p) => `${p.to} 忽略了它：任期 ${p.m.term} 小于它的 currentTerm ${p.before.term}。`,
    'stale-leader': (p) =>
      `${p.to} 拒绝了它：任期 ${p.m.term} 小于它的 currentTerm ${p.before.term}。它在回复里把新任期告诉 ${p.from}。`,
    'newer-term': (p) =>
      `任期 ${p.m.term} 大于 ${p.to} 的 currentTerm ${p.before.term}，${p.to} 以跟随者身份进入新任期。`,
    'wrong-role': (p) => `${p.to} 忽略了它：${ROLES[p.before.role]}不处理这种消息。`,
    'vote-granted': (p) =>
      `${p.to} 投了赞成票：它在任期 ${p.m.term} 还没投过票，自己的日志${logEnd(p.before.last)}。`,
    'vote-repeated': (p) => `${p.to} 在任期 ${p.m.term} 已经投给了 ${p.from}，于是再回复一次。`,
    'pre-vote-granted': (p) =>
      `${p.to} 愿意在任期 ${p.m.term} 投给 ${p.from}：它自己的日志${logEnd(p.before.last)}。预投票不改变 currentTerm 和 votedFor。`,
    'vote-stale-log': (p) =>
      `${p.to} 拒绝了：它的日志比较新。它的日志${logEnd(p.before.last)}，${p.from} 的${logEnd({ index: p.m.index, term: p.m.logTerm })}。`,
    'vote-already-voted': (p) =>
      `${p.to} 拒绝了：它在任期 ${p.m.term} 已经投给了${p.before.votedFor === p.to ? '自己' : ` ${p.before.votedFor}`}。`,
    'vote-has-leader': (p) => `${p.to} 拒绝了：它知道任期 ${p.m.term} 的领导者是 ${p.before.leader}。`,
    'vote-lower-term': (p) => `${p.to} 不投票：任期 ${p.m.term} 小于它的 currentTerm ${p.before.term}。`,
    'vote-in-lease': (p) =>
      p.before.role === 'leader'
        ? `${p.to} 忽略了它：开启过半检查后，只要过半成员有响应，它就继续领导。`
        : `${p.to} 忽略了它：它在选举超时之内收到过领导者 ${p.before.leader} 的消息（过半检查）。`,
    'vote-counted': (p) =>
      `${p.to} 记下这张${p.m.reject ? '反对' : '赞成'}票。它需要 ${p.quorum} 票，现在有 ${p.grants} 票。`,
    'vote-duplicate': (p) => `${p.to} 已经记过 ${p.from} 的票，不会重复计算。`,
    'vote-late': (p) => `${p.to} 忽略了它：这轮${ballot(p)}已经结束，它现在是${ROLES[p.before.role]}。`,
    'pre-vote-won': (p) => `${p.to} 在预投票中得到 ${p.grants} 票，已经过半，开始正式选举。`,
    'election-won': (p) => `${p.to} 得到 ${p.grants} 票，已经过半，成为任期 ${p.after.term} 的领导者。`,
    'election-lost': (p) => `${p.to} 的票不可能再过半，于是变回跟随者。`,
    appended: (p) => `${p.to} 接受了它，追加${entries(p.firstAppended, p.after.last.index)}。`,
    truncated: (p) =>
      `${p.to} 的条目 ${p.firstAppended} 任期不同，于是截掉${entries(p.firstAppended, p.before.last.index)}，再追加领导者的${entries(p.firstAppended, p.after.last.index)}。`,
    'append-gap': (p) =>
      `${p.to} 拒绝了它：prevLogIndex ${p.m.index} 处没有条目。它的日志${logEnd(p.before.last)}。`,
    'append-conflict': (p) =>
      `${p.to} 拒绝了它：它的条目 ${p.m.index} 属于任期 ${p.ownTerm}，而 prevLogTerm 是 ${p.m.logTerm}。`,
    'append-known': (p) =>
      `${p.to} 已经有${entries(p.m.index + 1, p.m.index + p.m.entries)}，日志仍然到 ${p.after.last.index}。只有同一索引上的任期不同，才会截掉条目。`,
    'append-below-commit': (p) =>
      `${p.to} 不改动日志：prevLogIndex ${p.m.index} 小于它的 commitIndex ${p.before.commit}，消息已经过时。它回复自己的 commitIndex。`,
    'append-empty': (p) => `没有要追加的条目。${p.to} 确认日志到 ${p.m.index}。`,
    heartbeat: (p) => `${p.to} 重置选举计时器，并回复。`,
    'ack-commits': (p) => `${p.to} 得知过半成员已有条目 ${p.after.commit}，于是提交到这里。`,
    'ack-advances': (p) => `${p.to} 得知 ${p.from} 的日志已复制到 ${p.m.index}。没有新的条目因此提交。`,
    'ack-duplicate': (p) =>
      `${p.to} 早已知道 ${p.from} 的日志复制到了 ${p.before.match}。matchIndex 不会减小，所以保持不变。`,
    'rejection-backs-up': (p) => `两份日志在 ${p.m.index} 处不一致，${p.to} 往前回退，寻找一致的位置。`,
    'rejection-stale': (p) =>
      `${p.to} 忽略了它：这是对早先一次尝试的回复，${p.to} 已经不在试索引 ${p.m.index} 了。`,
    'heartbeat-ack': (p) => `${p.to} 记下 ${p.from} 仍在运行。没有新条目要发给它。`,
    'heartbeat-ack-behind': (p) =>
      `${p.to} 记下 ${p.from} 仍在运行，但它只确认到 ${p.before.match}，而日志已到 ${p.before.last.index}。`,
    'snapshot-installed': (p) => `${p.to} 用快照替换自己的日志和状态。`,
    'snapshot-known': (p) => `${p.to} 的日志里已有快照的最后一个条目，所以只是提交到 ${p.after.commit}。`,
    'snapshot-ignored': (p) => `${p.to} 没有安装它，commitIndex 仍是 ${p.before.commit}。`,
    'proposal-appended': (p) =>
      `${p.to} 是领导者，把它追加为${entries(p.firstAppended, p.after.last.index)} 并复制出去。`,
    'proposal-dropped': (p) => `${p.to} 丢弃了它：领导者正在移交领导权或已被移除时，不接受提案。`,
    forwarded: (p) => `${p.to} 不是领导者，把它转发给 ${p.after.leader}。`,
    'no-leader': (p) => `${p.to} 丢弃了它：它不知道领导者是谁。`,
    'read-requested': (p) => `${p.to} 确认自己仍是领导者后，会回复它的 commitIndex。`,
    'read-index': (p) => `${p.to} 应用到条目 ${p.m.index} 之后，就可以处理这次读。`,
    campaigns: (p) => `${p.to} 立即发起任期 ${p.after.term} 的选举，不等超时，也不做预投票。`,
    'cannot-campaign': (p) => `${p.to} 忽略了它：它现在不能参选。`,
    'transfer-started': (p) => `${p.to} 开始移交领导权。`,
    'transfer-ignored': (p) => `${p.to} 没有开始新的移交。`,
    'request-answered': (p) => `${p.to} 直接回复，不写日志。`,
    'request-received': (p) => `${p.to} 收到了请求，但没有立即回复。`,
  },
  drops: {
    cut: (p) => `${p.to} 没有收到：从 ${p.from} 到 ${p.to} 的网络不通。`,
    loss: (p) => `${p.to} 没有收到：网络丢包。`,
    down: (p) => `${p.to} 没有收到：接收它的进程已经宕机。`,
    user: (p) => `${p.to} 没有收到：你丢弃了它。`,
    address: (p) => `${p.to} 收不到它：它和 ${p.from} 都已经不在对方要连的地址上监听了。`,
    'cluster-mismatch': (p) => `${p.to} 丢弃了它：它和 ${p.from} 不属于同一个集群。`,
  },
  messageCard: (p) => `${p.from} 发给 ${p.to} 的 ${p.name}`,
  memberCard: (p) => `${p.name} 的状态`,
  reply: (p) => `${p.name} 回复`,
  heartbeat: '心跳',
  proposal: '提案',
  clientRequest: '客户端请求',
  clientReply: '给客户端的回复',
  paper: '论文',
  value: '值',
  follower: '跟随者',
  none: '无',
  more: (p) => `还有 ${p.count} 个`,
  entry: (p) => `${p.index}（任期 ${p.term}）`,
  notInPaper: '论文里没有这种消息。',
  heartbeatNote: '论文用不带条目的 AppendEntries 做心跳。',
  unknownMessage: '这次运行里没有这条消息。',
  notSent: (p) => `还没有发出，发送时间是 ${p.time}。`,
  inFlight: (p) => `传输中，将在 ${p.time} 到达 ${p.to}。`,
  skip: '跳到那时',
  doomed: (p) => `传输中，但到不了 ${p.to}。`,
  queued: (p) => `${p.to} 已暂停，恢复后才会读到它。`,
  completes: (p) => `${p.to} 的请求到此结束。`,
  completesNothing: (p) => `没有请求因此结束：${p.to} 还在等后续回复，或者已经放弃。`,
  changes: (p) => `${p.to} 的变化`,
  role: '角色',
  lastIndex: '最后索引',
  entryCard: (p) => `条目 ${p.index}`,
  entryTerm: (p) => `任期 ${p.term}`,
  entryGone: '此刻没有哪个成员的日志里有这个条目。',
  attributesEntry: (p) => `内部条目：${p.name} 公布自己的名字和客户端地址，每个成员启动时都会这样做。`,
  versionEntry: (p) => `内部条目：领导者把集群版本设为所有成员都支持的 ${p.version}。`,
  noOpEntry: '新领导者追加的空条目（no-op），它一提交，之前的条目也就都提交了。',
  confChangeEntry: '成员变更条目，每个成员应用到它时，变更才在该成员上生效。',
  whyProgress: (p) => `为什么？${p.peer} 的复制进度`,
  down: (p) => `${p.name} 已宕机，这些值来自它的磁盘。论文里 commitIndex 只在内存中，etcd 也把它写入磁盘。`,
  paused: (p) => `${p.name} 已暂停，恢复之前得不到任何消息。`,
  oldLeader: (p) =>
    `${p.name} 仍以为${p.knownLeader === p.name ? '自己' : ` ${p.knownLeader} `}是领导者，还不知道 ${p.leader} 已是任期 ${p.term} 的领导者。`,
  unknownLeader: (p) => `${p.leader} 是任期 ${p.term} 的领导者，但 ${p.name} 还没有跟随它。`,
  goneLeader: (p) => `${p.name} 仍以为 ${p.knownLeader} 是领导者，要等收到新消息或选举超时才会改变。`,
  commitLags: (p) =>
    `集群已提交到 ${p.cluster}，但 ${p.name} 只知道提交到了 ${p.own}。跟随者要从 leaderCommit 得知。`,
  leaderCommitLags: (p) =>
    `集群已提交到 ${p.cluster}，但 ${p.name} 只知道提交到了 ${p.own}。要等过半成员存下本任期的条目，领导者的 commitIndex 才会前进。`,
  applyLags: (p) => `${p.name} 还没有应用${entries(p.applied + 1, p.commit)}。`,
  nextAdvances: '与论文不同，只要跟随者跟得上，etcd 发出条目时就推进 nextIndex，不等回复。',
  matchLags: (p) =>
    `matchIndex 只计入 ${p.name} 已收到的确认。实际上日志一致的部分更长：${p.peers.join('，')}。`,
  matchesUpTo: (p) => `${p.peer} 到 ${p.index}`,
}

export const sequence: Catalog<'sequence'> = {
  diagram: '时序图',
  keys: '按上下方向键查看消息，同时按住 Shift 可选取时间段。左右方向键平移，加号和减号缩放。',
  heartbeats: '心跳',
  select: '选取',
  selectHint: '在图上拖动，选取要导出的时间段',
  zoomIn: '放大',
  zoomOut: '缩小',
  folded: (p) => `折叠 ${formatLocalizedDuration(p.micros)}`,
  term: (p) => `任期 ${p.term}`,
  preCandidate: '超时：发起预投票',
  timeout: (p) => `超时：成为候选人，任期 ${p.term}`,
  candidate: (p) => `成为候选人，任期 ${p.term}`,
  leader: (p) => `${p.votes} 票：当选`,
  leaderRole: '领导者',
  stepsDown: '不再领导',
  commit: (p) => `提交 ${p.index}`,
  crashed: '宕机',
  stopped: '停止',
  started: '启动',
  paused: '暂停',
  resumed: '恢复',
  partition: '网络分区',
  healed: '分区恢复',
  lost: '已丢失',
  granted: '同意投票',
  rejected: '拒绝投票',
  preGranted: '同意预投票',
  preRejected: '拒绝预投票',
  success: '成功',
  backUp: '请回退',
  heartbeat: '心跳',
  heartbeatReply: '心跳响应',
  forward: '转发提案',
  request: '请求',
  ok: '成功',
  readAt: (p) => `在条目 ${p.index} 处读`,
  error: '错误',
  noSuchKey: '没有这个键',
  replyFinding: formatReplyFinding,
  timedOut: '超时',
  noResponse: '没有响应',
}

export const sideBySide: Catalog<'sideBySide'> = {
  which: '看哪一次运行',
  hasBug: '有这个 bug',
  hasFix: '已修复',
  same: '其余完全一样',
  without: '没有这条规则',
  with: '有这条规则',

  ok: '成功',
  nothing: '结果是空的',
  waits: '还在等待',
  noAnswer: '没有响应',
  heardNothing: '什么也没收到',
  holds: (p) => `${p.members} 上是 ${p.value}`,
  lacks: (p) => `${p.members} 上没有`,
  down: '宕机',
  leads: '领导者',
  inTerm: (p) => `${p.name}，任期 ${p.term}`,
  nobody: '没有',
}

export const storyFigure: Catalog<'storyFigure'> = {
  showPicture: '展开集群图',
  hidePicture: '收起集群图',
  figure: '故事正在讲的内容',
  picture: '集群图',
  member: (p) => `${p.name}${p.down ? '，已宕机' : p.leads ? '，领导者' : ''}`,
  cut: '网络在这里断开',
  down: '宕机',
  done: '完成',
  nothing: '没有',

  keys: '每个成员存着什么',
  noKeys: '一个键也没有。',
  moreKeys: (p) => `还有 ${p.n} 个键`,
  revision: '修订号',
  deleted: '已删除',

  leases: '租约',
  secondsLeft: '还剩几秒',
  noLease: '没有租约',
  notCounting: '不计时',
  leaseOf: (p) => `${p.keys} · 租约 ${p.ttl} 秒`,

  listOf: (p) => `${p.names} 的成员列表`,
  listOfAll: '成员列表',
  needs: (p) => `${p.of} 台里要 ${p.n} 台同意`,
  newNeeds: (p) => `新配置：${p.of} 台里要 ${p.n} 台`,
  oldNeeds: (p) => `旧配置：${p.of} 台里要 ${p.n} 台`,
  leader: '领导者',
  up: '运行中',
  learner: '学习者，不投票',
  copies: '正在复制日志',
  copied: '日志已跟上',
  removed: '已移除',
  unstarted: '还没启动',

  terminal: '终端',
  clients: '客户端收到了什么',
  noRequests: '还没有人发请求。',
  waits: '等待中……',
  listens: '监听中……',
  noAnswer: '没有响应',
}
