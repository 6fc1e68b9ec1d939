import type { ServerLogTexts } from '../en/server-logs.ts'

const lasting = (seconds: number | null): string => (seconds === null ? '' : `，持续 ${seconds} 秒`)

export const serverLogTexts: ServerLogTexts = {
  someMember: '某个成员',
  member: (id) => `成员 ${id}`,
  sentence: (summary, time) =>
    `${time === null ? '' : `${time}，`}${summary.replace(/(\p{Script=Han}) (?=\p{Script=Han})/gu, '$1')}。`,
  causes: {
    'slow-disk': ({ member, seconds }) => [
      `${member} 的磁盘变慢${seconds === null ? '' : `，一次 fsync 最长用了 ${seconds} 秒`}`,
      '成员要先把 WAL 落盘才能确认写入，所以 fsync 慢会拖慢写入，也可能推迟心跳。',
    ],
    'process-frozen': ({ member, seconds }) => [
      `${member} 发生停顿，没有发出心跳${lasting(seconds)}`,
      'etcd 的警告归咎于磁盘，但这些日志里当时没有慢 fsync。请排查虚拟机暂停、CPU 限流或内存换页。',
    ],
    'disruptive-member': ({ member }) => [
      `${member} 因独自反复竞选而抬高了任期，迫使其他成员在更高的任期重新选举`,
      '每次竞选失败都会增加任期，所以任期之差不等于 leader 更换的次数。预投票可以避免这种情况，从 3.5 起默认开启。',
    ],
    'no-quorum': ({ member, seconds }) => [
      `${member} 没有 leader，也得不到过半的选票${lasting(seconds)}`,
      '联系不上过半成员，它就无法处理写入和线性一致读。仅凭它的日志看不出其他成员为什么没有响应。',
    ],
    'member-removed': ({ member }) => [
      `${member} 发现自己已被移出集群`,
      '被移除的成员不能用原来的 ID 重新加入。如果不是你移除的，请检查是不是 chart 或 operator 所为。',
    ],
    'other-cluster': () => [
      '集群 ID 不同的成员互相拒绝了消息',
      '它们属于不同的集群。常见原因是只有部分成员重新初始化或从备份恢复。',
    ],
    'log-lost': ({ member }) => [
      `${member} 的日志缺少它确认过的条目，进程因此 panic`,
      '它的数据目录被清空、被换成了旧副本，或者丢失了已落盘的写入。',
    ],
    'files-damaged': ({ member }) => [
      `${member} 的 db、WAL 或快照损坏或缺失，无法运行`,
      '做任何改动之前，先复制数据目录。检查副本就能看到是哪个文件出了问题。',
    ],
    'quota-full': () => [
      '数据库达到配额，写入被拒绝',
      '上限由 --quota-backend-bytes 决定。先保存快照。调高上限（或者压缩并整理碎片），再解除 NOSPACE 告警之后，写入才会恢复。',
    ],
    'disk-full': ({ member }) => [
      `${member} 的磁盘已满，无法写入`,
      '这个卷上还有 WAL 和快照，所以数据库很小时也可能写满。请扩容或删除无关文件，切勿删除 WAL 文件。',
    ],
    defragmenting: ({ member, seconds }) => [
      `${member} 进行了碎片整理${lasting(seconds)}`,
      '碎片整理会阻塞该成员上的读写。请在负载低时逐个成员进行。',
    ],
    certificates: () => [
      'TLS 连接因证书错误被拒绝',
      '引用的错误指出了哪项校验失败。请核对证书与对方使用的地址和 CA。',
    ],
    'stopped-from-outside': ({ member }) => [
      `${member} 收到了停止信号`,
      'etcd 不记录信号来自哪里。请检查 systemd、kubelet 及其探针，或容器运行时。',
    ],
    'process-died': ({ member, seconds }) => [
      `${member} 已经停止，却没有留下关闭日志${seconds === null ? '' : `，${seconds} 秒后重新启动`}`,
      '如果日志没有缺行，那么是进程被杀死或主机宕机。内核日志会记录因内存不足而杀死的进程。',
    ],
    'cut-off': ({ member, seconds }) => [
      `${member} 与其他成员失去了联系${lasting(seconds)}`,
      '它仍在运行，但无法处理写入和线性一致读。没有迹象表明其他成员也凑不齐过半。',
    ],
    'link-cut': ({ member, peer }) => [
      `${member} 与 ${peer} 之间的连接中断，而另一个成员仍能连通双方`,
      '请检查这两台主机之间双向的路由和防火墙规则。',
    ],
    'restarted-too-fast': ({ member, peer, seconds }) => [
      `${peer} 重启后尚未恢复，${member} 就被停止了`,
      `两个成员同时不可用${lasting(seconds || null)}，三成员集群因此凑不齐过半成员。请等 endpoint health 通过后再停止下一个成员。`,
    ],
    upgrade: ({ member }) => [
      `${member} 以更新的版本重启`,
      '成员逐个重启期间，连接中断和短暂的选举都是正常现象。',
    ],
    none: () => [
      '这些日志没有显示 etcd 发生故障',
      '如果确实出了问题，线索可能在其他成员的日志里、其他时间段，或 etcd 之外。',
    ],
    unknown: () => [
      '出现了异常迹象，但仅凭这些日志无法判断原因',
      '原因往往在其他成员的日志里，或者就在这些日志之前。',
    ],
    'torn-record': ({ member }) => [
      `${member} 的 WAL 最后一条记录没有写完整，无法启动`,
      '常见原因是磁盘写满。所用版本的最新补丁能修复这条记录，所以不要移除该成员，也不要删除它的文件。',
    ],
    'peers-down': ({ member, seconds }) => [
      `宕机的成员太多，凑不够半数以上，${member} 没有 leader${lasting(seconds)}`,
      '它们的日志显示，它们后来重新启动了。请到它们的主机上查明宕机的原因。',
    ],
    'small-quota': () => [
      '仅凭这些日志无法判断是否发生了故障',
      '配额非常小，而从 3.6 起，etcd 因配额拒绝写入时可能不留任何日志。请检查是否有 NOSPACE 告警。',
    ],
  },
  fetch: {
    logs: '获取每个成员未经过滤的完整日志',
    previous: '获取上次重启之前的日志',
    kernel: '查看该主机的内核日志',
    supervisor: '查明是什么停止了进程',
    disk: '查看是什么占满了卷',
    latency: '测量该主机的磁盘延迟',
    status: '检查各成员现在的状态',
    members: '在健康的成员上查看成员列表',
    certificate: '检查每张证书的有效期、签发者和地址',
    network: '测试该主机到其他各成员的连接',
    files: '把数据目录复制到空间足够的磁盘，再检查副本',
  },
}
