import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { InteractionEnv } from './interaction-env.ts'
import { runRaftTranscript } from './run-transcript.ts'
import { runRaftTranscriptAndDiff, listRaftTranscriptFiles } from './script-files.ts'

const TESTDATA_DIR = fileURLToPath(new URL('testdata/', import.meta.url))

describe("this project's transcripts", () => {
  it.each(listRaftTranscriptFiles(TESTDATA_DIR))('%s matches its reviewed output', (file) => {
    expect(runRaftTranscriptAndDiff(TESTDATA_DIR + file)).toBe('')
  })
})

describe('the transcript runner', () => {
  const run = (text: string): ReturnType<typeof runRaftTranscript> => runRaftTranscript(text)

  it("reports a mismatch as a diff with the file's line numbers", () => {
    const result = run('# head\nadd-nodes 1\n----\nwrong\nINFO 1 became follower at term 0\n')
    expect(result.failures).toMatchObject([
      {
        directive: { line: 2, name: 'add-nodes' },
        diff:
          '@@ -4,2 +4,3 @@\n-wrong\n+INFO 1 switched to configuration voters=()\n' +
          ' INFO 1 became follower at term 0\n' +
          '+INFO newRaft 1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n',
      },
    ])
  })

  it('fills in the actual output, and preserves comments and blank lines', () => {
    const result = run(
      '# a\n\ncommitted cfg=(1, 2) idx=(12,5)\n----\n\n\n# b\nvote cfg=(1) votes=(y)\n----\n',
    )
    expect(result.output).toBe(
      '# a\n\ncommitted cfg=(1, 2) idx=(12,5)\n----\n      idx\nx>     12    (id=1)\n>       5    (id=2)\n5\n' +
        '\n\n# b\nvote cfg=(1) votes=(y)\n----\nVoteWon\n',
    )
  })

  it('passes a script that it has filled in', () => {
    const first = run('simple\nv1\n----\n\nenter-joint autoleave=true\nv2 v3\n----\n\nleave-joint\n----\n')
    const again = run(first.output)
    expect(again.failures).toEqual([])
  })

  it('joins continuation lines, and reads output between double separators', () => {
    const text = 'vote cfg=(1,2) \\\n  votes=(y,y)\n----\n----\nVoteWon\n----\n----\n'
    const result = run(text)
    expect(result.failures).toEqual([])
  })

  it.each([
    ['campaign 1\n', 1, 'no ---- after campaign 1'],
    ['\nfrobnicate\n----\n', 2, 'unknown directive "frobnicate"'],
    ['campaign 4\n----\n', 1, 'there is no node 4'],
    ['committed cfg=(1,2\n----\n', 1, 'a parenthesis is not closed: (1,2'],
    ['add-nodes 1 colour=red\n----\n', 1, 'add-nodes has no argument "colour"'],
    ['committed cfg=(1) idx=(0)\n----\n', 1, 'cannot use 0 as idx'],
    ['add-nodes 1 inflight=0\n----\n', 1, 'panic: max inflight messages must be greater than 0'],
    ['add-nodes 1\n----\n\ncompact 1 7\n----\n', 4, 'compact 7 is beyond the last index'],
  ])('reports the line and reason for the invalid script %j', (text, line, reason) => {
    expect(run(text)).toMatchObject({ scriptError: { line, reason } })
  })

  it.each(['', '\n', '# only words\n\n# and more of them\n'])(
    'rejects %j, which has no directive',
    (text) => {
      expect(run(text)).toMatchObject({ scriptError: { line: 1, reason: 'there is no directive' } })
    },
  )

  it.each([
    ['an unknown directive', 'vote cfg=(1) votes=(y)\n----\nVoteLost\n\nfrobnicate\n----\n', 5],
    ['an unterminated directive', 'vote cfg=(1) votes=(y)\n----\nVoteLost\n\ncampaign 1\n', 5],
  ])('also reports a mismatch that precedes %s', (_, text, line) => {
    const result = run(text)
    expect(result.failures.map(({ directive }) => directive.line)).toEqual([1])
    expect(result.scriptError?.line).toBe(line)
  })

  it('prints IDs in hexadecimal in the acked index diagram, as the raft library does', () => {
    expect(run('committed cfg=(10) idx=(5)\n----\n').output).toContain('(id=a)')
  })

  it('panics like the raft library when a leadership transfer is forwarded twice', () => {
    const script = [
      'add-nodes 3 voters=(1,2,3) index=2',
      'campaign 1',
      'stabilize',
      // n3 now believes that n2 is the leader, and n2 believes that n1 is.
      'send-snapshot 2 3',
      'deliver-msgs 3',
      'transfer-leadership from=3 to=3',
      'stabilize',
    ]
    expect(run(script.join('\n----\n\n') + '\n----\n').scriptError).toEqual({
      line: 19,
      reason: 'panic: term should not be set when sending MsgTransferLeader (was 1)',
    })
  })

  it('aborts a directive that exceeds the step limit, and reports its line', () => {
    const script = 'add-nodes 3 voters=(1,2,3) index=2\n----\n\ncampaign 1\n----\n\nstabilize\n----\n'
    expect(runRaftTranscript(script, new InteractionEnv(5)).scriptError).toEqual({
      line: 7,
      reason: 'it has not ended after 5 steps',
    })
    expect(run(script).scriptError).toBeNull()
  })
})
