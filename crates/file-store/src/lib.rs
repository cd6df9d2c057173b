//! The encrypted parts of users' files, in a directory or on S3.

#![forbid(unsafe_code)]
