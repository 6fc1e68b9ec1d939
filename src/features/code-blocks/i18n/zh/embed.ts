import { formatMebibytes, type CodeBlockMessages, type RunButtonMessages } from '../../embed/messages.ts'

export const runButtonMessages: RunButtonMessages = { run: '运行', failed: '加载失败，再试一次' }

export const codeBlockMessages: CodeBlockMessages = {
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
      case 'assumed':
        return `按本页的前提，已先执行：${note.lines}`
      case 'fill-in':
        return `${note.placeholder} 要填什么？`
      case 'quota':
        return `各成员已按本页设定的配额 ${formatMebibytes(note.bytes)} 重启。`
      case 'joined':
        return `新加入的成员已经以 ${note.member} 的名字运行，这里不显示它的日志。`
      case 'running':
        return '本页的三个成员已经在运行，不再另外启动。'
      case 'endless':
        return '循环太长，到这里就停下了。'
    }
  },
}
