//! The network between the regions of `iris dev`: TCP proxies that delay bytes, and hold them while a link is cut.

use std::net::SocketAddr;
use std::time::Duration;

use iris_server_limits::{LINK_READ_BYTES, LINK_WINDOW_BYTES};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

/// Number of reads that may be under way in one direction of a connection. The links themselves limit their bytes.
const READS_MAX: usize = LINK_WINDOW_BYTES / 1_024; // layout

/// State of the link between two regions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Condition {
    /// Delay in each direction.
    pub(super) delay: Duration,
    /// `true` if nothing gets through. Nobody is told, as when a cable is cut.
    pub(super) is_cut: bool,
}

/// Passes the connections of `listener` on to `target` for ever.
pub(super) async fn proxy(listener: TcpListener, target: SocketAddr, condition: watch::Receiver<Condition>) {
    let mut connections = JoinSet::new();
    while let Ok((near, _)) = listener.accept().await {
        while connections.try_join_next().is_some() {}
        // If the region is down, the connection is closed.
        if let Ok(far) = TcpStream::connect(target).await
            && near.set_nodelay(true).and(far.set_nodelay(true)).is_ok()
        {
            let ((near_in, near_out), (far_in, far_out)) = (near.into_split(), far.into_split());
            let (there, back) =
                (pipe(near_in, far_out, condition.clone()), pipe(far_in, near_out, condition.clone()));
            connections.spawn(async move {
                tokio::select! { () = there => {}, () = back => {} }
            });
        }
    }
}

/// Copies bytes in one direction until an end closes. If that happens during a cut, the bytes under way are lost.
async fn pipe(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, condition: watch::Receiver<Condition>) {
    let (under_way, mut due) = mpsc::channel::<(Instant, Vec<u8>)>(READS_MAX);
    let mut changes = condition.clone();
    let read = async {
        let mut buffer = vec![0; LINK_READ_BYTES];
        while let Ok(length @ 1..) = from.read(&mut buffer).await {
            #[allow(clippy::disallowed_methods, reason = "this stands for a real network")]
            let at = Instant::now() + condition.borrow().delay;
            if under_way.send((at, buffer[..length].to_vec())).await.is_err() {
                return;
            }
        }
    };
    let write = async {
        while let Some((at, bytes)) = due.recv().await {
            sleep_until(at).await;
            let is_open = changes.wait_for(|condition| !condition.is_cut).await.is_ok();
            if !is_open || to.write_all(&bytes).await.is_err() {
                return;
            }
        }
    };
    tokio::select! { () = read => {}, () = write => {} }
}
