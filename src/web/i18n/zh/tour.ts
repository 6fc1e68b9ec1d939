import type { LanguagePack } from '../language.ts'
import { b, p } from '../text-part.ts'
import type { TranslatedCatalog } from '../catalog.ts'
import type { tourTexts as en } from '../en/tour.ts'

export const tourCaptions: LanguagePack['tourCaptions'] = {
  write: (value) =>
    p`${b`这是 etcd：${value('voters')}台服务器，一份清单。`}它们靠 Raft 保持一致，宕机两台也不怕。`,
  sent: (value) => p`${b`${value('word')} 正在路上。`}一台服务器收下它，再复制给其他几台。`,
  storedSoon: (value) => p`${b`${value('word')} 记到清单上了。`}最后一台马上也会收到，你不用等它。`,
  stored: (value) => p`${b`${value('word')} 记到清单上了。`}${value('voters')}台服务器都有它。`,
  one: (value) => p`${b`一台宕机了，谁也不受影响。`}其他几台上都有 ${value('word')}。`,
  oneSoon: () => p`${b`一台宕机了，谁也不受影响。`}其他几台照常工作。`,
  several: (value) => p`${b`${value('down')}台宕机了，${value('word')} 还在。`}剩下的几台还能写吗？`,
  wrote: (value) => p`${b`${value('down')}台宕机了，其他几台照常工作。`}${value('word')} 就是刚写的。`,
  silent: (value) =>
    p`${b`不够多数，写入只能等待。`}什么也没丢。${value('voters')}台里有${value('quorum')}台在运行，就能恢复。`,
  back: (value) => p`${b`${value('quorum')}台就是多数：${value('word')} 写入成功。`}它一直在等着。`,
  downMine: (value) =>
    p`${b`${value('old')} 宕机了，刚才回复你的就是它。`}其他${value('up')}台也有 ${value('word')}。`,
  down: (value) => p`${b`${value('old')} 宕机了。`}其他${value('up')}台都有 ${value('word')}。`,
  downMineSoon: (value) => p`${b`${value('old')} 宕机了，刚才回复你的就是它。`}${value('word')} 丢了吗？`,
  downSoon: (value) => p`${b`${value('old')} 宕机了。`}${value('word')} 丢了吗？`,
  waits: (value) => p`${b`谁来接手？`}${value('old')} 没有动静了。其他几台都在等自己的计时器超时。`,
  waitsAll: () => p`${b`谁来接手？`}每台服务器都在等自己的计时器超时。`,
  votesAsked: (value) =>
    p`${b`${value('candidate')} 发起选举。`}它请求投票，${value('voters')}票里要拿到${value('quorum')}票。`,
  votesOne: (value) => p`${b`${value('candidate')} 发起选举。`}目前有一台同意。`,
  votes: (value) =>
    p`${b`${value('candidate')} 发起选举。`}${value('yes')}台同意，加上它自己，${value('voters')}票里将有${value('votes')}票。`,
  leads: (value) =>
    p`${b`${value('quorum')}票就是多数：${value('leader')}\u00a0当选领导者。`}宕机才过了一秒，每份清单上都还有 ${value('word')}。`,
  leadsLate: (value) =>
    p`${b`${value('quorum')}票就是多数：${value('leader')}\u00a0当选领导者。`}宕机才过了${value('seconds')}秒，每份清单上都还有 ${value('word')}。`,
  leadsSoon: (value) =>
    p`${b`${value('quorum')}票就是多数：${value('leader')}\u00a0当选领导者。`}只有存着 ${value('word')} 的服务器才能当选。`,
  beats: (value) => p`${b`${value('leader')} 不断发送心跳：“我还在。”`}跟随者收到后，就重置计时器。`,
  log: (value) => p`${b`每台服务器都把写入记在日志里。`}每份日志里都有 ${value('word')}。`,
  logSoon: () => p`${b`每台服务器都把写入记在日志里。`}最新的条目排在最后。`,
  replicating: (value) => p`${b`${value('word')} 先进入领导者的日志。`}领导者统计有几台已把它写入磁盘。`,
  commit: (value) =>
    p`${b`多数服务器有了 ${value('word')}，领导者提交它。`}已提交的条目是实心的，不会再丢失。`,
  term: (value) =>
    p`${b`新的领导者，新的颜色：${value('term')}。`}${value('word')} 还是${value('before')}的颜色，那时的领导者是 ${value('old')}。`,
  index: () => p`${b`每个条目都有编号，叫作索引。`}每台服务器都按这个顺序应用条目。`,
  inside: (value) => p`${b`这是 ${value('leader')} 的内部。`}横线上面是内存，下面是磁盘。`,
  toWal: (value) => p`${b`${value('word')} 正在写进预写日志（WAL）。`}写进这个文件，宕机也不会丢。`,
  revision: (value) =>
    p`${b`${value('word')} 进了 WAL，修订号是 ${value('revision')}。`}etcd 给每次改动编号，所以过去的值也读得到。`,
  whole: (value) => p`${b`现在，点一个“演示”按钮试试。`}或者随便折腾：你能让它们忘掉 ${value('word')} 吗？`,
}

export const tourTexts: TranslatedCatalog<typeof en> = {
  name: '第一步',
  progress: (params) => `第 ${params.step} 步，共 ${params.of} 步`,
  note: '这个集群就在页面里实时模拟。试试看，能不能让它忘掉点什么。',
  field: '要写的词',
  writeOn: '往上面写一个词',
  ifItFails: '要是刚才回复的那台宕机了呢？',
  ifMoreFail: '要是再宕一台呢？',
  enough: '这样够了吗？',
  doesItWrite: (params) => `${params.name} 也能写吗？`,
  oneMore: '再写一个词',
  orElse: '或者接着看：',
  write: '写入',
  crashIt: '让它宕机',
  crashAnother: '再宕一台',
  crashMore: '再宕一台',
  startOne: '重启一台',
  continue: '继续',
}
