//! The driver's queue of uploads and downloads.
//!
//! One file is encrypted, one uploaded, one downloaded and one opened for an export at a time, each by a task of its own. So memory is bounded, files
//! arrive in their order, and no message waits for a file.

use std::collections::BTreeMap;
use std::mem::discriminant;
use std::path::PathBuf;
use std::sync::Arc;

use iris_client_core::{
    ClientCore, ClientEvent, FileInfo, NewMessage, Now, Outcome, QueryError, QueryNumber, Reference,
    SendError, SettledMessage, clean_file_name,
};
use iris_types::limits::{FILE_PART_BYTES, REFERENCE_BYTES_MAX, TRANSFERS_MAX};
use iris_types::{FileId, Target, UserId};
use tokio::sync::{Notify, mpsc, oneshot};
use tokio::task::{AbortHandle, Id, JoinSet};

use super::download::{download, open};
use super::error::TransferError;
use super::folder::{self, Folder, Scratch, blocking};
use super::http::{FileServer, Report, TicketReply};
use super::seal::{Sealed, seal};
use super::transfer::{MetadataFallback, NewFile, Transfer, TransferNumber, TransferState, Upload};
use super::upload::upload;
use crate::connect::Connector;
use crate::{ContentError, Draft};

/// The transfers that have not ended. There are at most [`TRANSFERS_MAX`].
pub(crate) struct Transfers {
    user: UserId,
    folder: Folder,
    connector: Connector,
    jobs: BTreeMap<TransferNumber, Job>,
    last_number: u64,
    tasks: JoinSet<Result<Finished, TransferError>>,
    report_sender: mpsc::Sender<(TransferNumber, Report)>,
    reports: mpsc::Receiver<(TransferNumber, Report)>,
    disconnected: Arc<Notify>,
    /// Tasks that wait for a ticket, by the number of its query.
    tickets: BTreeMap<QueryNumber, TicketReply>,
    /// Changes for the next transaction.
    pub(crate) unstored: Vec<UploadChange>,
    /// News for the application.
    pub(crate) news: Vec<Transfer>,
}

/// A change of the table `uploads`. Its [`Transfer`] is announced once the change is durable.
#[derive(Debug)]
pub(crate) enum UploadChange {
    Put(Box<Upload>),
    Remove(FileId, Transfer),
}

/// An event that wakes the driver.
pub(crate) enum TransferEvent {
    Report(TransferNumber, Report),
    Ended(Id, Result<Finished, TransferError>),
}

/// Channel for the checked bytes of a file that an export has opened.
pub(crate) type Opened = oneshot::Receiver<Result<Scratch, TransferError>>;

/// Result of a task.
pub(crate) enum Finished {
    Sealed(Box<Sealed>),
    Uploaded,
    Saved(Scratch),
}

struct Job {
    transfer: Transfer,
    stage: Stage,
    task: Option<AbortHandle>,
}

enum Stage {
    Seal(NewFile, MetadataFallback),
    /// The upload waits until its row is durable.
    Store(Upload),
    Upload(Upload),
    /// The message waits for room in the outbox.
    Send(Upload),
    Download(FileInfo, PathBuf),
    /// A download for an export. The application gets no news of it.
    Open(FileInfo, oneshot::Sender<Result<Scratch, TransferError>>),
}

impl Transfers {
    /// Resumes the uploads that the database has.
    pub(crate) fn new(user: UserId, folder: Folder, connector: Connector, stored: Vec<Upload>) -> Self {
        let (report_sender, reports) = mpsc::channel(TRANSFERS_MAX);
        let mut transfers = Self {
            user,
            folder,
            connector,
            jobs: BTreeMap::new(),
            last_number: 0,
            tasks: JoinSet::new(),
            report_sender,
            reports,
            disconnected: Arc::default(),
            tickets: BTreeMap::new(),
            unstored: Vec::new(),
            news: Vec::new(),
        };
        for upload in stored {
            let transfer = Transfer {
                reference: upload.reference.clone(),
                is_upload: true,
                ..running(upload.number, upload.to.clone(), &upload.file)
            };
            transfers.add(transfer, Stage::Upload(upload));
        }
        transfers
    }

    pub(crate) fn send_file(
        &mut self,
        file: NewFile,
        fallback: MetadataFallback,
    ) -> Result<TransferNumber, SendError> {
        if file.reference.as_ref().is_some_and(|reference| reference.len() > REFERENCE_BYTES_MAX) {
            return Err(SendError::ReferenceTooLong(REFERENCE_BYTES_MAX));
        }
        let transfer = Transfer {
            number: self.next_number().ok_or(SendError::OutboxFull)?,
            with: file.to.clone(),
            name: file.clean_name(),
            is_upload: true,
            reference: file.reference.clone(),
            done: 0,
            size: 0,
            state: TransferState::Preparing,
            keeps_metadata: false,
        };
        Ok(self.add(transfer, Stage::Seal(file, fallback)))
    }

    pub(crate) fn download(
        &mut self,
        with: Target,
        file: FileInfo,
        destination: PathBuf,
    ) -> Result<TransferNumber, QueryError> {
        let transfer = running(self.next_number().ok_or(QueryError::TooMany)?, with, &file);
        Ok(self.add(transfer, Stage::Download(file, destination)))
    }

    pub(crate) fn open(&mut self, with: Target, file: FileInfo) -> Result<Opened, QueryError> {
        let transfer = running(self.next_number().ok_or(QueryError::TooMany)?, with, &file);
        let (reply, opened) = oneshot::channel();
        self.add(transfer, Stage::Open(file, reply));
        Ok(opened)
    }

    /// Ends a transfer. Returns `false` if it has ended before.
    pub(crate) fn cancel(&mut self, number: TransferNumber) -> bool {
        let exists = self.jobs.contains_key(&number);
        self.fail(number, TransferError::Cancelled);
        exists
    }

    /// Cancels the downloads and pauses the uploads, because the client has closed. Returns the number of uploads.
    pub(crate) fn stop(&mut self) -> usize {
        for number in self.numbers(|stage| matches!(stage, Stage::Download(..))) {
            self.cancel(number);
        }
        self.tasks.abort_all();
        std::mem::take(&mut self.jobs).len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.jobs.is_empty()
    }

    /// Returns `true` if a file would be lost by closing now, because it has no durable row yet.
    pub(crate) fn is_preparing(&self) -> bool {
        self.jobs.values().any(|job| matches!(job.stage, Stage::Seal(..) | Stage::Store(_)))
    }

    /// Waits for the next event. The call can be cancelled without losing one.
    pub(crate) async fn next(&mut self) -> TransferEvent {
        tokio::select! {
            // The last reports of a task come before its end.
            biased;
            Some((number, report)) = self.reports.recv() => TransferEvent::Report(number, report),
            Some(ended) = self.tasks.join_next_with_id() => match ended {
                Ok((id, result)) => TransferEvent::Ended(id, result),
                Err(error) => TransferEvent::Ended(error.id(), Err(TransferError::Panicked)),
            },
        }
    }

    pub(crate) fn handle(&mut self, event: TransferEvent, core: &mut ClientCore) {
        match event {
            TransferEvent::Report(number, report) => self.report(number, report, core),
            TransferEvent::Ended(id, result) => {
                let has_task = |job: &&Job| job.task.as_ref().is_some_and(|task| task.id() == id);
                let Some(job) = self.jobs.values().find(has_task) else { return }; // It was cancelled.
                let number = job.transfer.number;
                match result {
                    Ok(finished) => self.advance(number, finished),
                    Err(error) => self.fail(number, error),
                }
            }
        }
    }

    /// Moves the messages of finished uploads into the outbox, and starts the next tasks. The next transaction has both the
    /// core's new rows and the removal of the uploads.
    pub(crate) fn turn(&mut self, core: &mut ClientCore, now: Now) {
        for number in self.numbers(|stage| matches!(stage, Stage::Open(_, reply) if reply.is_closed())) {
            self.cancel(number);
        }
        for number in self.numbers(|stage| matches!(stage, Stage::Send(_))) {
            if let Some(Stage::Send(upload)) = self.jobs.get(&number).map(|job| &job.stage) {
                match message_of(upload).map(|message| core.send(message, now)) {
                    Ok(Ok(message)) => self.end(number, TransferState::Sent(message)),
                    // The outbox is full. Each result that makes room is followed by a turn.
                    Ok(Err(_)) => break,
                    Err(error) => self.fail(number, error.into()),
                }
            }
        }
        let mut stages = Vec::new();
        let mut due = Vec::new();
        for (number, job) in &self.jobs {
            if !stages.contains(&discriminant(&job.stage)) {
                stages.push(discriminant(&job.stage));
                due.extend(job.task.is_none().then_some(*number));
            }
        }
        for number in due {
            self.start(number);
        }
    }

    /// Continues after a transaction has made these changes durable.
    pub(crate) fn stored(&mut self, changes: Vec<UploadChange>) {
        for change in changes {
            match change {
                UploadChange::Put(stored) => {
                    if let Some(job) = self.jobs.get_mut(&stored.number)
                        && let Stage::Store(upload) = &job.stage
                    {
                        job.transfer.name.clone_from(&upload.file.name);
                        job.transfer.size = upload.file.size;
                        job.transfer.state = TransferState::Running;
                        job.stage = Stage::Upload(upload.clone());
                        self.news.push(job.transfer.clone());
                    }
                }
                UploadChange::Remove(file, transfer) => {
                    folder::delete(&self.folder.copy_of(file));
                    self.news.push(transfer);
                }
            }
        }
    }

    /// Takes an event of the client core. Returns it, unless it ends a query for a ticket.
    pub(crate) fn intercept(&mut self, event: ClientEvent) -> Option<ClientEvent> {
        match &event {
            ClientEvent::FileTicket { query, result } => {
                if let Some(reply) = self.tickets.remove(query) {
                    drop(reply.send(result.clone().map_err(TransferError::Storage)));
                }
                return None;
            }
            ClientEvent::QueryFailed { query, refusal } => {
                if let Some(reply) = self.tickets.remove(query) {
                    drop(reply.send(Err(TransferError::of_refusal(*refusal))));
                    return None;
                }
            }
            ClientEvent::Disconnected => self.disconnected.notify_waiters(),
            ClientEvent::Settled(settled) => self.settle_replies(settled),
            _ => {}
        }
        Some(event)
    }

    /// Makes the uploads that reply to a message of the outbox refer to its result. The reply to a failed one loses its quote.
    fn settle_replies(&mut self, settled: &SettledMessage) {
        let id = settled.id.filter(|_| !matches!(settled.outcome, Outcome::Failed(_)));
        let unsent = Some(Reference::Unsent(settled.number));
        let sent = || id.map(|id| Reference::Sent { from: self.user.clone(), id });
        for job in self.jobs.values_mut() {
            match &mut job.stage {
                Stage::Seal(file, _) if file.reply_to == unsent => file.reply_to = sent(),
                Stage::Store(upload) | Stage::Upload(upload) | Stage::Send(upload)
                    if upload.reply_to == unsent =>
                {
                    upload.reply_to = sent();
                    self.unstored.push(UploadChange::Put(Box::new(upload.clone())));
                }
                _ => {}
            }
        }
    }

    fn next_number(&self) -> Option<TransferNumber> {
        (self.jobs.len() < TRANSFERS_MAX).then(|| (self.last_number + 1).into())
    }

    fn numbers(&self, is_wanted: impl Fn(&Stage) -> bool) -> Vec<TransferNumber> {
        self.jobs.iter().filter(|(_, job)| is_wanted(&job.stage)).map(|(number, _)| *number).collect()
    }

    fn add(&mut self, transfer: Transfer, stage: Stage) -> TransferNumber {
        let number = transfer.number;
        self.last_number = self.last_number.max(number.into());
        if !matches!(stage, Stage::Open(..)) {
            self.news.push(transfer.clone());
        }
        self.jobs.insert(number, Job { transfer, stage, task: None });
        number
    }

    /// Starts the task of a job's stage, if that stage has one.
    fn start(&mut self, number: TransferNumber) {
        let Some(job) = self.jobs.get_mut(&number) else { return }; // The caller has just found the job.
        let folder = self.folder.clone();
        let reports = self.report_sender.clone();
        let server = FileServer::new(number, self.connector.clone(), reports, Arc::clone(&self.disconnected));
        job.task = match &job.stage {
            Stage::Seal(file, fallback) => {
                let fallback = *fallback;
                let file = file.clone();
                let sealed =
                    move || seal(&file, fallback, &folder).map(|sealed| Finished::Sealed(Box::new(sealed)));
                Some(self.tasks.spawn(blocking(sealed)))
            }
            Stage::Upload(Upload { file, .. }) => {
                let uploaded = upload(server, file.clone(), folder.copy_of(file.id));
                Some(self.tasks.spawn(async { uploaded.await.map(|()| Finished::Uploaded) }))
            }
            Stage::Download(file, destination) => {
                let saved = download(server, file.clone(), destination.clone(), folder);
                Some(self.tasks.spawn(async { saved.await.map(Finished::Saved) }))
            }
            Stage::Open(file, _) => {
                let opened = open(server, file.clone(), folder);
                Some(self.tasks.spawn(async { opened.await.map(Finished::Saved) }))
            }
            Stage::Store(_) | Stage::Send(_) => None,
        };
    }

    fn report(&mut self, number: TransferNumber, report: Report, core: &mut ClientCore) {
        let Some(Job { transfer, stage, .. }) = self.jobs.get_mut(&number) else { return }; // It was cancelled.
        match report {
            Report::NeedsTicket(reply) => {
                let with = transfer.with.clone();
                let asked = match stage {
                    Stage::Upload(Upload { file, .. }) => core.create_file(with, file.id, file.sealed_size()),
                    Stage::Download(file, _) | Stage::Open(file, _) => core.open_file(with, file.id),
                    Stage::Seal(..) | Stage::Store(_) | Stage::Send(_) => return,
                };
                match asked {
                    Ok(query) => drop(self.tickets.insert(query, reply)),
                    // Without a reply the task asks again later.
                    Err(QueryError::TooMany) => {}
                    Err(_) => drop(reply.send(Err(ContentError::NotEncrypted.into()))),
                }
                return;
            }
            _ if matches!(stage, Stage::Open(..)) => return,
            Report::Progress(parts) => {
                transfer.done = transfer.size.min(u64::from(parts) * FILE_PART_BYTES as u64);
                transfer.state = TransferState::Running;
            }
            Report::Interrupted(reason) => transfer.state = TransferState::Interrupted(reason),
        }
        self.news.push(transfer.clone());
    }

    fn advance(&mut self, number: TransferNumber, finished: Finished) {
        let Some(job) = self.jobs.get_mut(&number) else { return }; // The caller has just found the job.
        job.task = None;
        match (finished, &job.stage) {
            (Finished::Sealed(sealed), Stage::Seal(new, _)) => {
                let Sealed { file, copy, keeps_metadata } = *sealed;
                job.transfer.keeps_metadata = keeps_metadata;
                let NewFile { to, text, reply_to, is_forwarded, reference, id, .. } = new.clone();
                let upload = Upload { number, to, text, reply_to, is_forwarded, reference, id, file };
                copy.keep();
                self.unstored.push(UploadChange::Put(Box::new(upload.clone())));
                job.stage = Stage::Store(upload);
            }
            (Finished::Uploaded, Stage::Upload(upload)) => job.stage = Stage::Send(upload.clone()),
            (Finished::Saved(checked), Stage::Open(..)) => self.end_opening(number, Ok(checked)),
            (Finished::Saved(saved), _) => self.end(number, TransferState::Saved(saved.keep())),
            _ => self.fail(number, TransferError::Panicked),
        }
    }

    fn fail(&mut self, number: TransferNumber, error: TransferError) {
        match self.jobs.get(&number).map(|job| &job.stage) {
            Some(Stage::Open(..)) => self.end_opening(number, Err(error)),
            _ => self.end(number, TransferState::Failed(Arc::new(error))),
        }
    }

    fn end_opening(&mut self, number: TransferNumber, result: Result<Scratch, TransferError>) {
        if let Some(Job { stage: Stage::Open(_, reply), task, .. }) = self.jobs.remove(&number) {
            if let Some(task) = task {
                task.abort();
            }
            // The export may have been cancelled, which deletes the file.
            drop(reply.send(result));
        }
    }

    fn end(&mut self, number: TransferNumber, state: TransferState) {
        let Some(Job { mut transfer, stage, task }) = self.jobs.remove(&number) else {
            return; // The application cancels a transfer that has ended.
        };
        if let Some(task) = task {
            task.abort();
        }
        if !matches!(state, TransferState::Failed(_)) {
            transfer.done = transfer.size;
        }
        transfer.state = state;
        match stage {
            Stage::Seal(..) | Stage::Download(..) => self.news.push(transfer),
            Stage::Open(..) => {}
            Stage::Store(upload) | Stage::Upload(upload) | Stage::Send(upload) => {
                self.unstored.push(UploadChange::Remove(upload.file.id, transfer));
            }
        }
    }
}

/// Returns the state of a download that has just begun.
fn running(number: TransferNumber, with: Target, file: &FileInfo) -> Transfer {
    Transfer {
        number,
        with,
        name: clean_file_name(&file.name),
        is_upload: false,
        reference: None,
        done: 0,
        size: file.size,
        state: TransferState::Running,
        keeps_metadata: false,
    }
}

fn message_of(upload: &Upload) -> Result<NewMessage, ContentError> {
    let file = Some(upload.file.clone());
    let body = if upload.is_forwarded {
        Draft::forwarded(&upload.text, file)?
    } else {
        Draft::message(&upload.text, upload.reply_to.clone(), file)?
    };
    let reference = upload.reference.clone();
    Ok(NewMessage { id: upload.id, reference, ..NewMessage::new(upload.to.clone(), body) })
}
