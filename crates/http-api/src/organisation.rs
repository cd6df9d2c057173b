//! The organisation's settings, as far as they concern the HTTP API itself.

use std::sync::atomic::Ordering;
use std::sync::{Arc, PoisonError};

use axum::Json;
use axum::extract::State;
use iris_admin::addresses::Addresses;
use iris_admin::operator::Operator;
use iris_admin::organisation::Settings;
use iris_server_files::wall;
use iris_types::UserId;
use iris_types::placement::Cells;
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal};
use serde::Serialize;

use crate::provider::Offered;
use crate::provider_only;
use crate::service::Service;

#[derive(Serialize)]
pub(crate) struct Organisation {
    name: Option<String>,
    #[serde(flatten)]
    moved: Option<Moved>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    providers: Vec<Offered>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    only_provider: bool,
}

/// A recent change of the server's address.
#[derive(Serialize)]
struct Moved {
    address: Option<String>,
    former_addresses: Vec<String>,
}

/// The running HTTP API, for the task that follows the settings.
pub struct Api(pub(crate) Arc<Service>);

impl Api {
    pub fn apply(&self, settings: &Settings) {
        self.0.allows_password_recovery.store(settings.allows_password_recovery(), Ordering::Relaxed);
        self.0.handles.remember(&settings.handle_keys);
        self.0.limits.set_login_limits(settings.limits(self.0.configured).admission());
        *self.0.organisation.lock().unwrap_or_else(PoisonError::into_inner) =
            settings.name().map(str::to_owned);
    }

    pub fn set_addresses(&self, addresses: Addresses) {
        *self.0.addresses.lock().unwrap_or_else(PoisonError::into_inner) = addresses;
    }
}

impl Operator for Api {
    async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        self.0.ask(user, call).await
    }

    fn cells(&self) -> Cells {
        self.0.cells
    }
}

/// The calls name no role, so cores accept only those that any edge may make.
impl Operator for Service {
    async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        self.calls.ask(user, &call).await
    }

    fn cells(&self) -> Cells {
        self.cells
    }
}

/// Tells anybody the organisation's name, its providers and a recent change of address, because the sign-in page shows them.
pub(crate) async fn name(State(service): State<Arc<Service>>) -> Json<Organisation> {
    let name = service.organisation.lock().unwrap_or_else(PoisonError::into_inner).clone();
    let addresses = service.addresses.lock().unwrap_or_else(PoisonError::into_inner);
    let former = addresses.former(wall());
    let moved = (!former.is_empty()).then(|| Moved {
        address: addresses.present().map(str::to_owned),
        former_addresses: former.into_iter().map(str::to_owned).collect(),
    });
    let providers = service.providers.iter().map(Offered::from).collect();
    Json(Organisation { name, moved, providers, only_provider: provider_only::is_on(&service) })
}
