// The timers of a new cluster that elects a leader. On screen a heartbeat comes every 2 s, and a new leader after 4 to 8 s.

/** The timeouts lie far apart, or two followers would often split the vote. */
export const BRISK_LEADER = { heartbeat_ms: 30, election_timeout_ms: [50, 130] };
