//! Decides who may take a message back. That needs no right to write, because the statement has no room for words.

use iris_types::{Body, ErrorCode};

use crate::conversation::{Author, Conversation, Members};
use crate::events::Authorship;
use crate::removal::RemovalTarget;

impl Conversation {
    /// Returns the author of a new message with `body`, in the form that its event contains.
    ///
    /// # Errors
    /// Those of [`Self::may_write`]. A statement that takes a message back is refused only to somebody who has never been in
    /// the group.
    #[inline]
    pub fn may_send(&self, author: &Author, body: &Body) -> Result<Authorship, ErrorCode> {
        if body.attributes().take_back.is_none() {
            return self.may_write(author);
        }
        match (&self.members, author) {
            (Members::Direct(direct), Author::Side(side)) => Ok(Authorship::Direct {
                lower: direct.lower.clone(),
                higher: direct.higher.clone(),
                side: *side,
            }),
            (Members::Group(group), Author::Member(user)) if group.roster.contains_key(user) => {
                Ok(Authorship::Group { author: user.clone() })
            }
            _ => Err(ErrorCode::NotMember),
        }
    }
}

/// Checks that a statement removes only messages of its author, and one at least that is still there. So nobody can append more
/// statements than messages.
pub(crate) fn check_targets(
    author: &Author,
    body: &Body,
    targets: &[RemovalTarget],
) -> Result<(), ErrorCode> {
    if body.as_take_back().is_none() {
        Err(ErrorCode::InvalidBody)
    } else if targets.iter().any(|target| target.author != *author) {
        Err(ErrorCode::NotAllowed)
    } else if targets.iter().all(|target| target.is_stub) {
        Err(ErrorCode::UnknownConversation)
    } else {
        Ok(())
    }
}
