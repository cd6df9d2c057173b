//! Defines the SDK's own copy of an enum of the inside, with its conversions.
//!
//! Programs see only the copy, so the original can change. The compiler then points at the conversion that has to
//! follow.

/// Defines an enum whose variants and fields have the names of another's. Each field of a tuple variant gets a name, which
/// only the conversions use. Variants in an `also` block are not converted by name. Behind the enum stand the conversions:
///
/// - `into Inner;` implements `From<Self> for Inner`. `Inner` may have further variants. Each variant of the `also` block
///   needs a match arm, written as below.
/// - `from Inner;` implements `From<Inner>`. A further variant of `Inner` needs a stand-in, in the form of a match arm:
///   `from Inner { Inner::Newer => Self::Nearest, };`.
/// - `try_from Inner;` implements `TryFrom<Inner>`, which gives further variants back as its error.
///
/// Each field is converted with `into`.
macro_rules! mirror {
    (
        $(#[$attribute:meta])*
        pub enum $name:ident $variants:tt $(also $others:tt)?,
        $($direction:ident $inner:path $({ $($arms:tt)* })?;)+
    ) => {
        mirror!(@enum $(#[$attribute])* $name $variants $($others)?);
        $(mirror!(@$direction $name, $inner, $variants, { $($($arms)*)? });)+
    };
    (@enum $(#[$attribute:meta])* $name:ident {
        $(
            $(#[$about:meta])*
            $variant:ident $({ $($field:ident: $type:ty),* $(,)? })? $(($($item:ident: $of:ty),*))?,
        )*
    } $({ $($others:tt)* })?) => {
        $(#[$attribute])*
        pub enum $name {
            $($(#[$about])* $variant $({ $($field: $type),* })? $(($($of),*))?,)*
            $($($others)*)?
        }
    };
    (@into $name:ident, $inner:path, $variants:tt, $arms:tt) => {
        impl From<$name> for $inner {
            fn from(value: $name) -> Self {
                mirror!(@match value, $name, $variants, std::convert::identity, $arms)
            }
        }
    };
    (@from $name:ident, $inner:path, $variants:tt, $arms:tt) => {
        impl From<$inner> for $name {
            fn from(value: $inner) -> Self {
                type Inner = $inner;
                mirror!(@match value, Inner, $variants, std::convert::identity, $arms)
            }
        }
    };
    (@try_from $name:ident, $inner:path, $variants:tt, {}) => {
        impl TryFrom<$inner> for $name {
            type Error = $inner;

            #[allow(unreachable_patterns, reason = "the original need not have grown yet")]
            fn try_from(value: $inner) -> Result<Self, $inner> {
                type Inner = $inner;
                mirror!(@match value, Inner, $variants, Ok, { other => Err(other), })
            }
        }
    };
    (@match $value:ident, $source:ident, {
        $(
            $(#[$about:meta])*
            $variant:ident $({ $($field:ident: $type:ty),* $(,)? })? $(($($item:ident: $of:ty),*))?,
        )*
    }, $wrap:path, { $($arms:tt)* }) => {
        match $value {
            $(
                $source::$variant $({ $($field,)* .. })? $(($($item),*))? => {
                    $wrap(Self::$variant $({ $($field: $field.into()),* })? $(($($item.into()),*))?)
                }
            )*
            $($arms)*
        }
    };
}

/// Implements `Display` and `Error` for a copy, with the sentences of its original.
macro_rules! error_like {
    ($name:ident, $inner:path) => {
        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                <$inner>::from(Self::clone(self)).fmt(f)
            }
        }

        impl std::error::Error for $name {}
    };
}

pub(crate) use {error_like, mirror};
