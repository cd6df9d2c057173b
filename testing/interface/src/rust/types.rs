//! Types and signatures as text. A type of the SDK has its exported name, so moving its definition changes nothing.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail};
use rustdoc_types::{
    AssocItemConstraintKind, Function, GenericArg, GenericArgs, GenericBound, GenericParamDefKind, Generics,
    ItemEnum, Path, Term, TraitBoundModifier, Type, WherePredicate,
};

use super::crates::{Crates, Reference};

/// Crates whose items are written without the name of the crate.
const STANDARD: [&str; 3] = ["std", "core", "alloc"];

/// The name under which each exported item is listed.
pub(super) type Names<'a> = BTreeMap<Reference<'a>, String>;

/// Things that types mention, and that the SDK does not export.
#[derive(Default)]
pub(super) struct Mentions<'a> {
    /// Items of the SDK's crates, each with its name in the listing.
    pub(super) unexported: Names<'a>,
    pub(super) libraries: BTreeSet<String>,
}

/// A writer of the types within one item.
pub(super) struct Writer<'a, 'b> {
    pub(super) crates: &'a Crates,
    pub(super) exported: &'b Names<'a>,
    pub(super) item: Reference<'a>,
    /// Name of the item, which stands for `Self`.
    pub(super) name: &'b str,
    pub(super) mentions: Mentions<'a>,
}

impl<'a> Writer<'a, '_> {
    /// Writes the signature of a function without the names of its parameters, which callers do not use.
    pub(super) fn function(&mut self, function: &Function) -> Result<String> {
        let is_method = function.sig.inputs.first().is_some_and(|(name, _)| name == "self");
        Ok(format!(
            "{}{}fn{}({}{}){}",
            if function.header.is_async { "async " } else { "" },
            if function.header.is_unsafe { "unsafe " } else { "" },
            self.generics(&function.generics)?,
            if is_method { "self: " } else { "" },
            self.list(function.sig.inputs.iter().map(|(_, input)| input))?,
            self.output(function.sig.output.as_ref())?,
        ))
    }

    /// Writes the parameters that have no default, with their bounds. Returns an empty text if there are none.
    pub(super) fn generics(&mut self, generics: &Generics) -> Result<String> {
        let mut parts = Vec::new();
        for parameter in &generics.params {
            match &parameter.kind {
                GenericParamDefKind::Type { is_synthetic: true, .. }
                | GenericParamDefKind::Type { default: Some(_), .. }
                | GenericParamDefKind::Lifetime { .. } => {}
                GenericParamDefKind::Type { bounds, .. } if bounds.is_empty() => {
                    parts.push(parameter.name.clone())
                }
                GenericParamDefKind::Type { bounds, .. } => {
                    parts.push(format!("{}: {}", parameter.name, self.bounds(bounds)?));
                }
                GenericParamDefKind::Const { type_, .. } => {
                    parts.push(format!("const {}: {}", parameter.name, self.of(type_)?));
                }
            }
        }
        for predicate in &generics.where_predicates {
            if let WherePredicate::BoundPredicate { type_, bounds, .. } = predicate {
                parts.push(format!("{}: {}", self.of(type_)?, self.bounds(bounds)?));
            }
        }
        Ok(in_angle_brackets(&parts))
    }

    pub(super) fn of(&mut self, type_: &Type) -> Result<String> {
        Ok(match type_ {
            Type::ResolvedPath(path) => self.path(path)?,
            Type::Generic(name) if name == "Self" => self.name.to_owned(),
            Type::Generic(name) => match self.default_of(name)? {
                Some(default) => self.of(default)?,
                None => name.clone(),
            },
            Type::Primitive(name) => name.clone(),
            Type::Tuple(types) => format!("({})", self.list(types)?),
            Type::Slice(element) => format!("[{}]", self.of(element)?),
            Type::Array { type_, len } => format!("[{}; {len}]", self.of(type_)?),
            Type::ImplTrait(bounds) => format!("impl {}", self.bounds(bounds)?),
            Type::DynTrait(object) => {
                let traits = object.traits.iter().map(|bound| self.path(&bound.trait_));
                format!("dyn {}", traits.collect::<Result<Vec<_>>>()?.join(" + "))
            }
            Type::FunctionPointer(pointer) => {
                let inputs = self.list(pointer.sig.inputs.iter().map(|(_, input)| input))?;
                format!("fn({inputs}){}", self.output(pointer.sig.output.as_ref())?)
            }
            Type::BorrowedRef { lifetime, is_mutable, type_ } => format!(
                "&{}{}{}",
                if lifetime.as_deref() == Some("'static") { "'static " } else { "" },
                if *is_mutable { "mut " } else { "" },
                self.of(type_)?
            ),
            Type::QualifiedPath { name, self_type, .. } => format!("{}::{name}", self.of(self_type)?),
            Type::RawPointer { .. } | Type::Pat { .. } | Type::Infer => {
                bail!("{type_:?} cannot be listed yet")
            }
        })
    }

    pub(super) fn list<'t>(&mut self, types: impl IntoIterator<Item = &'t Type>) -> Result<String> {
        Ok(types.into_iter().map(|type_| self.of(type_)).collect::<Result<Vec<_>>>()?.join(", "))
    }

    /// Writes the name of a type or a trait, with its arguments.
    pub(super) fn path(&mut self, path: &Path) -> Result<String> {
        let name = self.name_of(path)?;
        let arguments = path.args.as_deref().map(|arguments| self.arguments(arguments)).transpose()?;
        Ok(name + &arguments.unwrap_or_default())
    }

    /// Returns the default of a type parameter of the item. It stands for the parameter, so that a struct may become
    /// generic over the type of a field.
    fn default_of(&self, name: &str) -> Result<Option<&'a Type>> {
        let ItemEnum::Struct(definition) = &self.crates.item(self.item)?.inner else { return Ok(None) };
        Ok(definition.generics.params.iter().find_map(|parameter| match &parameter.kind {
            GenericParamDefKind::Type { default, .. } if parameter.name == name => default.as_ref(),
            _ => None,
        }))
    }

    fn name_of(&mut self, path: &Path) -> Result<String> {
        let reference = self.item.to(path.id);
        let segments = self.crates.path(reference)?;
        let (home, name) = segments.first().zip(segments.last()).context("an empty path")?;
        let Some(definition) = self.crates.definition(reference)? else {
            if STANDARD.contains(&home.as_str()) {
                return Ok(name.clone());
            }
            self.mentions.libraries.insert(home.clone());
            return Ok(format!("{home}::{name}"));
        };
        if let Some(exported) = self.exported.get(&definition) {
            return Ok(exported.clone());
        }
        let is_taken = self.exported.values().any(|exported| exported == name);
        let name = if is_taken { format!("{home}::{name}") } else { name.clone() };
        self.mentions.unexported.insert(definition, name.clone());
        Ok(name)
    }

    fn arguments(&mut self, arguments: &GenericArgs) -> Result<String> {
        let (arguments, constraints) = match arguments {
            GenericArgs::AngleBracketed { args, constraints } => (args, constraints),
            GenericArgs::Parenthesized { inputs, output } => {
                return Ok(format!("({}){}", self.list(inputs)?, self.output(output.as_ref())?));
            }
            GenericArgs::ReturnTypeNotation => return Ok("(..)".to_owned()),
        };
        let mut parts = Vec::new();
        for argument in arguments {
            match argument {
                GenericArg::Type(type_) => parts.push(self.of(type_)?),
                GenericArg::Const(constant) => parts.push(constant.expr.clone()),
                GenericArg::Lifetime(_) | GenericArg::Infer => {}
            }
        }
        for constraint in constraints {
            let bound = match &constraint.binding {
                AssocItemConstraintKind::Equality(Term::Type(type_)) => self.of(type_)?,
                AssocItemConstraintKind::Equality(Term::Constant(constant)) => constant.expr.clone(),
                AssocItemConstraintKind::Constraint(bounds) => format!("impl {}", self.bounds(bounds)?),
            };
            parts.push(format!("{} = {bound}", constraint.name));
        }
        Ok(in_angle_brackets(&parts))
    }

    fn bounds(&mut self, bounds: &[GenericBound]) -> Result<String> {
        let mut parts = Vec::new();
        for bound in bounds {
            match bound {
                GenericBound::TraitBound { trait_, modifier: TraitBoundModifier::Maybe, .. } => {
                    parts.push(format!("?{}", self.path(trait_)?));
                }
                GenericBound::TraitBound { trait_, .. } => parts.push(self.path(trait_)?),
                GenericBound::Outlives(lifetime) => parts.push(lifetime.clone()),
                GenericBound::Use(_) => {}
            }
        }
        Ok(parts.join(" + "))
    }

    fn output(&mut self, output: Option<&Type>) -> Result<String> {
        output.map_or(Ok(String::new()), |type_| Ok(format!(" -> {}", self.of(type_)?)))
    }
}

fn in_angle_brackets(parts: &[String]) -> String {
    if parts.is_empty() { String::new() } else { format!("<{}>", parts.join(", ")) }
}
