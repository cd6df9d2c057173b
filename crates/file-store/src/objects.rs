//! Reads and writes of single objects, for which a missing or an existing one is no error.

use bytes::Bytes;
use object_store::path::Path;
use object_store::{Error, GetOptions, ObjectStore, ObjectStoreExt as _, PutMode};

use crate::FileStoreError;

/// Writes an object on condition that it does not exist. Returns `false` if the store says that it does.
pub(crate) async fn create(
    store: &dyn ObjectStore,
    path: &Path,
    bytes: Bytes,
) -> Result<bool, FileStoreError> {
    match store.put_opts(path, bytes.into(), PutMode::Create.into()).await {
        Ok(_) => Ok(true),
        Err(Error::AlreadyExists { .. }) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

pub(crate) async fn read(store: &dyn ObjectStore, path: &Path) -> Result<Option<Bytes>, FileStoreError> {
    match store.get_opts(path, GetOptions::default()).await {
        Ok(object) => Ok(Some(object.bytes().await?)),
        Err(Error::NotFound { .. }) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

pub(crate) async fn delete(store: &dyn ObjectStore, path: &Path) -> Result<(), FileStoreError> {
    match store.delete(path).await {
        Ok(()) | Err(Error::NotFound { .. }) => Ok(()),
        Err(error) => Err(error.into()),
    }
}
