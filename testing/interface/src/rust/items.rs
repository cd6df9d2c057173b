//! The facts about each item of the SDK: its members, methods and traits.
//!
//! A type that is not exported can still be reached, as a field or a result. A program cannot name it, so it may grow,
//! and only its fields, methods and traits are listed.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail};
use rustdoc_types::{Attribute, Id, Impl, Item, ItemEnum, StructKind, Type, VariantKind};

use super::crates::{Crates, Reference};
use super::types::{Mentions, Names, Writer};
use crate::listing::Facts;

/// Traits that the compiler implements by itself, and on which programs rely.
const AUTOMATIC_TRAITS: [&str; 3] = ["Send", "Sync", "Unpin"];
/// Traits that a `derive` implements only for the compiler.
const INTERNAL_TRAITS: [&str; 2] = ["StructuralPartialEq", "TrivialClone"];

/// Lists the crate `root`. Also returns the names of the libraries whose types it mentions.
pub(super) fn list(crates: &Crates, root: &str) -> Result<(Facts, BTreeSet<String>)> {
    let mut exports = BTreeMap::new();
    add_exports(crates, crates.root(root)?, "", &mut exports)?;
    let exported = main_names(crates, &exports)?;
    let mut facts = Facts::new();
    for (path, item) in &exports {
        facts.insert(match exported.get(item).filter(|name| *name != path) {
            Some(name) => format!("{path} = {name}"),
            None => format!("{path}: exported"),
        });
    }
    let mut libraries = BTreeSet::new();
    let mut listed = BTreeSet::new();
    let mut unlisted = exported.clone();
    while let Some((item, name)) = unlisted.pop_first() {
        if listed.insert(item) {
            let writer =
                Writer { crates, exported: &exported, item, name: &name, mentions: Mentions::default() };
            let mentions = Lister { writer, facts: &mut facts }.list().with_context(|| name.clone())?;
            unlisted.extend(mentions.unexported);
            libraries.extend(mentions.libraries);
        }
    }
    Ok((facts, libraries))
}

/// Adds the items of a module and of the modules in it, by the paths with which a program imports them.
fn add_exports<'a>(
    crates: &'a Crates,
    module: Reference<'a>,
    prefix: &str,
    exports: &mut BTreeMap<String, Reference<'a>>,
) -> Result<()> {
    let ItemEnum::Module(contents) = &crates.item(module)?.inner else {
        bail!("{prefix}* imports from something that is no module");
    };
    for id in &contents.items {
        let item = crates.item(module.to(*id))?;
        let (name, id) = match &item.inner {
            ItemEnum::Use(import) => ((!import.is_glob).then_some(&import.name), import.id),
            _ => (item.name.as_ref(), Some(*id)),
        };
        let target = id.map(|id| crates.definition(module.to(id))).transpose()?.flatten();
        let target = target.with_context(|| format!("{name:?} of another library cannot be listed yet"))?;
        match (name, &crates.item(target)?.inner) {
            (None, _) => add_exports(crates, target, prefix, exports)?,
            (Some(name), ItemEnum::Module(_)) => {
                add_exports(crates, target, &format!("{prefix}{name}::"), exports)?
            }
            (Some(name), _) => {
                exports.insert(format!("{prefix}{name}"), target);
            }
        }
    }
    Ok(())
}

/// Chooses one name for each item. That is the name of its definition, if it is exported under this name and no other
/// item has it. Otherwise it is a path by which the item is exported.
fn main_names<'a>(crates: &Crates, exports: &BTreeMap<String, Reference<'a>>) -> Result<Names<'a>> {
    let mut names = Names::new();
    for (path, item) in exports {
        let name = path.rsplit("::").next().unwrap_or(path);
        let is_taken = exports.get(name).is_some_and(|other| other != item)
            || names.iter().any(|(other, chosen)| other != item && chosen == name);
        if crates.item(*item)?.name.as_deref() == Some(name) && !is_taken {
            names.insert(*item, name.to_owned());
        } else {
            names.entry(*item).or_insert_with(|| path.clone());
        }
    }
    Ok(names)
}

/// A lister of one item.
struct Lister<'a, 'b> {
    writer: Writer<'a, 'b>,
    facts: &'b mut Facts,
}

impl<'a> Lister<'a, '_> {
    fn list(mut self) -> Result<Mentions<'a>> {
        let name = self.writer.name;
        let item = self.member(self.writer.item.id)?;
        let is_exported = self.writer.exported.contains_key(&self.writer.item);
        match &item.inner {
            ItemEnum::Struct(definition) => {
                let fields = match &definition.kind {
                    StructKind::Unit => Fields::default(),
                    StructKind::Tuple(fields) => self.numbered_fields(fields)?,
                    StructKind::Plain { fields, has_stripped_fields } => {
                        self.named_fields(fields, *has_stripped_fields)?
                    }
                };
                self.facts
                    .extend(fields.public.iter().map(|(field, type_)| format!("{name}.{field}: {type_}")));
                if is_exported {
                    let members = members(item, fields.has_private, fields.public.keys());
                    self.facts.insert(format!(
                        "{name}: struct {}{members}",
                        self.writer.generics(&definition.generics)?
                    ));
                }
                self.implementations(&definition.impls)?;
            }
            ItemEnum::Enum(definition) => {
                if is_exported {
                    let variants: BTreeSet<String> =
                        definition.variants.iter().map(|id| self.variant(*id)).collect::<Result<_>>()?;
                    let members = members(item, definition.has_stripped_variants, &variants);
                    self.facts.insert(format!(
                        "{name}: enum {}{members}",
                        self.writer.generics(&definition.generics)?
                    ));
                }
                self.implementations(&definition.impls)?;
            }
            ItemEnum::TypeAlias(alias) => {
                self.facts.insert(format!("{name} = {}", self.writer.of(&alias.type_)?));
            }
            _ => self.value(name, item)?,
        }
        Ok(self.writer.mentions)
    }

    /// Lists a function or a constant.
    fn value(&mut self, name: &str, item: &Item) -> Result<()> {
        let detail = match &item.inner {
            ItemEnum::Function(function) => {
                // A fact of its own, because a function may become `const`.
                self.facts.extend(function.header.is_const.then(|| format!("{name}: const")));
                self.writer.function(function)?
            }
            ItemEnum::Constant { type_, .. } | ItemEnum::AssocConst { type_, .. } => {
                format!("constant {}", self.writer.of(type_)?)
            }
            other => bail!("an item of the kind {:?} cannot be listed yet", other.item_kind()),
        };
        self.facts.insert(format!("{name}: {detail}"));
        Ok(())
    }

    /// Lists a variant, and returns its name.
    fn variant(&mut self, id: Id) -> Result<String> {
        let item = self.member(id)?;
        let (Some(name), ItemEnum::Variant(variant)) = (&item.name, &item.inner) else { bail!("no variant") };
        let subject = format!("{}::{name}", self.writer.name);
        let fields = match &variant.kind {
            VariantKind::Plain => Fields::default(),
            VariantKind::Tuple(fields) => self.numbered_fields(fields)?,
            VariantKind::Struct { fields, has_stripped_fields } => {
                self.named_fields(fields, *has_stripped_fields)?
            }
        };
        self.facts.extend(fields.public.iter().map(|(field, type_)| format!("{subject}.{field}: {type_}")));
        self.facts.insert(format!(
            "{subject}: variant {}",
            members(item, fields.has_private, fields.public.keys())
        ));
        self.facts.extend(
            variant.discriminant.as_ref().map(|number| format!("{subject}: number {}", number.value)),
        );
        Ok(name.clone())
    }

    fn named_fields(&mut self, ids: &[Id], has_private: bool) -> Result<Fields> {
        let mut public = BTreeMap::new();
        for id in ids {
            let item = self.member(*id)?;
            let (Some(name), ItemEnum::StructField(type_)) = (&item.name, &item.inner) else {
                bail!("no field")
            };
            public.insert(name.clone(), self.writer.of(type_)?);
        }
        Ok(Fields { public, has_private })
    }

    /// Returns the fields of a tuple, whose names are their positions. A private one has no id.
    fn numbered_fields(&mut self, ids: &[Option<Id>]) -> Result<Fields> {
        let public: Vec<Id> = ids.iter().flatten().copied().collect();
        self.named_fields(&public, public.len() < ids.len())
    }

    fn implementations(&mut self, ids: &[Id]) -> Result<()> {
        for id in ids {
            let ItemEnum::Impl(block) = &self.member(*id)?.inner else { bail!("no implementation") };
            if block.trait_.is_some() {
                self.trait_implementation(block)?;
                continue;
            }
            for id in &block.items {
                let item = self.member(*id)?;
                self.value(
                    &format!("{}::{}", self.writer.name, item.name.as_deref().unwrap_or_default()),
                    item,
                )?;
            }
        }
        Ok(())
    }

    /// Lists the implementation of a trait, unless it follows from others or is only for the SDK's own crates.
    fn trait_implementation(&mut self, block: &Impl) -> Result<()> {
        let Some(implemented) =
            block.trait_.as_ref().filter(|_| block.blanket_impl.is_none() && !block.is_negative)
        else {
            return Ok(());
        };
        let mut writer = Writer { mentions: Mentions::default(), ..self.writer };
        let name = writer.path(implemented)?;
        if block.is_synthetic && !AUTOMATIC_TRAITS.contains(&name.as_str())
            || INTERNAL_TRAITS.contains(&name.as_str())
        {
            return Ok(());
        }
        let subject = match &block.for_ {
            Type::ResolvedPath(path) if path.id == writer.item.id => writer.name.to_owned(),
            other => writer.of(other)?,
        };
        let mut fact = format!("{subject}: impl {name}");
        if writer.mentions.unexported.keys().any(|item| *item != writer.item) {
            return Ok(());
        }
        for id in &block.items {
            let item = self.member(*id)?;
            if let (Some(name), Some(type_)) = (&item.name, associated_type(item)) {
                fact = format!("{fact}, {name} = {}", self.writer.of(type_)?);
            }
        }
        self.facts.insert(fact);
        Ok(())
    }

    fn member(&self, id: Id) -> Result<&'a Item> {
        self.writer.crates.item(self.writer.item.to(id))
    }
}

/// The fields of a struct or a variant.
#[derive(Default)]
struct Fields {
    /// The type of each public field, by its name.
    public: BTreeMap<String, String>,
    has_private: bool,
}

/// Returns the names that a literal or a complete pattern has to give, in braces. Returns `{..}` if the item can grow.
fn members<'n>(item: &Item, has_private: bool, names: impl IntoIterator<Item = &'n String>) -> String {
    if has_private || item.attrs.contains(&Attribute::NonExhaustive) {
        return "{..}".to_owned();
    }
    format!("{{{}}}", names.into_iter().map(String::as_str).collect::<Vec<_>>().join(", "))
}

const fn associated_type(item: &Item) -> Option<&Type> {
    if let ItemEnum::AssocType { type_, .. } = &item.inner { type_.as_ref() } else { None }
}
