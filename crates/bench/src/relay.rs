//! The relay: the least that a server has to do for the same clients. It is the floor with which Iris is compared.
//!
//! It has the edge's TLS settings, and makes the same reads and writes for a direct message: the acknowledgement, the
//! delivery, the recipient's Acknowledge, and the receipt. But it keeps nothing, checks nothing, and has one thread.

mod router;

use std::io::ErrorKind;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::os::fd::OwnedFd;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, TryRecvError, sync_channel};

use anyhow::{Context, Result, anyhow};
use iris_edge::{TlsConfig, TokenSecret};
use iris_server_files::{DevFiles, Ready, read_pem, read_token_secret};
use rustix::event::epoll::{self, CreateFlags, Event, EventData, EventFlags};
use rustix::io::Errno;
use rustix::time::{ClockId, Timespec, clock_gettime};

use self::router::Router;
use crate::generator::Access;
use crate::options::Load;
use crate::target::{self, Target};
use crate::transport::{Peer, READ_BYTES, Transport};
use crate::workload::ProcessorTime;
use crate::{clock, process};

const EVENTS_PER_TURN: usize = 1_024;
/// Maximum number of connections that wait to be accepted.
const BACKLOG: i32 = 4_096;
/// Longest wait of the relay for its sockets, and so for a question of the benchmark: 10 ms.
const WAIT: Timespec = Timespec { tv_sec: 0, tv_nsec: 10_000_000 };
/// Number under which the listener is registered with epoll. Connections have their indices.
const LISTENER: u64 = u64::MAX;

/// Certificate and token secret of a relay. They are those of a development server.
pub(crate) struct RelaySettings {
    ready: Ready,
    tls: Arc<rustls::ServerConfig>,
}

/// A running relay.
pub(crate) struct Relay {
    /// The development server's files, with the relay's address.
    ready: Ready,
    /// Asks for the processor time. The relay ends when this is dropped.
    questions: SyncSender<SyncSender<u64>>,
}

impl RelaySettings {
    pub(crate) fn like(target: &Target) -> Result<Self> {
        let files = DevFiles::new(target.directory()?)?;
        let certificate = read_pem(&files.certificate())?;
        let key = read_pem(&files.key())?;
        let tls = TlsConfig::from_pem(certificate.as_bytes(), key.as_bytes())?.current();
        Ok(Self { ready: target.ready.clone(), tls })
    }

    /// Runs a new relay on a thread of this process for as long as `work` takes.
    pub(crate) fn run<T>(&self, work: impl FnOnce(&Relay) -> Result<T>) -> Result<T> {
        let router = Router::new(read_token_secret(&self.ready.secret_file, TokenSecret::new)?);
        let event_loop = EventLoop::new(Arc::clone(&self.tls), router)?;
        let ready = Ready { address: event_loop.listener.local_addr()?, ..self.ready.clone() };
        let (questions, asked) = sync_channel(1);
        std::thread::scope(|scope| {
            let thread = scope.spawn(move || event_loop.run(&asked));
            let relay = Relay { ready, questions };
            let result = work(&relay);
            drop(relay);
            thread.join().map_err(|_| anyhow!("the relay has panicked"))?.context("the relay has failed")?;
            result
        })
    }
}

impl Relay {
    pub(crate) fn access(&self, load: &Load, window: usize) -> Result<Access> {
        target::access(&self.ready, load.protocol, window)
    }

    /// Returns the time of the relay's thread, and that of the rest of this process.
    pub(crate) fn processor_time(&self) -> Result<ProcessorTime> {
        let (answer, answered) = sync_channel(1);
        self.questions.send(answer).context("the relay has ended")?;
        let server_us = answered.recv().context("the relay has ended")?;
        let generator_us = process::cpu_us(std::process::id())?.saturating_sub(server_us);
        Ok(ProcessorTime { server_us, generator_us, ..ProcessorTime::default() })
    }
}

struct EventLoop {
    tls: Arc<rustls::ServerConfig>,
    listener: TcpListener,
    epoll: OwnedFd,
    /// All connections that there have been, by their indices in the router.
    transports: Vec<Option<Transport>>,
    router: Router,
    buffer: Vec<u8>,
    plain: Vec<u8>,
}

impl EventLoop {
    fn new(tls: Arc<rustls::ServerConfig>, router: Router) -> Result<Self> {
        let listener = TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, 0)))?;
        rustix::net::listen(&listener, BACKLOG)?;
        listener.set_nonblocking(true)?;
        let epoll = epoll::create(CreateFlags::CLOEXEC)?;
        epoll::add(&epoll, &listener, EventData::new_u64(LISTENER), EventFlags::IN)?;
        let buffer = vec![0; READ_BYTES];
        Ok(Self { tls, listener, epoll, transports: Vec::new(), router, buffer, plain: Vec::new() })
    }

    fn run(mut self, questions: &Receiver<SyncSender<u64>>) -> Result<()> {
        let mut events: Vec<Event> = Vec::with_capacity(EVENTS_PER_TURN);
        loop {
            match questions.try_recv() {
                Ok(answer) => answer.send(thread_cpu_us()?)?,
                Err(TryRecvError::Empty) => {}
                Err(TryRecvError::Disconnected) => return Ok(()),
            }
            events.clear();
            match epoll::wait(&self.epoll, rustix::buffer::spare_capacity(&mut events), Some(&WAIT)) {
                Ok(_) | Err(Errno::INTR) => {}
                Err(error) => return Err(error).context("epoll failed"),
            }
            for event in &events {
                match event.data.u64() {
                    LISTENER => self.accept()?,
                    index => self.serve(usize::try_from(index)?, event.flags)?,
                }
            }
            self.write_output();
        }
    }

    fn accept(&mut self) -> Result<()> {
        loop {
            let socket = match self.listener.accept() {
                Ok((socket, _)) => socket,
                Err(error) if error.kind() == ErrorKind::WouldBlock => return Ok(()),
                Err(error) => {
                    return Err(error).context("cannot accept a connection (descriptors? `ulimit -n`)");
                }
            };
            let transport = Transport::accept(socket, Arc::clone(&self.tls))?;
            let index = self.router.add_connection();
            // Triggered by edges, so that the wait for room in a socket needs no further system calls.
            let flags = EventFlags::IN | EventFlags::OUT | EventFlags::RDHUP | EventFlags::ET;
            epoll::add(&self.epoll, transport.descriptor(), EventData::new_u64(index as u64), flags)?;
            self.transports.push(Some(transport));
        }
    }

    fn serve(&mut self, index: usize, flags: EventFlags) -> Result<()> {
        let Some(transport) = &mut self.transports[index] else { return Ok(()) }; // A write has failed.
        self.plain.clear();
        let mut peer = Ok(Peer::Open);
        if flags.intersects(EventFlags::IN | EventFlags::ERR) {
            peer = transport.read(&mut self.buffer, &mut self.plain);
        }
        let is_open = matches!(peer, Ok(Peer::Open)) && !flags.contains(EventFlags::RDHUP);
        if !is_open || transport.flush().is_err() {
            self.transports[index] = None;
        }
        self.router.received(index, &self.plain, clock::wall())
    }

    /// Writes the frames of a turn, with one write for each connection.
    fn write_output(&mut self) {
        self.router.take_output(|index, bytes| {
            let place = &mut self.transports[index];
            place.take_if(|transport| transport.write(bytes).is_err());
        });
    }
}

fn thread_cpu_us() -> Result<u64> {
    let time = clock_gettime(ClockId::ThreadCPUTime);
    Ok(u64::try_from(time.tv_sec * 1_000_000 + time.tv_nsec / 1_000)?)
}
