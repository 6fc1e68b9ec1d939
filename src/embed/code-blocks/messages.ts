import type { BlockNote } from '../../model/doc-blocks.ts'

/**
 * UI strings for runnable code blocks. They are separate from the app's catalogs, so that a documentation page loads
 * only these.
 */
export interface CodeBlockMessages {
  readonly answer: string
  readonly simulated: (release: string) => string
  readonly stop: string
  readonly startOver: string
  readonly seeHow: string
  readonly closePicture: string
  readonly nothing: string
  readonly waiting: string
  readonly input: string
  readonly password: string
  readonly endInput: string
  readonly aside: string
  readonly logs: (count: number) => string
  readonly skipped: (count: number) => string
  readonly catchUp: (count: number) => string
  readonly failed: string
  readonly note: (note: BlockNote) => string
}

const mebibytes = (bytes: number): string => `${Number((bytes / 2 ** 20).toFixed(2))} MiB`

export const CODE_BLOCK_MESSAGES_EN: CodeBlockMessages = {
  answer: 'Answer',
  simulated: (release) => `etcd ${release}, simulated in this page`,
  stop: 'Stop',
  startOver: 'Start over',
  seeHow: 'See how',
  closePicture: 'Close the cluster view',
  nothing: 'No output.',
  waiting: 'Still running. You can run other blocks meanwhile.',
  input: 'Type a line, then press Enter',
  password: 'Type a password, then press Enter',
  endInput: 'End input',
  aside: 'in another terminal',
  logs: (count) => (count === 1 ? '1 log line' : `${count} log lines`),
  skipped: (count) =>
    count === 1 ? 'An earlier block was not run.' : `${count} earlier blocks were not run.`,
  catchUp: (count) => (count === 1 ? 'Run it first' : 'Run them first'),
  failed: 'The cluster could not run this. Press Run to try again.',
  note(note) {
    switch (note.kind) {
      case 'lacks':
        if (note.what === '') return 'This line is incomplete, so it was skipped.'
        return note.passed
          ? `This page has no “${note.what}”. Its input is shown instead.`
          : `This page has no “${note.what}”, so that part was skipped.`
      case 'substituted':
        return `Using ${note.own} in place of ${note.written}.`
      case 'supposed':
        return `Ran first, because the page assumes it: ${note.lines}`
      case 'fill-in':
        return `What value should replace ${note.placeholder}?`
      case 'quota':
        return `The members were restarted with this page’s quota of ${mebibytes(note.bytes)}.`
      case 'joined':
        return `The member that was added is now running as ${note.member}. Its log is not shown.`
      case 'running':
        return 'This page’s three members are already running, so no server was started.'
      case 'endless':
        return 'The loop was stopped here: it would run too long.'
    }
  },
}

export const CODE_BLOCK_MESSAGES_ZH: CodeBlockMessages = {
  answer: '输出',
  simulated: (release) => `etcd ${release}，在本页中模拟`,
  stop: '停止',
  startOver: '从头再来',
  seeHow: '看看过程',
  closePicture: '收起画面',
  nothing: '没有输出。',
  waiting: '仍在运行，这期间可以运行别的代码块。',
  input: '输入一行，按回车',
  password: '输入密码，按回车',
  endInput: '结束输入',
  aside: '在另一个终端',
  logs: (count) => `${count} 行日志`,
  skipped: (count) => `前面还有 ${count} 个代码块没运行。`,
  catchUp: (count) => (count === 1 ? '先运行它' : '先运行它们'),
  failed: '集群没能运行这一段。点“运行”再试一次。',
  note(note) {
    switch (note.kind) {
      case 'lacks':
        if (note.what === '') return '这一行不完整，已跳过。'
        return note.passed
          ? `本页没有“${note.what}”，显示的是它本该读到的内容。`
          : `本页没有“${note.what}”，已跳过。`
      case 'substituted':
        return `这里用 ${note.own} 代替 ${note.written}。`
      case 'supposed':
        return `按本页的前提，已先执行：${note.lines}`
      case 'fill-in':
        return `${note.placeholder} 要填什么？`
      case 'quota':
        return `各成员已按本页设定的配额 ${mebibytes(note.bytes)} 重启。`
      case 'joined':
        return `新加入的成员已经以 ${note.member} 的名字运行，这里不显示它的日志。`
      case 'running':
        return '本页的三个成员已经在运行，不再另外启动。'
      case 'endless':
        return '循环太长，到这里就停下了。'
    }
  },
}
