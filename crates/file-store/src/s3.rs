//! An S3 bucket, and the ways in which services differ. `object_store` makes and signs the requests.

mod transport;

use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use hyper::{Request, StatusCode};
use iris_http_client::{Dependency, Retries, TlsConnector};
use object_store::aws::{AmazonS3, AmazonS3Builder, AwsAuthorizer, AwsCredential};
use object_store::client::HttpRequestBody;
use object_store::path::Path;
use object_store::{ObjectStoreExt as _, RetryConfig};

use self::transport::Transport;
use crate::FileStoreError;
use crate::objects::{create, read};

/// A function that returns the present credentials. It is called for each request.
pub type Credentials = Arc<dyn Fn() -> Arc<AwsCredential> + Send + Sync>;

/// An S3 bucket. The credentials are not optional, because without them `object_store` would ask the metadata address of
/// a cloud.
pub struct Bucket<'a> {
    /// URL of the service. The name of the bucket is appended to its path.
    pub endpoint: &'a str,
    pub name: &'a str,
    pub region: &'a str,
    pub credentials: Credentials,
    /// `None` for plain HTTP, which the caller allows only on this machine.
    pub tls: Option<TlsConnector>,
}

/// An open bucket.
pub(crate) struct S3 {
    pub(crate) objects: Arc<AmazonS3>,
    transport: Transport,
    url: String,
    region: String,
    /// `true` if the service honours `If-None-Match`. Some ignore it, and some refuse it. The first write finds that out.
    pub(crate) has_conditions: OnceLock<bool>,
}

impl S3 {
    pub(crate) fn open(
        bucket: Bucket<'_>,
        dependency: Arc<Dependency>,
        retries: Retries,
    ) -> Result<Self, FileStoreError> {
        let has_tls = bucket.tls.is_some();
        // The signature covers the host without the usual port.
        let endpoint = bucket.endpoint.trim_end_matches('/');
        let endpoint = endpoint.strip_suffix(if has_tls { ":443" } else { ":80" }).unwrap_or(endpoint);
        let transport = Transport::new(dependency, bucket.tls, bucket.credentials, retries);
        let builder = AmazonS3Builder::new()
            .with_endpoint(endpoint)
            .with_bucket_name(bucket.name)
            .with_region(bucket.region)
            .with_credentials(Arc::new(transport.clone()))
            .with_allow_http(!has_tls)
            .with_disable_bulk_delete(true)
            // The transport repeats requests. The library would ignore `Retry-After`, and log each attempt.
            .with_retry(RetryConfig { max_retries: 0, ..RetryConfig::default() })
            .with_http_connector(transport.clone());
        Ok(Self {
            objects: Arc::new(builder.build()?),
            transport,
            url: format!("{endpoint}/{}", bucket.name),
            region: bucket.region.to_owned(),
            has_conditions: OnceLock::new(),
        })
    }

    /// Writes an object unless it exists. Without conditions, the later of two simultaneous writes wins.
    pub(crate) async fn create(&self, path: &Path, bytes: Bytes) -> Result<(), FileStoreError> {
        let has_conditions = self.has_conditions.get().copied();
        // This is a GET, because the refusal of a HEAD has no reason. The object is hardly ever there.
        if has_conditions != Some(true) && read(&*self.objects, path).await?.is_some() {
            return Ok(());
        }
        if has_conditions != Some(false) {
            match create(&*self.objects, path, bytes.clone()).await {
                Err(error)
                    if error.status == Some(StatusCode::NOT_IMPLEMENTED) && has_conditions.is_none() => {}
                Ok(true) if has_conditions.is_none() => {
                    // Writing the same bytes again does no harm. If it fails, the next object repeats the test.
                    if let Ok(is_written) = create(&*self.objects, path, bytes).await {
                        self.has_conditions.get_or_init(|| !is_written);
                    }
                    return Ok(());
                }
                result => return result.map(drop),
            }
        }
        self.objects.put(path, bytes.into()).await?;
        self.has_conditions.get_or_init(|| false);
        Ok(())
    }

    /// Returns `true` if the bucket has versioning, and no rule that is known to remove old versions. Writes and deletes `probe`.
    pub(crate) async fn keeps_deleted(&self, probe: &Path) -> Result<bool, FileStoreError> {
        const ENABLED: &str = "<Status>Enabled</Status>";
        // A key may lack the right to read the settings, but the answer to a write names the version.
        let version = self.objects.put(probe, "probe".into()).await?.version;
        self.objects.delete(probe).await?;
        let has_versions = version.is_some_and(|version| version != "null")
            || self.setting("versioning").await.is_some_and(|xml| xml.contains(ENABLED));
        let removes_old =
            |rule: &str| rule.contains(ENABLED) && rule.contains("<NoncurrentVersionExpiration>");
        Ok(has_versions
            && !self.setting("lifecycle").await.is_some_and(|xml| xml.split("</Rule>").any(removes_old)))
    }

    /// Returns the XML of one of the bucket's settings. `None` if the service does not tell it.
    async fn setting(&self, name: &str) -> Option<String> {
        let mut request = Request::get(format!("{}?{name}", self.url)).body(HttpRequestBody::empty()).ok()?;
        let credential = (self.transport.credentials)();
        AwsAuthorizer::new(&credential, "s3", &self.region).try_authorize(&mut request, None).ok()?;
        String::from_utf8(self.transport.send(request).await.ok()?.into_body().into()).ok()
    }
}
