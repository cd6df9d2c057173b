//! Converts a [`Failure`] to and from the form of release 0.3, which has only the server's codes.
//!
//! In that form, five errors of content borrow codes with which no server refuses a message. Programs for that release compare
//! these codes, and devices have stored them. Only those two need this file. Do not add to its table.

use iris_types::{ErrorCode, Refusal};

use crate::{ContentError, Failure};

const BORROWED: [(ContentError, ErrorCode); 5] = [
    (ContentError::OldServer, ErrorCode::UnknownOpcode),
    (ContentError::NotEncrypted, ErrorCode::UnsupportedVersion),
    (ContentError::UnknownMessage, ErrorCode::CursorInvalid),
    (ContentError::TooManyEdits, ErrorCode::TooManyKeys),
    (ContentError::UploadGone, ErrorCode::CursorAhead),
];

impl Failure {
    /// Returns the refusal that stands for this failure. An error of content without a borrowed code is `invalid_body`.
    #[must_use]
    pub fn to_released(self) -> Refusal {
        match self {
            Self::Refused(refusal) => refusal,
            Self::Content(error) => {
                let borrowed = BORROWED.into_iter().find(|(borrower, _)| *borrower == error);
                borrowed.map_or(ErrorCode::InvalidBody, |(_, code)| code).into()
            }
        }
    }

    /// Returns the failure for which a refusal of [`Self::to_released`] stands.
    #[must_use]
    pub fn from_released(refusal: Refusal) -> Self {
        let borrowed = BORROWED.into_iter().find(|(_, code)| *code == refusal.code);
        borrowed.map_or(Self::Refused(refusal), |(error, _)| Self::Content(error))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_of_content_keep_the_numbers_that_devices_have_stored() {
        for (error, number) in [
            (ContentError::OldServer, 101),
            (ContentError::NotEncrypted, 102),
            (ContentError::UploadGone, 400),
            (ContentError::UnknownMessage, 413),
            (ContentError::TooManyEdits, 414),
        ] {
            let refusal = Failure::Content(error).to_released();
            assert_eq!(refusal.code as u16, number);
            assert_eq!(Failure::from_released(refusal), Failure::Content(error));
        }
        assert_eq!(Failure::Content(ContentError::TooLong).to_released(), ErrorCode::InvalidBody.into());
        assert_eq!(Failure::from_released(ErrorCode::NotMember.into()), ErrorCode::NotMember.into());
    }
}
