//! Calls about pictures as bytes.

use bytes::{BufMut, Bytes};

use super::Field;
use crate::codec::{Malformed, Reader};
use crate::picture::PictureCall;

variants!(PictureCall: 1 Read { is_whole, is_colleague }, 2 Set { bytes }, 3 Remove);
whole!(PictureCall, "call about a picture");
