//! The stored form of floors. `x?` is a byte 0, or a byte 1 and `x`. Each number has 8 bytes, and a count has 4.
//!
//! ```text
//! floors  history from? · floor? · forgotten · count · for each user, ascending: name 1+n · is admitted 1 · since? · floor? · lost?
//!         · (name of who has agreed 1+n)? · count · for each term: key event · (identity 16)? · (began · own · others)?
//! floor   key epoch · seq · key event of the cause · its user 1+n
//! lost    since · floor? · own
//! ```

use iris_types::{KeyEventNumber, Seq};

use super::{Floor, Floors, Lost, Standing, Term};
use crate::codec::{Malformed, Reader, Writer};

impl Floors {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut writer = Writer::default();
        write_option(&mut writer, self.history_from.as_ref(), write_number);
        write_option(&mut writer, self.of_history.as_ref(), write_floor);
        writer.u64(self.forgotten.0).count(self.users.len());
        for (user, standing) in &self.users {
            write_standing(writer.name(user.as_bytes()), standing);
        }
        writer.finish()
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "list of floors");
        let history_from = read_option(&mut reader, Reader::key_event)?;
        let of_history = read_option(&mut reader, read_floor)?;
        let forgotten = Seq(reader.u64()?);
        let mut floors = Self { history_from, of_history, forgotten, ..Self::default() };
        for _ in 0..reader.u32()? {
            floors.users.insert(reader.user()?, read_standing(&mut reader)?);
        }
        reader.end().map(|()| floors)
    }
}

fn write_standing(writer: &mut Writer, standing: &Standing) {
    write_option(writer.u8(standing.is_admitted.into()), standing.since.as_ref(), write_number);
    write_option(writer, standing.floor.as_ref(), write_floor);
    write_option(writer, standing.lost.as_ref(), |writer, lost| {
        write_option(writer.u64(lost.since.0), lost.floor.as_ref(), write_floor);
        writer.u64(lost.own.0);
    });
    write_option(writer, standing.agreed_by.as_ref(), |writer, user| _ = writer.name(user.as_bytes()));
    writer.count(standing.terms.len());
    for (number, term) in &standing.terms {
        write_option(writer.u64(number.0), term.identity.as_ref(), |writer, bytes| _ = writer.bytes(bytes));
        let has_limits = [term.began, term.own, term.others] != [Seq::ZERO; 3];
        write_option(writer, has_limits.then_some(term), |writer, term| {
            writer.u64(term.began.0).u64(term.own.0).u64(term.others.0);
        });
    }
}

fn read_standing(reader: &mut Reader<'_>) -> Result<Standing, Malformed> {
    let read_lost = |reader: &mut Reader<'_>| {
        Ok(Lost {
            since: reader.key_event()?,
            floor: read_option(reader, read_floor)?,
            own: Seq(reader.u64()?),
        })
    };
    let mut standing = Standing {
        is_admitted: reader.flag()?,
        since: read_option(reader, Reader::key_event)?,
        floor: read_option(reader, read_floor)?,
        lost: read_option(reader, read_lost)?,
        agreed_by: read_option(reader, Reader::user)?,
        ..Standing::default()
    };
    for _ in 0..reader.u32()? {
        let number = reader.key_event()?;
        let identity = read_option(reader, |reader| reader.array().copied())?;
        let limits = read_option(reader, |reader| Ok([reader.u64()?, reader.u64()?, reader.u64()?]))?;
        let [began, own, others] = limits.unwrap_or_default().map(Seq);
        standing.terms.insert(number, Term { identity, began, own, others });
    }
    Ok(standing)
}

fn write_floor(writer: &mut Writer, floor: &Floor) {
    let (number, user) = &floor.cause;
    writer.u64(floor.epoch.0).u64(floor.seq.0).u64(number.0).name(user.as_bytes());
}

fn read_floor(reader: &mut Reader<'_>) -> Result<Floor, Malformed> {
    Ok(Floor {
        epoch: reader.key_event()?,
        seq: Seq(reader.u64()?),
        cause: (reader.key_event()?, reader.user()?),
    })
}

fn write_number(writer: &mut Writer, number: &KeyEventNumber) {
    writer.u64(number.0);
}

fn write_option<T>(writer: &mut Writer, value: Option<&T>, write: impl FnOnce(&mut Writer, &T)) {
    writer.u8(value.is_some().into());
    if let Some(value) = value {
        write(writer, value);
    }
}

fn read_option<'a, T>(
    reader: &mut Reader<'a>,
    read: impl FnOnce(&mut Reader<'a>) -> Result<T, Malformed>,
) -> Result<Option<T>, Malformed> {
    reader.flag()?.then(|| read(reader)).transpose()
}
