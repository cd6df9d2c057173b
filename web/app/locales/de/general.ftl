# Words that many screens use.
