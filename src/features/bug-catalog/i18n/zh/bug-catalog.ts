import type { TranslatedCatalog } from '../../../../web/i18n/catalog.ts'
import type { texts as en } from '../en/bug-catalog.ts'

export const texts: TranslatedCatalog<typeof en> = {
  title: '你的 etcd 有哪些已知的 bug？',
  yourEtcd: '你的版本',
  empty: (p) => `填上版本号，看看这 ${p.of} 个里它有几个。运行“etcd --version”就能查到。`,
  partial: '版本号有三段，比如 3.5.17。',
  unknown: (p) => `这里只收录了从 3.4.0 到 ${p.newest.join('、')} 的版本。`,
  has: (p) =>
    p.n === 0 ? `这 ${p.of} 个，${p.release} 一个也没有。` : `这 ${p.of} 个里，${p.release} 有 ${p.n} 个。`,
  upgradeTo: '升级到',
  fixes: (p) =>
    p.n === p.of ? '就都修好了。' : p.n === 0 ? '也修不好。' : `能修好 ${p.n} 个，还剩 ${p.of - p.n} 个。`,
  upgradePath: (p) => `中间要先升到 ${p.minors.join('、')}。`,
  hit: '我遇到了吗？',

  yours: '你的',
  upTo: (p) => `到 .${p.patch}`,
  open: '尚未修复',
  fixedIn: (p) => `要升到 ${p.release} 才修好`,
  stays: (p) => `${p.target} 还有${p.release === null ? '' : `，${p.release} 才修复`}`,
  notYours: (p) => `${p.release} 没有`,
  hatched: '斜线表示：这些版本里，这个 bug 只剩下一部分。',
  whatNow: '该怎么办？',
  play: '播放',
  issue: (p) => `GitHub 上 etcd 的 issue ${p.issue}`,
  inReleases: (p) => `受影响的版本：${p.releases}`,
}
