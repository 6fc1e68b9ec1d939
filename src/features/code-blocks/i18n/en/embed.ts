/** The standalone scripts bundle these strings for all languages, so import little here. */
import { formatMebibytes, type CodeBlockMessages, type RunButtonMessages } from '../../embed/messages.ts'

export const runButtonMessages: RunButtonMessages = { run: 'Run', failed: 'Could not load. Try again' }

export const codeBlockMessages: CodeBlockMessages = {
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
      case 'assumed':
        return `Ran first, because the page assumes it: ${note.lines}`
      case 'fill-in':
        return `What value should replace ${note.placeholder}?`
      case 'quota':
        return `The members were restarted with this page’s quota of ${formatMebibytes(note.bytes)}.`
      case 'joined':
        return `The member that was added is now running as ${note.member}. Its log is not shown.`
      case 'running':
        return 'This page’s three members are already running, so no server was started.'
      case 'endless':
        return 'The loop was stopped here: it would run too long.'
    }
  },
}
