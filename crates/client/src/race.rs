//! Opens a connection to a server that has several addresses, some of which may not work (RFC 8305).

use std::future::{Future, poll_fn};
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::Poll;
use std::time::Duration;

use iris_types::limits::{CONNECT_ATTEMPT_DELAY_MS, SECURE_ATTEMPT_DELAY_MS};

/// Flag that a connection attempt sets once its TCP connection is established. `race` then waits longer for the TLS
/// handshake before it tries the next address.
#[derive(Clone, Debug, Default)]
pub(crate) struct Progress(Arc<AtomicBool>);

impl Progress {
    pub(crate) fn answered(&self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// Calls `open` for each address in turn, starting the next attempt when one fails or is slow. Slow attempts keep
/// running. Returns the first connection that succeeds, the last error if all fail, or `None` if `addresses` is empty.
/// `S` identifies the server of an address, and is passed to `open`.
pub(crate) async fn race<S, T, E, F: Future<Output = Result<T, E>>>(
    addresses: Vec<(SocketAddr, S)>,
    open: impl Fn(SocketAddr, S, Progress) -> F,
) -> Option<Result<T, E>> {
    let mut waiting = interleaved(addresses).into_iter();
    let mut running: Vec<Pin<Box<F>>> = Vec::new();
    let mut failure = None;
    let mut progress = Progress::default();
    loop {
        if let Some((address, server)) = waiting.next() {
            progress = Progress::default();
            running.push(Box::pin(open(address, server, progress.clone())));
        }
        if running.is_empty() {
            return failure.map(Err);
        }
        tokio::select! {
            opened = next_ended(&mut running) => match opened {
                Ok(connection) => return Some(Ok(connection)),
                Err(error) => failure = Some(error),
            },
            () = attempt_delay(&progress), if waiting.len() > 0 => {}
        }
    }
}

/// Waits until the next connection attempt may start. Waits longer if the previous attempt has established its TCP
/// connection and is in the TLS handshake.
async fn attempt_delay(progress: &Progress) {
    tokio::time::sleep(Duration::from_millis(CONNECT_ATTEMPT_DELAY_MS)).await;
    if progress.0.load(Ordering::Relaxed) {
        let rest = SECURE_ATTEMPT_DELAY_MS.saturating_sub(CONNECT_ATTEMPT_DELAY_MS);
        tokio::time::sleep(Duration::from_millis(rest)).await;
    }
}

async fn next_ended<F: Future>(running: &mut Vec<Pin<Box<F>>>) -> F::Output {
    poll_fn(|context| {
        for at in 0..running.len() {
            if let Some(Poll::Ready(output)) =
                running.get_mut(at).map(|attempt| attempt.as_mut().poll(context))
            {
                drop(running.swap_remove(at));
                return Poll::Ready(output);
            }
        }
        Poll::Pending
    })
    .await
}

/// Sorts the addresses so that IPv6 and IPv4 alternate, because one of the two may not work at all. The first address
/// stays the first.
fn interleaved<S>(addresses: Vec<(SocketAddr, S)>) -> Vec<(SocketAddr, S)> {
    let starts_with = addresses.first().is_some_and(|(address, _)| address.is_ipv6());
    let (first, second): (Vec<_>, Vec<_>) =
        addresses.into_iter().partition(|(address, _)| address.is_ipv6() == starts_with);
    let (mut first, mut second) = (first.into_iter(), second.into_iter());
    let mut order = Vec::with_capacity(first.len() + second.len());
    while first.len() + second.len() > 0 {
        order.extend(first.next());
        order.extend(second.next());
    }
    order
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::cell::RefCell;

    use tokio::time::{Instant, sleep};

    use super::*;

    fn addresses(hosts: &[&str]) -> Vec<(SocketAddr, ())> {
        hosts.iter().map(|host| (SocketAddr::new(host.parse().unwrap(), 1), ())).collect()
    }

    #[test]
    fn address_families_alternate() {
        let order = interleaved(addresses(&["::1", "::2", "::3", "1.1.1.1", "2.2.2.2"]));
        assert_eq!(order, addresses(&["::1", "1.1.1.1", "::2", "2.2.2.2", "::3"]));
    }

    #[tokio::test(start_paused = true)]
    async fn silent_address_does_not_delay_the_others() {
        let start = Instant::now();
        for (silence_in_handshake, at_most_ms) in
            [(false, CONNECT_ATTEMPT_DELAY_MS), (true, SECURE_ATTEMPT_DELAY_MS)]
        {
            let begun = start.elapsed();
            let opened = race(addresses(&["::1", "127.0.0.1"]), async |address, (), progress| {
                if address.is_ipv6() {
                    if silence_in_handshake {
                        progress.answered();
                    }
                    sleep(Duration::from_secs(3_600)).await;
                }
                Ok::<_, ()>(address)
            });
            assert_eq!(opened.await, Some(Ok(addresses(&["127.0.0.1"])[0].0)));
            assert_eq!((start.elapsed() - begun).as_millis(), u128::from(at_most_ms));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn failed_attempt_starts_the_next_one_at_once() {
        let start = Instant::now();
        let tried = RefCell::new(Vec::new());
        let opened = race(addresses(&["::1", "::2"]), async |address, (), _| {
            tried.borrow_mut().push((address, ()));
            Err::<(), _>(address)
        });
        assert_eq!(opened.await, Some(Err(addresses(&["::2"])[0].0)));
        assert_eq!(tried.into_inner(), addresses(&["::1", "::2"]));
        assert!(start.elapsed().is_zero());
        assert_eq!(race(Vec::new(), async |_, (), _| Ok::<(), ()>(())).await, None);
    }
}
