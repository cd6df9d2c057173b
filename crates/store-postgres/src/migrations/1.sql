-- The migrations that this database has had.
CREATE TABLE iris.migration (number integer PRIMARY KEY, applied timestamptz NOT NULL DEFAULT now());
GRANT SELECT ON iris.migration TO PUBLIC;
