//! The organisation's settings, as far as they concern the HTTP API itself.

use std::sync::atomic::Ordering;
use std::sync::{Arc, PoisonError};

use iris_admin::addresses::Addresses;
use iris_admin::management::Operator;
use iris_admin::organisation::Settings;
use iris_http::ApiResponse;
use iris_server_files::wall;
use iris_types::UserId;
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal};
use serde_json::json;

use crate::request::ok;
use crate::service::Service;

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
}

/// The calls name no role, so cores accept only those that any edge may make.
impl Operator for Service {
    async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        self.calls.ask(user, &call).await
    }
}

/// Tells anybody the organisation's name and a recent change of address, because the sign-in page shows them.
pub(crate) fn name(service: &Service) -> ApiResponse {
    let mut body = json!({"name": *service.organisation.lock().unwrap_or_else(PoisonError::into_inner)});
    let addresses = service.addresses.lock().unwrap_or_else(PoisonError::into_inner);
    let former = addresses.former(wall());
    if !former.is_empty() {
        body["address"] = addresses.present().into();
        body["former_addresses"] = former.into();
    }
    ok(&body)
}
