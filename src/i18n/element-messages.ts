/** UI strings of `<etcd-scope>`. */
export type ElementMessages = Readonly<Record<'start' | 'title' | 'missing', string>>
