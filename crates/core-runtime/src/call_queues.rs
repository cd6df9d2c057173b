//! Threads that carry out the calls of the workers to the storage engine.
//!
//! Each worker's log has its own thread, because every commit waits for an append. All workers share the other threads.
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

/// Number of reader threads per processor, in each of two pools: one reads rows for decisions, the other reads pages.
/// There is more than one per processor, because they mostly wait for the disk.
const READERS_PER_PROCESSOR: usize = 2; // layout
/// Smallest number of threads in each of the two pools of readers (for decisions and for pages), however few processors
/// there are.
const READERS_MIN: usize = 4; // layout
/// Number of threads that write the runs of flushes, and that change registers.
const WRITERS: usize = 2; // layout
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
    logs: Vec<Arc<JobQueue>>,
    reads: Arc<JobQueue>,
    pages: Arc<JobQueue>,
    writes: Arc<JobQueue>,
    heartbeats: Arc<JobQueue>,
    copies: Arc<JobQueue>,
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
            logs: (0..workers).map(|_| Arc::default()).collect(),
            reads: Arc::default(),
            pages: Arc::default(),
            writes: Arc::default(),
            heartbeats: Arc::default(),
            copies: Arc::default(),
            background: Arc::default(),
            overdue_merges: Arc::default(),
        }
    }

    pub(crate) fn submit(&self, job: Job) {
        let queue = match job.call.queue() {
            CallQueue::Log => self.logs.get(usize::from(job.worker.0)).unwrap_or(&self.writes),
            CallQueue::Read if job.call.reads_for_pages() => &self.pages,
            CallQueue::Read => &self.reads,
            CallQueue::Write => &self.writes,
            CallQueue::Heartbeat => &self.heartbeats,
            CallQueue::Copies => &self.copies,
            CallQueue::Background => &self.background,
            CallQueue::OverdueMerges => &self.overdue_merges,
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
        self.logs.iter().chain([
            &self.reads,
            &self.pages,
            &self.writes,
            &self.heartbeats,
            &self.copies,
            &self.background,
            &self.overdue_merges,
        ])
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
    for (worker, log) in queues.logs.iter().enumerate() {
        start(format!("log-{worker}"), log, 0)?;
    }
    let processors = std::thread::available_parallelism().map_or(1, usize::from);
    for number in 0..READERS_MIN.max(processors * READERS_PER_PROCESSOR) {
        start(format!("read-{number}"), &queues.reads, 0)?;
        start(format!("page-{number}"), &queues.pages, 0)?;
    }
    for number in 0..WRITERS {
        start(format!("write-{number}"), &queues.writes, 0)?;
    }
    start("heartbeat".to_owned(), &queues.heartbeats, 0)?;
    start("copies".to_owned(), &queues.copies, 0)?;
    start("background".to_owned(), &queues.background, BACKGROUND_NICENESS)?;
    // A thread of its own, because not every process may lower the niceness of a thread again.
    start("overdue-merges".to_owned(), &queues.overdue_merges, 0)?;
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
