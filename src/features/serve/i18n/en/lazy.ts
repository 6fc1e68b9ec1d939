const serve = {
  live: 'Live',
  behind: (p: { seconds: number }) =>
    p.seconds < 120 ? `${p.seconds} s behind` : `${Math.floor(p.seconds / 60)} min behind`,
  goLive: 'Go live',
  connecting: 'Connecting…',
  replaying: (p: { percent: number }) => `Loading ${p.percent}%`,
  disconnected: 'Reconnecting…',
  ended: 'Session ended',
  endedNotice: 'etcdscope serve has exited. You can still rewind this session.',
  notConnected: 'The page is not connected to the live cluster.',
  unreachable: 'This link works only while etcdscope serve is running, at the address that it printed.',
  noToken: 'To watch this cluster, open the full URL that etcdscope serve printed. It ends with a token.',
  tooLong: 'This session is too long to load from its start. The cluster is still serving its clients.',
  outgrown: 'This session is now too long to reload. Keep this page open to go on watching.',
  rewindLimit: (p: { seconds: string }) => `To limit its memory, the page can rewind only to ${p.seconds} s.`,
  tooManyPages: 'Too many pages are following this cluster. Close one, and reload this one.',

  connectTitle: 'Connect a client',
  connect: 'Connect',
  connectText: 'Run this in a terminal. Any etcd client can use these endpoints.',
  copy: 'Copy',
  copied: 'Copied',
  refused: (p: { n: number }) => (p.n === 1 ? '1 call was refused.' : `${p.n} calls were refused.`),
  refusedHint: 'A member can refuse a call before it becomes a request, for example when it has no leader.',
}

export const texts = { serve }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly serve: typeof serve
  }
}
