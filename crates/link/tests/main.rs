//! Tests of the link between edge and core, in one program.

mod credit;
mod link;
mod routes;
mod versions;
