import type { Catalog } from '../../../../i18n/catalog.ts'

const kubernetes: Catalog<'kubernetes'> = {
  backgroundKinds: 'Event、Lease 和内置对象',
  backgroundKindsBrief: 'Event 等',
  showBackground: (p) => `显示 Event、Lease 和内置对象（${p.n}）`,
  objectsNote: '对象的 resourceVersion 就是它最后一次写入的 etcd 修订号。可以选中一个修订号或灰点。',
  change: (p) => {
    switch (p.kind) {
      case 'created':
        return p.detail === '' ? '创建' : `创建，${p.detail}`
      case 'updated':
      case 'stored':
        return p.detail === '' ? '更新' : p.detail
      case 'bound':
        return `绑定到 ${p.node}`
      case 'encrypted':
        return `用 ${p.provider} 加密`
      case 'unknown':
        return `${p.bytes} 字节`
      case 'terminating':
        return '正在终止'
      case 'deleted':
        return '删除'
      default:
        return `更新 ${p.kind}`
    }
  },
  changeBrief: (p) => {
    if (p.kind === 'unknown') return `${p.bytes} B`
    if (p.kind === 'updated' || p.kind === 'stored') return p.detail.replace(/^.*: /, '') || '更新'
    const names: Partial<Record<string, string>> = {
      created: '创建',
      bound: '绑定',
      encrypted: '加密',
      terminating: '终止',
      deleted: '删除',
    }
    return names[p.kind] ?? p.kind
  },
  revision: (p) =>
    `resourceVersion ${p.revision} · ${p.change}${p.manager === null ? '' : ` · 字段管理器 ${p.manager}`}`,
  exited: '已退出',
  restarting: '重启中',
  watchCache: '监听缓存',
  cacheLoading: '正从 etcd 重新加载',
  cacheStart: (p) => `从修订号 ${p.revision} 开始`,
  secretHidden: '值已隐藏',
  txn: (p) =>
    `Txn：如果${p.revision === 0 ? '键不存在' : ` mod_revision = ${p.revision}`}，就${p.isDelete ? '删除' : '写入'}`,
  txnBrief: (p) => `Txn：${p.revision === 0 ? '键须不存在' : `须仍为 ${p.revision}`}`,
  range: (p) => (p.revision === 0 ? 'Range：读取当前状态' : `Range：读取修订号 ${p.revision}`),
  stored: (p) => `存为修订号 ${p.revision}`,
  waiting: (p) => `已等待 ${p.seconds} 秒`,
  response: (p) =>
    ({ ok: '成功', conflict: '比较失败', error: '出错', abandoned: '没有响应，API 服务器放弃' })[p.state] +
    (p.current === null ? '' : `：mod_revision 是 ${p.current}`),
  walExcerpt: (p) =>
    `${p.member} 的 WAL，文件 ${p.file}，第 ${p.offset} 字节：${p.matches === 1 ? '唯一的匹配' : `${p.matches} 处匹配中的最后一处`}`,
  walExcerptBrief: (p) => `${p.member} 的 WAL，第 ${p.offset} 字节`,
}

export const texts = { kubernetes }
