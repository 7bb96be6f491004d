//! Derives that describe a protocol for the page. The first paragraph of a doc comment is the help text that the page
//! shows. Later paragraphs are only for readers of the code. `#[describe(…)]` gives the rest.

mod marks;
mod names;
mod text;
mod values;

use marks::{Marks, help_of, paragraph};
use names::{renamed, snake_case};
use proc_macro::TokenStream;
use proc_macro2::{Ident, TokenStream as Tokens};
use quote::quote;
use syn::{
    Data, DataEnum, DeriveInput, Error, Field, Fields, Lit, PathArguments, Result, Type,
    parse_macro_input,
};

/// For a struct of options: generates the table `DESCRIBED`, with an `OptionInfo` for each field with a label.
///
/// ```text
/// /// How often a leader sends to each follower.
/// #[describe("Heartbeat every", group = "Elections", from = 0.001)]
/// #[serde(rename = "heartbeat_ms")]
/// pub heartbeat: Micros,
/// ```
///
/// The field's type decides which values are valid, and `from` and `to` limit them. `unit` is the unit of a number. A
/// group continues until a field names another. `name` is the option's path in a scenario's `options`, if it differs
/// from the field's name. `#[describe(under = "machine")]` on the struct is a prefix for all paths.
///
/// If a field has a `default`, the derive also implements `Default`. The other fields get the default of their type.
/// `bound` on the struct is a bound of that implementation.
///
/// If there is a field `mutant: Option<Mutant>`, the derive also generates `is`, which says whether a mutant is the one
/// that is switched on.
#[proc_macro_derive(DescribeOptions, attributes(describe))]
pub fn describe_options(input: TokenStream) -> TokenStream {
    finish(options(&parse_macro_input!(input)))
}

/// For an enum without fields, written in snake case: generates the tables `ALL`, `NAMES` and `DESCRIBED`. An option
/// can be of this type.
///
/// ```text
/// /// A node that restarts can vote twice in one term, so that two leaders are elected.
/// #[describe("forget the vote in a crash", source = "figure 2")]
/// VoteNotPersisted,
/// ```
///
/// The default label is the name in lower case. `name` replaces the name.
#[proc_macro_derive(DescribeChoices, attributes(describe))]
pub fn describe_choices(input: TokenStream) -> TokenStream {
    finish(choices(&parse_macro_input!(input)))
}

/// For an enum of messages: generates the tables `NAMES` and `DESCRIBED`, and `place`, which returns a message's index
/// in them. The names are those of the variants.
///
/// ```text
/// /// A candidate asks for a vote.
/// #[describe("vote request")]
/// RequestVote(Ask),
/// /// The vote is given or refused.
/// #[describe("vote", reply)]
/// RequestVoteReply(Vote),
/// ```
#[proc_macro_derive(DescribeMessages, attributes(describe))]
pub fn describe_messages(input: TokenStream) -> TokenStream {
    finish(messages(&parse_macro_input!(input)))
}

/// For an enum of facts: generates the table `FACTS`, and `info`, which returns a fact's entry.
///
/// ```text
/// /// A node leads.
/// #[describe(Leadership)]
/// Elected {
///     /// The term it leads.
///     term: u64,
/// },
/// ```
///
/// The word is the fact's class. `name` is its kind, if that differs from the variant's name. A field whose name says
/// enough needs no comment.
///
/// If the variants have sentences, the derive also implements `Milestone`. `#[sentence(…)]` takes the arguments of
/// `format!`, which can name the fields and `node`, or an expression that gives the text. `#[predicate(…)]` is a
/// sentence without its first words, "Node 2".
///
/// ```text
/// #[predicate(if index == first, "commits entry {index}")]
/// #[predicate("commits entries {first} to {index}")]
/// ```
///
/// `kind` and `class` in `#[describe(…)]` are expressions, for a fact whose fields decide these. On the enum, `bound` is
/// a bound of the implementation, and the word `machine` implements a state machine's `Fact` instead.
#[proc_macro_derive(DescribeFacts, attributes(describe, sentence, predicate))]
pub fn describe_facts(input: TokenStream) -> TokenStream {
    finish(facts(&parse_macro_input!(input)))
}

/// Implements `Display` from `#[display(…)]` on a struct or on each variant. The attribute takes the arguments of
/// `format!`, which can name the fields. Those of a tuple are `_0`, `_1` and so on.
#[doc(hidden)]
#[proc_macro_derive(Display, attributes(display))]
pub fn display(input: TokenStream) -> TokenStream {
    finish(text::display(&parse_macro_input!(input)))
}

/// Implements `Serialize` with the text that `Display` writes.
#[doc(hidden)]
#[proc_macro_derive(SerializeDisplay)]
pub fn serialize_display(input: TokenStream) -> TokenStream {
    let items = quote! {
        fn serialize<S: ::synod::base::__serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            serializer.collect_str(self)
        }
    };
    implement_where(
        &parse_macro_input!(input),
        &quote!(::synod::base::__serde::Serialize),
        None,
        &items,
    )
    .into()
}

/// Implements `Debug` with the text that `Display` writes.
#[doc(hidden)]
#[proc_macro_derive(DebugDisplay)]
pub fn debug_display(input: TokenStream) -> TokenStream {
    let items = quote! {
        fn fmt(&self, formatter: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
            ::core::fmt::Display::fmt(self, formatter)
        }
    };
    implement_where(&parse_macro_input!(input), &quote!(::core::fmt::Debug), None, &items).into()
}

/// Implements `Serialize` from `#[json(…)]` on a struct or on each variant. The attribute takes an expression or an
/// object, which can name the fields. As in `#[display(…)]`, a condition may come first.
///
/// ```text
/// #[json({ slot, sessions: state.sessions.len() })]
/// #[json(if _0.is_empty(), "nothing")]
/// ```
///
/// `#[json_bound(…)]` on the type replaces the bound `Serialize` of its parameters.
#[doc(hidden)]
#[proc_macro_derive(SerializeAs, attributes(json, json_bound))]
pub fn serialize_as(input: TokenStream) -> TokenStream {
    finish(values::serialize(&parse_macro_input!(input)))
}

/// Implements `Hash` from `#[hash(…)]`, which lists what is hashed. In an enum, the variant is hashed first, and then
/// all its fields unless it has the attribute.
#[doc(hidden)]
#[proc_macro_derive(HashAs, attributes(hash))]
pub fn hash_as(input: TokenStream) -> TokenStream {
    finish(values::hash(&parse_macro_input!(input)))
}

/// Implements `PartialEq`, `Eq` and `Hash` for a struct from `#[identity(…)]`, which lists the parts to compare.
#[doc(hidden)]
#[proc_macro_derive(Identity, attributes(identity))]
pub fn identity(input: TokenStream) -> TokenStream {
    finish(values::identity(&parse_macro_input!(input)))
}

/// For an enum of timers: generates the list `ALL`.
#[doc(hidden)]
#[proc_macro_derive(Timers)]
pub fn timers(input: TokenStream) -> TokenStream {
    let input = &parse_macro_input!(input);
    finish(variants(input).map(|data| {
        let idents = data.variants.iter().map(|it| &it.ident);
        let items = quote! {
            /// Every timer.
            pub const ALL: &'static [Self] = &[#(Self::#idents),*];
        };
        within(input, &items)
    }))
}

/// Replaces the derive of `schemars` in wasm, which has no schemas. It accepts the same attributes, and generates
/// nothing.
#[doc(hidden)]
#[proc_macro_derive(NoSchema, attributes(schemars))]
pub fn no_schema(_: TokenStream) -> TokenStream {
    TokenStream::new()
}

fn finish(made: Result<Tokens>) -> TokenStream {
    made.unwrap_or_else(Error::into_compile_error).into()
}

fn options(input: &DeriveInput) -> Result<Tokens> {
    let Data::Struct(data) = &input.data else {
        return Err(Error::new_spanned(&input.ident, "options are the fields of a struct"));
    };
    let mut marks = Marks::of(&input.attrs)?;
    let under = marks.take_text("under")?.map_or(String::new(), |it| it + ".");
    let bound = marks.take("bound");
    marks.finish()?;
    let mut defaults = Vec::new();
    let mut group = String::new();
    let mut infos = Vec::new();
    for field in &data.fields {
        let mut marks = Marks::of(&field.attrs)?;
        defaults.push(marks.take("default"));
        let Some(label) = marks.label.take() else {
            marks.finish()?;
            continue;
        };
        group = marks.take_text("group")?.unwrap_or(group);
        let name = match marks.take_text("name")? {
            Some(name) => name,
            None => under.clone() + &renamed(field)?,
        };
        let help = help_of(&field.attrs, &label)?;
        let unit =
            marks.take("unit").map(|unit| quote!(unit: ::core::option::Option::Some(#unit),));
        let least = marks.take("from").map(|from| limit(&quote!(least), &from));
        let greatest = marks.take("to").map(|to| limit(&quote!(greatest), &to));
        marks.finish()?;
        let holds = &field.ty;
        infos.push(quote! {
            ::synod::base::OptionInfo {
                name: #name,
                label: #label,
                help: #help,
                group: #group,
                #unit
                #least
                #greatest
                ..<#holds as ::synod::base::Setting>::PLAIN
            }
        });
    }
    let is_mutant = data.fields.iter().find_map(is_mutant);
    let inner = within(
        input,
        &quote! {
            #is_mutant
            /// The description of each option.
            pub const DESCRIBED: &'static [::synod::base::OptionInfo] = &[#(#infos),*];
        },
    );
    let table = implement(
        input,
        &quote!(OptionTable),
        &quote! {
            const DESCRIBED: &'static [::synod::base::OptionInfo] = Self::DESCRIBED;
        },
    );
    let default = defaults.iter().any(Option::is_some).then(|| {
        let names = data.fields.iter().map(|field| &field.ident);
        let values = defaults.into_iter().map(|it| it.unwrap_or(quote!(Default::default())));
        let items = quote!(fn default() -> Self { Self { #(#names: #values),* } });
        implement_where(input, &quote!(::core::default::Default), bound, &items)
    });
    Ok(quote!(#inner #table #default))
}

/// The functions `is` and `acts`, if the field is `mutant: Option<Mutant>`.
fn is_mutant(field: &Field) -> Option<Tokens> {
    field.ident.as_ref().filter(|name| *name == "mutant")?;
    let Type::Path(option) = &field.ty else { return None };
    let PathArguments::AngleBracketed(inner) = &option.path.segments.last()?.arguments else {
        return None;
    };
    let mutant = &inner.args;
    Some(quote! {
        /// Whether `mutant` is the one that is switched on.
        #[inline]
        pub fn is(&self, mutant: #mutant) -> bool {
            self.mutant.as_ref().map(::core::mem::discriminant) == Some(::core::mem::discriminant(&mutant))
        }

        /// Like `is`, where the answer `true` changes what the node does. The page can then lead to that step.
        #[inline]
        #[track_caller]
        #[allow(dead_code)]
        pub(crate) fn acts(&self, mutant: #mutant) -> bool {
            let acts = self.is(mutant);
            ::synod::base::explain::left_out(|| acts);
            acts
        }
    })
}

/// A limit as a field of `OptionInfo`.
fn limit(end: &Tokens, value: &Tokens) -> Tokens {
    // A literal without a decimal point has to be converted to `f64`.
    let value = match syn::parse2(value.clone()) {
        Ok(Lit::Int(whole)) => {
            whole.base10_digits().parse::<f64>().map_or(quote!(#value), |value| quote!(#value))
        }
        Ok(_) => quote!(#value),
        Err(_) => quote!((#value) as f64),
    };
    quote!(#end: ::core::option::Option::Some(#value),)
}

fn choices(input: &DeriveInput) -> Result<Tokens> {
    let data = variants(input)?;
    if let Some(full) = data.variants.iter().find(|it| !it.fields.is_empty()) {
        return Err(Error::new_spanned(full, "a choice has no fields"));
    }
    let tables = described(data, |ident| snake_case(&ident.to_string()))?;
    let (count, idents) = (data.variants.len(), data.variants.iter().map(|it| &it.ident));
    let inner = within(
        input,
        &quote! {
            /// All variants, in order.
            pub const ALL: [Self; #count] = [#(Self::#idents),*];
            #tables
        },
    );
    let (ident, kinds) = (&input.ident, kinds(input, &place(data)));
    Ok(quote! {
        #inner
        #kinds
        impl ::synod::base::Setting for #ident {
            const PLAIN: ::synod::base::OptionInfo = ::synod::base::OptionInfo::choice(Self::DESCRIBED);
        }
    })
}

fn messages(input: &DeriveInput) -> Result<Tokens> {
    let data = variants(input)?;
    let tables = described(data, Ident::to_string)?;
    let place = place(data);
    let inner = within(
        input,
        &quote! {
            #tables
            /// The index of this message's kind in the tables.
            pub fn place(&self) -> usize {
                #place
            }
        },
    );
    let kinds = kinds(input, &quote!(self.place()));
    Ok(quote!(#inner #kinds))
}

/// Implements `Kinds`, so that generic code can read the tables of an enum.
fn kinds(input: &DeriveInput, place: &Tokens) -> Tokens {
    let items = quote! {
        const NAMES: &'static [&'static str] = Self::NAMES;
        const DESCRIBED: &'static [::synod::base::Named] = Self::DESCRIBED;
        fn place(&self) -> usize {
            #place
        }
    };
    implement(input, &quote!(Kinds), &items)
}

fn facts(input: &DeriveInput) -> Result<Tokens> {
    let data = variants(input)?;
    let (mut infos, mut kinds, mut classes) = (Vec::new(), Tokens::new(), Tokens::new());
    for variant in &data.variants {
        let mut marks = Marks::of(&variant.attrs)?;
        let Some(class) = marks.word.take() else {
            let wanted = "say its class: #[describe(Step)]";
            return Err(Error::new_spanned(&variant.ident, wanted));
        };
        let key = snake_case(&variant.ident.to_string());
        let name = marks.take_text("name")?.unwrap_or_else(|| key.clone());
        let pattern = text::pattern(variant);
        kinds.extend(marks.take("kind").map(|kind| quote!(#pattern => #kind,)));
        classes.extend(marks.take("class").map(|class| quote!(#pattern => #class,)));
        marks.finish()?;
        // The page does not list quiet facts.
        let is_quiet = class == "Quiet";
        let help = if is_quiet { String::new() } else { help_of(&variant.attrs, &variant.ident)? };
        let mut fields = Vec::new();
        if let (false, Fields::Named(named)) = (is_quiet, &variant.fields) {
            for field in &named.named {
                let (name, help) = (renamed(field)?, paragraph(&field.attrs));
                fields.push(quote!(::synod::base::FieldInfo { name: #name, help: #help }));
            }
        }
        infos.push(quote! {
            ::synod::base::FactInfo {
                name: #name,
                key: #key,
                class: ::synod::base::Class::#class,
                help: #help,
                fields: &[#(#fields),*],
            }
        });
    }
    let place = place(data);
    let inner = within(
        input,
        &quote! {
            /// The description of each fact.
            pub const FACTS: &'static [::synod::base::FactInfo] = &[#(#infos),*];
            /// The description of this fact.
            pub fn info(&self) -> &'static ::synod::base::FactInfo {
                &Self::FACTS[#place]
            }
        },
    );
    let table = implement(
        input,
        &quote!(FactTable),
        &quote! {
            const FACTS: &'static [::synod::base::FactInfo] = Self::FACTS;
        },
    );
    let milestone = milestone(input, &kinds, &classes)?;
    Ok(quote!(#inner #table #milestone))
}

/// The implementation of `Milestone`, if the facts have sentences. `kinds` and `classes` are match arms.
fn milestone(input: &DeriveInput, kinds: &Tokens, classes: &Tokens) -> Result<Tokens> {
    let sentences: Tokens =
        variants(input)?.variants.iter().map(text::sentences).collect::<Result<_>>()?;
    if sentences.is_empty() && kinds.is_empty() && classes.is_empty() {
        return Ok(Tokens::new());
    }
    let mut marks = Marks::of(&input.attrs)?;
    let of_machine = marks.word.take_if(|word| *word == "machine").is_some();
    let bound = marks.take("bound");
    marks.finish()?;
    let mut items = quote! {
        fn kind(&self) -> &'static str {
            match self { #kinds _ => self.info().name }
        }
        fn class(&self) -> ::synod::base::Class {
            use ::synod::base::Class::*;
            match self { #classes _ => self.info().class }
        }
    };
    let name = if of_machine {
        items.extend(quote! {
            const FACTS: &'static [::synod::base::FactInfo] = Self::FACTS;
            fn sentence(&self) -> String {
                match self { #sentences }
            }
        });
        quote!(::synod::protocol::machine::Fact)
    } else {
        let with_subject = text::with_subject();
        items.extend(quote! {
            fn sentence(&self, node: ::synod::base::NodeId) -> String {
                #with_subject
                match self { #sentences }
            }
        });
        quote!(::synod::base::Milestone)
    };
    Ok(implement_where(input, &name, bound, &items))
}

fn variants(input: &DeriveInput) -> Result<&DataEnum> {
    match &input.data {
        Data::Enum(data) => Ok(data),
        _ => Err(Error::new_spanned(&input.ident, "this is for an enum")),
    }
}

/// The tables `NAMES` and `DESCRIBED` of an enum.
fn described(data: &DataEnum, spell: fn(&Ident) -> String) -> Result<Tokens> {
    let (mut names, mut infos) = (Vec::new(), Vec::new());
    for variant in &data.variants {
        let mut marks = Marks::of(&variant.attrs)?;
        let name = marks.take_text("name")?.unwrap_or_else(|| spell(&variant.ident));
        let label = marks
            .label
            .take()
            .map_or_else(|| snake_case(&name).replace('_', " "), |label| label.value());
        let source = marks
            .take("source")
            .map(|source| quote!(source: ::core::option::Option::Some(#source),));
        let reply = marks.word.take_if(|word| *word == "reply").is_some();
        marks.finish()?;
        let help = help_of(&variant.attrs, &variant.ident)?;
        infos.push(quote! {
            ::synod::base::Named {
                label: #label,
                help: #help,
                reply: #reply,
                #source
                ..::synod::base::Named::plain(#name)
            }
        });
        names.push(name);
    }
    Ok(quote! {
        /// Their names, in order.
        pub const NAMES: &'static [&'static str] = &[#(#names),*];
        /// The description of each.
        pub const DESCRIBED: &'static [::synod::base::Named] = &[#(#infos),*];
    })
}

/// The index of a value's variant.
fn place(data: &DataEnum) -> Tokens {
    let (idents, places) = (data.variants.iter().map(|it| &it.ident), 0_usize..);
    quote!(match self { #(Self::#idents { .. } => #places,)* })
}

/// An `impl` of the type with these items.
fn within(input: &DeriveInput, items: &Tokens) -> Tokens {
    let (ident, (parameters, arguments, bounds)) = (&input.ident, input.generics.split_for_impl());
    quote! {
        #[automatically_derived]
        #[allow(dead_code)]
        impl #parameters #ident #arguments #bounds {
            #items
        }
    }
}

/// The implementation of a trait of `synod::base` with these items.
fn implement(input: &DeriveInput, name: &Tokens, items: &Tokens) -> Tokens {
    implement_where(input, &quote!(::synod::base::#name), None, items)
}

/// The implementation of a trait that each type parameter needs too, unless it has bounds of its own.
fn implement_like_std(input: &DeriveInput, path: &Tokens, items: &Tokens) -> Tokens {
    let free = input.generics.type_params().filter(|it| it.bounds.is_empty()).map(|it| &it.ident);
    implement_where(input, path, Some(quote!(#(#free: #path),*)), items)
}

/// The implementation of any trait, with `bound` in addition to the type's own bounds.
fn implement_where(
    input: &DeriveInput,
    path: &Tokens,
    bound: Option<Tokens>,
    items: &Tokens,
) -> Tokens {
    let (ident, (parameters, arguments, bounds)) = (&input.ident, input.generics.split_for_impl());
    let bounds = bounds.into_iter().flat_map(|bounds| &bounds.predicates);
    quote! {
        #[automatically_derived]
        #[allow(unused_variables)]
        impl #parameters #path for #ident #arguments where #(#bounds,)* #bound {
            #items
        }
    }
}
