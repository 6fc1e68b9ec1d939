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
  rewindLimit: (p: { time: string }) => `To limit its memory, the page can rewind only to ${p.time}.`,
  tooManyPages: 'Too many pages are following this cluster. Close one, and reload this one.',

  connectTitle: 'Connect a client',
  connectText: 'Run this in a terminal, and watch the write go through Raft.',
  endpoints: 'Any other etcd client can use the same endpoints:',
  copy: 'Copy',
  copied: 'Copied',
  pickHint: 'Pick a request to watch it in slow motion.',
  latest: (p: { n: number }) => `These are the latest ${p.n}. Rewind for earlier ones.`,
  nearPlayhead: (p: { n: number }) => `These are the ${p.n} around this moment.`,
  refused: (p: { n: number }) => (p.n === 1 ? '1 call was refused.' : `${p.n} calls were refused.`),
  refusedHint: 'A member can refuse a call before it becomes a request, for example when it has no leader.',
  background: (p: { n: number }) => `Show Kubernetes’ background requests (${p.n})`,
  reading: 'Reading the requests…',
  time: 'Time',
  client: 'Client',
  member: 'Member',
  request: 'Request',
  result: 'Result',
  duration: 'Duration',
  waiting: 'waiting',
  listening: 'listening',
  canceled: 'canceled',
  abandoned: 'client gave up',
  ok: 'ok',
  error: 'error',
  timeout: 'timed out',
  lost: 'connection lost',
  unavailable: 'no connection',
}

export const texts = { serve }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly serve: typeof serve
  }
}
