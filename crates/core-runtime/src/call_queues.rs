//! Threads that carry out the calls of the workers to the storage engine.
//!
//! Each worker has threads of its own for its log, because every commit waits for an append, and for its merges, which grow with
//! its work. All workers share the other threads.
//! Reads and writes have different threads, so that no read waits for a long write. Pages have threads of their own, so
//! that they do not wait behind the reads of many messages. Merges run at a lower priority, because nobody waits for them,
//! unless they have fallen behind.

use std::collections::VecDeque;
use std::sync::{Arc, Condvar, Mutex};
use std::thread::JoinHandle;

use iris_store::Engine;
use iris_worker::{Call, CallId, CallQueue, WorkerIndex, execute};
use rustix::process::nice;

use crate::event::Event;
use crate::{CoreState, EventHandler, lock, spawn};

/// Additional niceness of the thread that merges runs. It gets about a third of the processor time of another thread.
const BACKGROUND_NICENESS: i32 = 5; // layout

/// A call to the storage engine, and the worker that gets its result.
pub(crate) struct Job {
    pub(crate) worker: WorkerIndex,
    pub(crate) id: CallId,
    pub(crate) call: Call,
}

/// Queues of the calls that wait for a thread, one queue for each pool of threads. They need no limit of their own,
/// because each worker limits its unfinished calls.
pub(crate) struct CallQueues {
    of_workers: Vec<WorkerQueues>,
    reads: Arc<JobQueue>,
    pages: Arc<JobQueue>,
    writes: Arc<JobQueue>,
    heartbeats: Arc<JobQueue>,
    copies: Arc<JobQueue>,
}

/// The queues of one worker, each for one thread.
#[derive(Default)]
struct WorkerQueues {
    log: Arc<JobQueue>,
    background: Arc<JobQueue>,
    overdue_merges: Arc<JobQueue>,
}

/// Queue of calls for one or more threads.
#[derive(Default)]
struct JobQueue {
    jobs: Mutex<Jobs>,
    arrived: Condvar,
}

#[derive(Default)]
struct Jobs {
    waiting: VecDeque<Job>,
    closed: bool,
}

impl CallQueues {
    pub(crate) fn new(workers: u16) -> Self {
        Self {
            of_workers: (0..workers).map(|_| WorkerQueues::default()).collect(),
            reads: Arc::default(),
            pages: Arc::default(),
            writes: Arc::default(),
            heartbeats: Arc::default(),
            copies: Arc::default(),
        }
    }

    pub(crate) fn submit(&self, job: Job) {
        let own = self.of_workers.get(usize::from(job.worker.0));
        let queue = match job.call.queue() {
            CallQueue::Log => own.map_or(&self.writes, |own| &own.log),
            CallQueue::Read if job.call.reads_for_pages() => &self.pages,
            CallQueue::Read => &self.reads,
            CallQueue::Write => &self.writes,
            CallQueue::Heartbeat => &self.heartbeats,
            CallQueue::Copies => &self.copies,
            CallQueue::Background => own.map_or(&self.writes, |own| &own.background),
            CallQueue::OverdueMerges => own.map_or(&self.writes, |own| &own.overdue_merges),
        };
        queue.put(job);
    }

    /// Removes the queued calls of a worker that has stopped. Returns how many of them were of a kind that must finish
    /// before the worker can restart ([`CallQueue::hinders_restart`]), so that the driver no longer waits for them.
    pub(crate) fn withdraw(&self, worker: WorkerIndex) -> usize {
        let withdrawn = self.all().flat_map(|queue| queue.withdraw(worker));
        withdrawn.filter(|job| job.call.queue().hinders_restart()).count()
    }

    pub(crate) fn close(&self) {
        self.all().for_each(|queue| queue.close());
    }

    fn all(&self) -> impl Iterator<Item = &Arc<JobQueue>> {
        let own = self.of_workers.iter().flat_map(|own| [&own.log, &own.background, &own.overdue_merges]);
        own.chain([&self.reads, &self.pages, &self.writes, &self.heartbeats, &self.copies])
    }
}

impl JobQueue {
    fn put(&self, job: Job) {
        let mut jobs = lock(&self.jobs);
        if !jobs.closed {
            jobs.waiting.push_back(job);
            drop(jobs);
            self.arrived.notify_one();
        }
    }

    fn withdraw(&self, worker: WorkerIndex) -> VecDeque<Job> {
        let mut jobs = lock(&self.jobs);
        let (withdrawn, others): (VecDeque<Job>, _) =
            std::mem::take(&mut jobs.waiting).into_iter().partition(|job| job.worker == worker);
        jobs.waiting = others;
        withdrawn
    }

    /// Waits for the next call. Returns `None` once the queue is closed.
    fn take(&self) -> Option<Job> {
        let mut jobs = lock(&self.jobs);
        loop {
            if jobs.closed {
                return None;
            }
            if let Some(job) = jobs.waiting.pop_front() {
                return Some(job);
            }
            jobs = self.arrived.wait(jobs).unwrap_or_else(std::sync::PoisonError::into_inner);
        }
    }

    fn close(&self) {
        let mut jobs = lock(&self.jobs);
        jobs.closed = true;
        jobs.waiting.clear();
        drop(jobs);
        self.arrived.notify_all();
    }
}

/// Starts the threads for all queues.
pub(crate) fn start(
    shared: &Arc<CoreState>,
    readers: usize,
    engine: &Engine,
    report: &EventHandler,
) -> std::io::Result<Vec<JoinHandle<()>>> {
    let mut threads = Vec::new();
    let mut start = |name: String, queue: &Arc<JobQueue>, niceness: i32| {
        let (queue, shared) = (Arc::clone(queue), Arc::clone(shared));
        let engine = engine.clone();
        threads.push(spawn(name, report, move || {
            // On Linux, this changes only the calling thread (setpriority(2), "C library/kernel differences"). If it
            // fails, the thread keeps its normal priority.
            let _ = nice(niceness);
            while let Some(job) = queue.take() {
                carry_out(job, &shared, &engine);
            }
        })?);
        Ok::<_, std::io::Error>(())
    };
    let queues = &shared.call_queues;
    for (worker, own) in queues.of_workers.iter().enumerate() {
        start(format!("log-{worker}"), &own.log, 0)?;
        start(format!("background-{worker}"), &own.background, BACKGROUND_NICENESS)?;
        // A thread of its own, because not every process may lower the niceness of a thread again.
        start(format!("overdue-{worker}"), &own.overdue_merges, 0)?;
    }
    for number in 0..readers {
        start(format!("read-{number}"), &queues.reads, 0)?;
        start(format!("page-{number}"), &queues.pages, 0)?;
    }
    // Each worker can have a flush under way, and one more thread changes registers meanwhile.
    for number in 0..=queues.of_workers.len() {
        start(format!("write-{number}"), &queues.writes, 0)?;
    }
    start("heartbeat".to_owned(), &queues.heartbeats, 0)?;
    start("copies".to_owned(), &queues.copies, 0)?;
    Ok(threads)
}

fn carry_out(job: Job, shared: &CoreState, engine: &Engine) {
    let queue = job.call.queue();
    let result = execute(job.call, engine, &shared.block_cache);
    if let Some(mailbox) = shared.mailbox(job.worker) {
        // The mailbox is closed once the core has stopped. Then nobody needs the result.
        let _ = mailbox.push_internal(Event::Done { call: job.id, queue, result });
    }
}
