export const texts = {
  title: 'Legend',
  rows: 'Each disc is a member, and its rows are the last entries of its log. A row is hatched until it is on disk, outlined until it is committed, and then filled with the color of its term. The gauge shows how full the open WAL segment is.',
  ring: 'The ring is the election timer. Heartbeats refill it, and a follower starts an election when it runs out. A leader wears a crown, and gets a ring only while it hears from no majority. A dashed disc is down, or is a learner.',
  quorum:
    'The boxes beside a candidate count its votes, and those beside a leader count the members that have acknowledged an entry, including itself. The line marks the quorum.',
  messages:
    'A dark token carries a log entry, and a check mark acknowledges it. Dots are heartbeats and their responses. A lost message falls off its link.',
} as const
