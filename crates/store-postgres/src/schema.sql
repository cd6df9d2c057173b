-- The tables of an Iris server. It creates them itself at its first start, if its role may create a schema in the database.
-- Otherwise run this as the owner of the database, and then, with the name of the server's role:
--   GRANT USAGE ON SCHEMA iris TO iris;
--   GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA iris TO iris;
CREATE SCHEMA iris;

CREATE TABLE iris.version (version integer NOT NULL);
INSERT INTO iris.version VALUES (1);

-- Commit logs. `position` and `last` are place and id of the last chunk. Each append changes the row, so most of each page
-- is left free for new versions of it.
CREATE TABLE iris.log (
  log bytea PRIMARY KEY,
  position bigint NOT NULL,
  last bytea,
  sealed boolean NOT NULL,
  reads bigint NOT NULL DEFAULT 0
) WITH (fillfactor = 20);

-- Chunks are deleted within a minute, and new ones take their space. A vacuum must not give it back, because a table that
-- grows again makes every server write pages of zeros.
CREATE TABLE iris.chunk (
  log bytea,
  position bigint,
  id bytea NOT NULL,
  body bytea NOT NULL,
  PRIMARY KEY (log, position)
) WITH (
  autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_scale_factor = 0.02,
  vacuum_truncate = false, toast.vacuum_truncate = false
);

-- Runs, and their blocks. `place` is the number of bytes before the block in its run.
CREATE TABLE iris.run (
  name bytea PRIMARY KEY,
  vnode integer NOT NULL,
  blocks bigint NOT NULL,
  bytes bigint NOT NULL
);

CREATE TABLE iris.block (
  run bytea,
  number bigint,
  place bigint NOT NULL,
  body bytea NOT NULL,
  PRIMARY KEY (run, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_scale_factor = 0.02);

CREATE TABLE iris.register (
  key text COLLATE "C" PRIMARY KEY,
  version bigint NOT NULL,
  value bytea NOT NULL
) WITH (fillfactor = 50);

-- Rows that are changed only to prove that the server still completes writes: see `session.rs`.
CREATE TABLE iris.proof (id integer PRIMARY KEY, writes bigint NOT NULL) WITH (fillfactor = 20);
INSERT INTO iris.proof SELECT id, 0 FROM generate_series(0, 15) AS id;

-- Everything is encrypted, so compressing it would be in vain.
ALTER TABLE iris.chunk ALTER body SET STORAGE EXTERNAL;
ALTER TABLE iris.block ALTER body SET STORAGE EXTERNAL;
ALTER TABLE iris.register ALTER value SET STORAGE EXTERNAL;
