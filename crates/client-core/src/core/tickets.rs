//! Queries for the tickets with which a driver uploads and downloads the parts of files.

use iris_types::files::{CreateFile, OpenFile};
use iris_types::request::Request;
use iris_types::{FileId, Target};

use crate::{ClientCore, Query, QueryError, QueryNumber};

impl ClientCore {
    /// Asks for a ticket to upload a file of `sealed_size` encrypted bytes. It can be repeated for a fresh ticket. Ends with
    /// [`crate::ClientEvent::FileTicket`] or [`crate::ClientEvent::QueryFailed`].
    ///
    /// # Errors
    /// [`QueryError`] if too many queries are open, or if the client does not encrypt.
    pub fn create_file(
        &mut self,
        target: Target,
        file: FileId,
        sealed_size: u64,
    ) -> Result<QueryNumber, QueryError> {
        self.ask_for_ticket(Request::CreateFile(CreateFile { target, file, size: sealed_size }))
    }

    /// Asks for a ticket to download the file of a message. Ends like [`Self::create_file`].
    ///
    /// # Errors
    /// Those of [`Self::create_file`].
    pub fn open_file(&mut self, target: Target, file: FileId) -> Result<QueryNumber, QueryError> {
        self.ask_for_ticket(Request::OpenFile(OpenFile { target, file }))
    }

    fn ask_for_ticket(&mut self, request: Request) -> Result<QueryNumber, QueryError> {
        if self.encryption.is_none() {
            return Err(QueryError::NoEncryption);
        }
        self.queries.ask(Query::Request(request))
    }
}
