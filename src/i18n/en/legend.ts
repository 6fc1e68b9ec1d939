export const texts = {
  title: 'Legend',
  rows: 'Each disc is a member, and its rows are the last entries of its log. A row is hatched until it is on disk, outlined until it is committed, and then filled with the color of its term. “new leader” is a no-op, and thin gray cells are housekeeping entries, such as a member’s URLs. The gauge shows how full the open WAL segment is.',
  ring: 'The ring is the election timer. Heartbeats refill it, and a follower starts an election when it runs out. A leader wears a crown, and gets a ring only while it hears from no majority. A pre-candidate has a dashed outline in the color of its term, and a candidate a double one. A gray dashed disc is down, or is a learner.',
  quorum:
    'Ballots count a candidate’s votes: dashed in a pre-vote, and solid in the real election. Round check marks count the members that have acknowledged a leader’s entry, including itself. Small discs count the voters that are up. In each row, the line marks the quorum.',
  messages:
    'A dark token carries a log entry, and a check mark acknowledges it. Dots are heartbeats and their responses. A lost message falls off its link.',
} as const
