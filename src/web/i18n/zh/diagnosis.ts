import type { KnownErrorId } from '../../../model/diagnose/known-errors.ts'
import type { TranslatedCatalog } from '../catalog.ts'
import type { diagnosisTexts as en } from '../en/diagnosis.ts'

const knownErrorAdvice: Readonly<Record<KnownErrorId, string>> = {
  corrupt: '两个成员的数据不一样，有一块磁盘坏了。找出跟别人不同的那个，移除它，再让它重新加入。',
  'no-quorum': '还在运行的不到一半。再回来一个之前，什么都写不进去。',
  'no-leader': '现在没有领导者。要是过了几秒还这样，就是互相连得上的成员太少了。',
  'no-space':
    'db 用满了配额，或者快满了；满了就不让写。先存一个备份，按当前的修订号压缩历史，再给每个成员整理碎片（这时它不响应任何请求），最后解除告警。',
  'out-of-range': '这个成员的磁盘比别人记得的旧：清空过，或者换回了旧数据。移除它，再用空磁盘重新加入。',
  unreadable:
    '3.7.0 到 3.7.3 读不了 3.5 写的条目。数据没坏：换成 3.7.4 或更新的版本就能启动。也可以退回 3.6，用 --snapshot-count=1 让它写一个快照，再去掉这个参数升级。每个成员都要这么做。',
  downgrade: '这个 etcd 比它的数据旧。用写下这些数据的版本启动，或者走 etcdctl downgrade 的流程。',
  'bad-log': '这块磁盘上的日志坏了，或者缺了一段。其他成员要是都好，就移除它，再重新加入。',
  removed: '这个成员已经被移出集群，不会再让它进来。加一个新的，用空磁盘启动。',
  'not-listed':
    '它的 --initial-cluster 和 `etcdctl member list` 列的成员不一样，或者还没有先 member add。两边要一致，每个成员写一次。',
  'other-cluster': '它和别人不是同一个集群建起来的：看看它的数据目录和 --initial-cluster。',
  'bad-backup':
    '这个文件和存下来的时候不一样。如果只是跑过 etcdutl hashkv，数据还是好的：恢复时加上 --skip-hash-check。',
  'not-enough-started':
    '这样一改，集群就凑不够一半以上，所以没有答应。先把未运行的启动起来，或者先移除它，再加新的。',
  'learner-behind': '学习者还没跟上。等一等，再提升它。',
  unreachable: '那个地址没有响应：成员宕机了，或者地址不对。',
  'timed-out': '没等到回复。写入可能已经成功了：先读一下这个键，再决定要不要重写。',
  'disk-slow': '磁盘太慢，日志写不过来，或者机器卡住了。心跳会迟到，接着就会换领导者。',
  'apply-slow': '有个请求花了很久：磁盘慢、机器忙，或者一次读了太多的键。',
  'peer-lost': '两个成员互相联系不上了：一个宕机了，或者中间的网络断了。',
  elections: '正在选新的领导者。偶尔一次很正常；一再出现，就是磁盘慢或者网络不好。',
  'proposals-fail': '有些写入在半路丢了，多半是正在换领导者。',
  certificates: '双方不信任对方的证书：检查名字、签发机构和有效期。',
  grows: 'db 长得太快，很快就会满。找出是谁在写，把历史压缩得勤一些。',
  compacted: '要的那段历史已经没有了。重新读一遍键，再从那里监听。',
  'future-revision': '还没有这个修订号。修订号、raft 索引和版本是三个不同的数。',
  'lease-gone': '租约到期了，挂在上面的键也跟着没了。',
  'too-large': '请求超过了 1.5 MB，这是 etcd 默认的上限。',
  'too-many-requests': '写入来得比应用得快：磁盘慢，或者有客户端写得太多。',
  'not-the-leader': '这件事只有领导者能做：去问它。',
  clock: '两个成员的时钟对不上。Raft 不在乎，但租约、证书和日志会受影响。',
  elected: '选出了领导者：集群在正常工作。',
  'no-snapshot-file':
    'db 比最新的快照旧，或者不见了，这个成员启动不了。其他成员正常的话，移除它再重新加入；否则从备份恢复。',
  'bad-db':
    'member/snap/db 用不了：文件坏了，或者进程没有权限打开。先留一份副本。文件坏了而其他成员正常的话，移除它再重新加入。',
  'disk-full': '磁盘本身满了，这和配额是两回事。腾出空间，但别删数据目录里的文件。',
  bootstrapped:
    '这个成员用空磁盘启动，可其他成员记得它运行过。移除它，重新添加，再带上 --initial-cluster-state=existing 启动。',
  'not-published':
    '这个成员启动了，但连不上过半成员，还不能接待客户端。把其他成员启动起来，再检查成员间地址和防火墙。',
  'stepped-down': '领导者收不到过半成员的确认，不再领导了。不是它们宕机了，就是它自己被隔离了。',
  'not-a-learner': '这个成员不是学习者，它已经有投票权了。',
  'too-many-learners': '默认一次只能有一个学习者。先提升或者移除现有的那个。',
  'asked-a-learner': '请求发给了学习者。它只回复状态查询和就地读，请改问投票成员。',
  'member-exists': '成员列表里已经有这个地址或 ID 了。要替换它，先把它移除。',
  'no-such-member': '没有这个 ID 的成员，可能已经移除了。member list 会列出十六进制的 ID。',
  'bad-urls': '成员间地址要有协议、主机和端口，不能带路径。',
  'read-waits': '读请求在等领导者确认提交位置。这个成员被隔离了，或者没有领导者，或者领导者太慢。',
  'apply-behind': '这个成员还有太多已提交的条目没应用。稍后重试，或者问别的成员。',
  'higher-term':
    '这个成员得知有更新的任期，成了跟随者。选举之后这很正常；如果消息来自刚恢复连接的成员，就会白白换一次领导者。',
  'vote-refused': '拒绝了投票：这个任期已经投过票，或者候选人的日志比自己的旧。',
  'vote-ignored': '这个成员还收得到领导者的消息，所以不理会别人拉票。这和键的租约无关。',
  conflict: '领导者的日志末尾和这个成员的不一样，它把自己的截掉了。这些写入都没有回复过成功。',
  'snapshot-sent': '有个成员是新来的，或者落后太多，日志里已经没有它缺的条目，所以把整个 db 发给它。',
  stopped: '这个成员正在停止。请改问别的成员；写入可能已经成功了。',
  canceled: '回复还没到，客户端就放弃或者断开了。写入可能已经成功了。',
  'watch-canceled': '监听结束了，常常是客户端自己关的。要想不漏事件，就从最后看到的修订号的下一个接着监听。',
  'lease-exists': '这个 ID 的租约已经有了。不指定 ID，etcd 会自己选一个。',
  'lease-too-long': '租约最长 90 亿秒。TTL 的单位是秒，不是毫秒或纳秒。',
  'too-many-operations':
    '一个事务默认最多 128 个条件，每个分支最多 128 个操作。把它拆开，或者在每个成员上调高上限。',
  'key-twice': '一个事务只占一个修订号，所以同一个键不能写两次，也不能又写又删。',
  'no-key': '请求里的键是空的，常常是因为某个变量没有赋值。',
  'nothing-to-keep': '这次写入要沿用键原来的值或租约（--ignore-value、--ignore-lease），可是这个键不存在。',
  'kept-and-given': '带了 --ignore-value 就不能再给值，带了 --ignore-lease 就不能再给租约。',
  'bad-sort': 'etcd 不认识这种排序。可以按键、版本、创建修订号、改动修订号或值，升序或降序。',
  'bad-client-version': '客户端随请求发来的版本号不是合法的文本。检查客户端的库，或者中间的代理。',
  'not-capable': '集群还没定下自己的版本，或者版本太旧，不支持这个请求。等过半成员都运行起来再试。',
  'no-name': '认证已经开启，可请求没带用户。给客户端配上用户名和密码，或者证书。',
  'wrong-password': '没有这个用户，或者密码不对。',
  'not-allowed': '这个用户的角色都没有这项权限。角色按键的范围授权；管理成员、备份和用户要有 root 角色。',
  'old-token': '客户端的令牌失效了：过期了、成员重启过，或者用户和角色有改动。客户端要重新登录。',
  'no-root': '要先有 root 用户，并且授予它 root 角色，才能开启认证。',
  'root-stays': 'etcd 拒绝了这次对用户或角色的改动。认证开着的时候，root 用户和它的 root 角色都不能去掉。',
  'auth-off': '客户端想登录，可是认证没有开启。去掉用户名，或者开启认证。',
  'name-taken': '已经有同名的用户或角色了。',
  'no-such-name': '没有叫这个名字的用户或角色，或者没有给出名字。',
  'not-granted': '要收回的角色或权限本来就没有授予。收回权限时，键的范围要和授予时完全一样。',
  'no-permission-given': '授权请求里没有写要授予什么权限。',
  'bad-transferee': '领导权不能移交给这个 ID：它是学习者，或者不是这个集群的成员。',
  'downgrade-target': '集群一次只能降一个次版本。目标要写比集群版本低一级的那个：集群是 3.7，就写 3.6。',
  'downgrade-runs': '已经有一次降级在进行。一个一个地做完，或者取消它。',
  'no-downgrade': '没有可以取消的降级：没开始过，或者已经结束了。',
  'no-cluster-version': '成员们还没定下集群的版本。等它们都运行起来再试。',
}

export const diagnosisTexts: TranslatedCatalog<typeof en> = {
  ...(Object.fromEntries(Object.entries(knownErrorAdvice).map(([id, text]) => [`says-${id}`, text])) as {
    readonly [K in KnownErrorId as `says-${K}`]: string
  }),

  paste: '或者把手头的文字贴进来',
  pasteHint: 'endpoint status、member list、一行日志、一条报错、一个告警的名字',
  pasteStays: '文字不会离开这个标签页。',
  read: '看看',
  unknown:
    '这里没有我认得的。请粘贴 endpoint status、endpoint health 或 member list 的输出、几行日志、一条报错，或者告警的名字。',
  cut: '这段 JSON 不完整，或者不是 etcdctl 的。请把 endpoint status 或 member list 的输出整段贴进来。',
  tooLong: '太长了。只贴最近几分钟的日志。',

  full: 'db 满了，或者快满了：写入会被拒绝。',
  lives: (p) =>
    `${p.leader === null ? '一半以上的成员都在' : `${p.leader} 是领导者`}，${p.spare === 0 ? '一个也不能再宕机' : `还能宕机 ${p.spare} 个`}。`,
  one: (p) =>
    `${p.name} ${p.leads === true ? '是领导者' : '有响应'}。还有哪些成员，要看 \`etcdctl member list\`。`,
  deposed: (p) => `${p.name} 还以为自己是领导者，但它的任期旧了：不是卡住了，就是连不上别人。`,
  listed: (p) => `${p.voters} 个投票成员，${p.spare === 0 ? '一个也不能宕机' : `能宕机 ${p.spare} 个`}。`,
  noLeader: (p) => `没有领导者，虽然 ${p.voters} 个里有 ${p.up} 个响应。`,
  noMajority: (p) => `不到一半：${p.voters} 个里只有 ${p.up} 个响应，要 ${p.quorum} 个才行。`,
  mixed: (p) => `它们运行的是 ${p.releases.join(' 和 ')}：升级只做了一半。一个一个地做完。`,
  nearlyFull: (p) => `${p.name} 的 db 已经用掉配额的 ${p.percent} %。`,
  leader: '领导者',
  silent: '没有响应',
  notStarted: '还没启动',
  learner: '学习者',
  behind: (p) => (p.n === 0 ? '跟上了' : `落后 ${p.n} 个条目`),
  times: (p) => `${p.n} 次`,
  watch: '看看是怎么发生的：',
  rehearse: '在这个集群上演练',
  rehearsed: '按文字里说的，这就是你的集群：名字、大小、版本和落后多少都一样。尽管在这里制造故障。',
}
