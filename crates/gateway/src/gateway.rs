//! Puts a gateway together, and runs its tasks.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use iris_client::{Client, ClientBuilder, Options};
use iris_client_commands::{Confirmation, Ended, Output as _};
use iris_client_json::{Command, EventCodec};
use iris_server_files::wall;
use iris_server_limits::{GATEWAY_ANSWER_MS_MAX, GATEWAY_READ_ATTEMPTS_MAX, GATEWAY_SLACK_POSTS_MAX};
use iris_types::limits::QUERIES_MAX;
use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout_at};
use tokio_rustls::TlsAcceptor;

use crate::api::service::Service;
use crate::config::Config;
use crate::device::Device;
use crate::expiry::{self, ServerClock};
use crate::invitations::{self, InvitationRule};
use crate::reader::Reader;
use crate::recorder::{Parts, Recorder};
use crate::store::journal::Retention;
use crate::store::{Committer, Store};
use crate::tokens::Tokens;
use crate::webhooks::{Courier, Webhook};
use crate::{api, files, listener, sends};

/// A gateway that has read its files and locked its state directory, but does not run yet.
pub struct Gateway {
    store: Store,
    committer: Committer,
    files_folder: PathBuf,
    tokens: Tokens,
    tls: Option<TlsAcceptor>,
    webhooks: Vec<Webhook>,
    accept_from: Vec<String>,
}

impl Gateway {
    /// Checks the configuration, and opens the state directory, which is created if it is missing. Blocks.
    ///
    /// # Errors
    /// A setting or one of its files is wrong, or another gateway uses the directory.
    pub fn open(config: &Config, state: &Path) -> Result<Self> {
        listener::check_address(config.listen, config.has_tls())?;
        let tls = config.tls.as_ref().map(listener::acceptor).transpose()?;
        let webhooks = Webhook::read_all(config)?;
        let retention = Retention {
            bytes_max: u64::from(config.journal_mib) << 20,
            webhooks: webhooks.iter().map(|webhook| webhook.name.clone()).collect(),
        };
        let (store, committer) = Store::open(state, retention, wall())?;
        let files_folder = files::prepare_folder(state)?;
        let accept_from = config.accept_from.clone();
        Ok(Self { store, committer, files_folder, tokens: Tokens::of(state), tls, webhooks, accept_from })
    }

    /// Starts the bot's device with `options`, and serves callers at `socket` until `stop` completes. Calls `on_start` before
    /// the first request. Needs a tokio runtime with time and IO.
    ///
    /// # Errors
    /// A database has failed, or the server refuses the device for good.
    pub async fn run(
        self,
        options: Options,
        socket: TcpListener,
        on_start: impl FnOnce(),
        stop: impl Future<Output = ()>,
    ) -> Result<()> {
        let Self { store, mut committer, files_folder, tokens, tls, webhooks, accept_from } = self;
        listener::check_address(socket.local_addr()?, tls.is_some())?;
        socket.set_nonblocking(true)?;
        let socket = tokio::net::TcpListener::from_std(socket)?;
        let user = options.user.clone();
        let codec = EventCodec::new(user.clone(), options.device.clone());
        let (client, events, pending) = client_builder(options).resume().await?;
        let (inputs, queue) = mpsc::channel(QUERIES_MAX);
        let device = Arc::new(Device::new(inputs));
        // The client reports a loss once, and the last start may have ended before it was in the journal.
        device.tell(Command::Losses).await;
        let parts = Parts::new(&client, &device, &store, user.clone(), files_folder);
        let rule = InvitationRule { bot: user.clone(), accept_from };
        let (recorder, mut intake) =
            Recorder::new(client.clone(), parts.clone(), codec.clone(), store.clone(), rule);
        sends::lost_uploads(&store, &pending)?.into_iter().try_for_each(|error| intake.write(error))?;

        let mut tasks = JoinSet::new();
        tasks.spawn(recorder.run());
        let clock = ServerClock::default();
        let reader = Reader::new(&store, &clock, parts.checker.ended.subscribe());
        tasks.spawn(keep_journal_current(client.clone(), parts.clone(), store.clone(), clock));
        let mut handles = Vec::new();
        for webhook in webhooks {
            let (courier, handle) = Courier::new(webhook, store.clone(), reader.clone())?;
            tasks.spawn(courier.run());
            handles.push(handle);
        }
        let service = Service {
            user,
            client: client.clone(),
            device: Arc::clone(&device),
            sends: parts.sends,
            files: parts.files,
            reader,
            store: store.clone(),
            tokens,
            webhooks: handles,
            slack_posts: Arc::new(Semaphore::new(GATEWAY_SLACK_POSTS_MAX)),
            has_tls: tls.is_some(),
        };
        tasks.spawn(listener::serve(socket, tls, api::router(service)));
        on_start();

        let commands =
            iris_client_commands::run(client, events, codec, queue, intake, Confirmation::ByOutput);
        let quit = async {
            stop.await;
            device.tell(Command::Quit).await;
            std::future::pending().await
        };
        let result = tokio::select! {
            // A failure of the database comes first, because it also ends the other tasks.
            biased;
            result = committer.run() => result,
            ended = Box::pin(commands) => ended.map_err(Into::into).and_then(|ended| conclude(&ended)),
            Some(task) = tasks.join_next() => task.context("a task of the gateway has a defect").flatten(),
            result = invitations::accept_all(&device, &store) => result,
            result = device.reread_losses() => result,
            result = quit => result,
        };
        tasks.shutdown().await;
        result
    }
}

fn client_builder(options: Options) -> ClientBuilder {
    Client::builder(options)
        .start_encrypting(true)
        .read_attempts(GATEWAY_READ_ATTEMPTS_MAX)
        .renew_ids(true)
        .keep_alarms(true)
        .deliver_relations()
}

/// Applies the edits, deletions and ends of messages that need the client's timeline or clock. Its first step lets the readers of
/// the journal begin: once the device has caught up, or after a time limit.
async fn keep_journal_current(client: Client, parts: Parts, store: Store, clock: ServerClock) -> Result<()> {
    let deadline = Instant::now() + Duration::from_millis(GATEWAY_ANSWER_MS_MAX);
    let mut status = parts.device.status.subscribe();
    let mut extent = store.extent();
    tokio::select! {
        _ = status.wait_for(|status| status.has_caught_up) => {}
        // A full journal takes nothing from the server until a webhook has delivered.
        _ = extent.wait_for(|extent| extent.is_full) => {}
        () = sleep_until(deadline) => {}
    }
    let (finished, is_finished) = oneshot::channel();
    let check = async {
        parts.checker.finish().await?;
        // The time limit may have passed.
        let _ = finished.send(());
        parts.checker.run().await
    };
    let expire = async {
        // The readers begin with or without the time limit. They stop before a message whose check is unfinished.
        let _ = timeout_at(deadline, is_finished).await;
        expiry::run(&clock, &client, &parts.device, &store).await
    };
    tokio::try_join!(check, expire).map(drop)
}

fn conclude(ended: &Ended) -> Result<()> {
    if let Some(refusal) = ended.tally.refusal {
        let reason = refusal
            .reason()
            .unwrap_or("check the bot's key or token, and that no other program is its device");
        bail!("the server refuses the gateway with {refusal}: {reason}");
    }
    if ended.closed.unsettled > 0 {
        tracing::info!("{} messages wait for the next start of the gateway", ended.closed.unsettled);
    }
    Ok(())
}
