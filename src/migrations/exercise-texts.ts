import type { Lang } from '../base/lang.ts'

/**
 * The Markdown of built-in exercises as it was released, by exercise and version. Submissions are graded against these
 * texts, so never edit one. Load this file with `import()`.
 */
export const ARCHIVED_EXERCISES: Readonly<
  Record<string, Readonly<Record<number, Readonly<Partial<Record<Lang, string>>>>>>
> = {
  'rejected-vote': {
    1: {
      en: `---
next: [up-to-date-log, majority-overlap]
---
# Get a vote rejected for a stale log

\`\`\`lab
set members=5
set preVote=false
set electionMs=3000
campaign n3
wait until n3 leads and everybody is up
wait 300ms
clock n5 500%                     # it asks for votes before anybody else does
goal somebody refuses an older log
layers name list value client crown log disk commit timer votes term
show log
button put city oslo
\`\`\`

Make n5 request votes and be rejected, because its log is less up to date than another member’s.

n5’s clock runs fast, so its election timeout expires first.

1. First, n5 has to miss a write.
2. A member that still hears from a leader ignores the request without comparing logs.
3. Crash n5 and write something. Then crash the leader, and restart n5 immediately.

\`\`\`lab solution
partition n5 | n1 n2 n3 n4
etcdctl put city oslo             # decides
partition n1 n5 | n2 n3 n4
wait until somebody refuses an older log
\`\`\`

\`\`\`lab solution
crash n5
etcdctl put city oslo
crash n3
restart n5
wait until somebody refuses an older log
\`\`\`

\`\`\`lab solution
partition n5 | n1 n2 n3 n4
etcdctl put city oslo
wait 2s
heal
wait until somebody refuses an older log
\`\`\`

No member votes for a candidate whose log is behind its own. That is why a committed write survives an election.

\`\`\`lab near-miss
partition n1 n5 | n2 n3 n4         # n5 has missed nothing
wait 9s
\`\`\`
`,
      zh: `---
next: [up-to-date-log, majority-overlap]
---
# 让日志落后的候选人被拒绝

\`\`\`lab
set members=5
set preVote=false
set electionMs=3000
campaign n3
wait until n3 leads and everybody is up
wait 300ms
clock n5 500%                     # it asks for votes before anybody else does
goal somebody refuses an older log
layers name list value client crown log disk commit timer votes term
show log
button put city oslo
\`\`\`

让 n5 参选，并且因为日志落后而被拒绝。

n5 的时钟走得快，所以它最先超时。

1. 先让 n5 错过一次写入。
2. 还收得到领导者消息的成员不会理会 n5，也就不会比较日志。
3. 让 n5 宕机，写入一次。再让领导者宕机，并马上重启 n5。

\`\`\`lab solution
partition n5 | n1 n2 n3 n4
etcdctl put city oslo             # decides
partition n1 n5 | n2 n3 n4
wait until somebody refuses an older log
\`\`\`

\`\`\`lab solution
crash n5
etcdctl put city oslo
crash n3
restart n5
wait until somebody refuses an older log
\`\`\`

\`\`\`lab solution
partition n5 | n1 n2 n3 n4
etcdctl put city oslo
wait 2s
heal
wait until somebody refuses an older log
\`\`\`

候选人的日志比自己的落后，成员就不投给它。所以已提交的写入不会在选举中丢失。

\`\`\`lab near-miss
partition n1 n5 | n2 n3 n4         # n5 has missed nothing
wait 9s
\`\`\`
`,
    },
  },
  'wal-name': {
    1: {
      en: `---
next: [lesson-rotation-and-snapshots]
---
# Rotate the WAL at entry 16

\`\`\`lab
set members=1
set walSegmentBytes=1600
wait until everybody is up
show wal n1
etcdctl put city oslo
etcdctl put city nairobi
etcdctl put city jakarta
etcdctl put city lisbon
etcdctl put city paris
goal first entry of the newest log file of n1 = 16
\`\`\`

Make n1 start a new WAL segment at entry 16, then look at the segment’s name.

1. n1 rotates to a new segment when the open one is full.
2. Entry 15 has to fill the open segment. Check which index comes next.
3. Write short values up to entry 14, then one of about 200 characters.

\`\`\`lab solution
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city beeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeern   # decides
\`\`\`

The name ends in 10 because it is hexadecimal: 0x10 is 16.

\`\`\`lab near-miss
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
\`\`\`
`,
      zh: `---
next: [lesson-rotation-and-snapshots]
---
# 让 WAL 在条目 16 切分

\`\`\`lab
set members=1
set walSegmentBytes=1600
wait until everybody is up
show wal n1
etcdctl put city oslo
etcdctl put city nairobi
etcdctl put city jakarta
etcdctl put city lisbon
etcdctl put city paris
goal first entry of the newest log file of n1 = 16
\`\`\`

让 n1 从条目 16 开始一个新的段，再看看它的文件名。

1. 当前的段写满了，n1 才会切分出新的段。
2. 所以要让条目 15 写满当前的段。先看看下一个条目是几。
3. 到条目 14 为止都写短的值，再写一个约 200 个字符的。

\`\`\`lab solution
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city beeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeern   # decides
\`\`\`

文件名以 10 结尾，因为它是十六进制：0x10 就是 16。

\`\`\`lab near-miss
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
etcdctl put city oslo
\`\`\`
`,
    },
  },
}
