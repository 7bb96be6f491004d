BEGIN;

CREATE TABLE rooms (
  id BLOB PRIMARY KEY,
  -- The last sequence number.
  last INTEGER NOT NULL,
  -- The size of the log, with an overhead for each entry.
  bytes INTEGER NOT NULL,
  -- Seconds after the last write, or NULL for a room that stays.
  lifetime INTEGER,
  -- The Unix time of the last write.
  written INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX expiry ON rooms (written + lifetime) WHERE lifetime IS NOT NULL;

CREATE TABLE entries (
  room BLOB NOT NULL,
  seq INTEGER NOT NULL,
  is_snapshot INTEGER NOT NULL,
  payload BLOB NOT NULL,
  UNIQUE (room, seq)
) STRICT;

CREATE TABLE tombstones (
  room BLOB PRIMARY KEY,
  reason INTEGER NOT NULL,
  -- Whether the database may still hold fragments of the room.
  needs_vacuum INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

PRAGMA user_version = 1;
COMMIT;
