import type { Catalog } from '../../../../i18n/catalog.ts'

const serve: Catalog<'serve'> = {
  live: '实时',
  behind: ({ seconds }) => (seconds < 120 ? `落后 ${seconds} 秒` : `落后 ${Math.floor(seconds / 60)} 分钟`),
  goLive: '回到实时',
  connecting: '正在连接…',
  replaying: ({ percent }) => `正在载入 ${percent}%`,
  disconnected: '正在重新连接…',
  ended: '会话已结束',
  endedNotice: 'etcdscope serve 已退出。你仍然可以回看这次会话。',
  notConnected: '页面没有连接到实时集群。',
  unreachable: '这个链接只在 etcdscope serve 运行期间有效，而且必须使用它输出的地址。',
  noToken: '要查看这个集群，请打开 etcdscope serve 输出的完整网址，它的末尾带有令牌。',
  tooLong: '这次会话太长，无法从头载入。集群仍在为客户端提供服务。',
  outgrown: '这次会话已经太长，无法重新加载。要继续观看，请不要关闭本页。',
  rewindLimit: ({ seconds }) => `为了限制内存，页面最早只能回退到第 ${seconds} 秒。`,
  tooManyPages: '连接到这个集群的页面太多了。请关闭一个，再重新加载本页。',

  connectTitle: '连接一个客户端',
  connect: '连接',
  connectText: '在终端里运行这条命令。任何 etcd 客户端都可以使用这些端点。',
  copy: '复制',
  copied: '已复制',
  refused: ({ n }) => `${n} 次调用被拒绝。`,
  refusedHint: '成员可能在调用成为请求之前就拒绝它，例如没有领导者的时候。',
}

export const texts = { serve }
