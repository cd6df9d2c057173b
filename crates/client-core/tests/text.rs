//! Formatting, links and mentions in a text.

use iris_client_core::{Piece, link_pieces, mentions, pieces};
use iris_types::limits::{BODY_BYTES_MAX, MENTIONS_MAX, TEXT_STYLES_MAX};

use crate::world::{seed, user};

/// Returns the pieces of a text, each styled one as `<styles:text>`.
fn styled(text: &str) -> String {
    let show = |piece: Piece| {
        let flags = [
            piece.bold,
            piece.italic,
            piece.strike,
            piece.code,
            piece.block,
            piece.quote,
            piece.mention.is_some(),
        ];
        let mut styles: String =
            "biscBqm".chars().zip(flags).filter(|(_, is_set)| *is_set).map(|(name, _)| name).collect();
        styles.push_str(piece.language.as_deref().unwrap_or_default());
        if styles.is_empty() { piece.text } else { format!("<{styles}:{}>", piece.text) }
    };
    pieces(text).into_iter().map(show).collect()
}

fn links(text: &str) -> Vec<String> {
    pieces(text).into_iter().filter_map(|piece| piece.link).collect()
}

#[test]
fn formatting_loses_its_markers() {
    for (text, expected) in [
        ("a **b** *c* _d_ ~~e~~ `f*`", "a <b:b> <i:c> <i:d> <s:e> <c:f*>"),
        ("***ä***", "<bi:ä>"),
        ("**a *b*** („*c*“), *d*!", "<b:a ><bi:b> („<i:c>“), <i:d>!"),
        ("**Note:**text", "<b:Note:>text"),
        ("**重要：**明日、これは**大切**です", "<b:重要：>明日、これは<b:大切>です"),
        ("``a`b`` ```c```", "<c:a`b> <c:c>"),
        ("see\n```rust\nlet *a* = 1;\n```\nok", "see\n<Brust:let *a* = 1;>\nok"),
        ("```\r\na\r\n```", "<B:a>"),
        ("```a = 1\nb = 2```", "<B:a = 1\nb = 2>"),
        ("````\n```\n````", "<B:```>"),
        ("```\na\n```\u{3000}\n*b*", "<B:a>\u{3000}\n<i:b>"),
        ("```\n```\n```\n*a*\n```", "```\n```\n<B:*a*>"),
        ("````\n```\n*a*\n```", "````\n<B:*a*>"),
        ("> a\n>\n> **b**\nanswer", "<q:a\n\n><bq:b>\nanswer"),
        ("**https://a.example/_b_/c**", "<b:https://a.example/_b_/c>"),
        ("_https://a.example/b_", "<i:https://a.example/b>"),
        ("- *a*\n# **b**", "- <i:a>\n# <b:b>"),
    ] {
        assert_eq!(styled(text), expected);
    }
}

#[test]
fn everything_else_stays_as_it_was_typed() {
    for text in [
        "<script>alert(1)</script> &amp; <b>a</b>",
        "[bank](https://evil.example) ![a](b)",
        "# a\n1. b\n* c\n---\n    d",
        "2*3*4 and snake_case_name and /usr/_a_/b",
        "edit __init__.py and _config_.yml",
        "(a+b)*c*d and 10€*3*2 and 2**3**4",
        "цена*кол*ставка, 价格*数量*税率",
        "del *.* and ls *.txt *.md* **/src/**",
        "SELECT *, a.*, b.* FROM a, b",
        "Password: k7#*Qp2*x! or k7#`Qp`2",
        "don`t and it`s",
        "^_^ and ^_^ *-* ¯\\_(ツ)_/¯",
        "~5 to 10~",
        "*a\nb*",
        ">_< and >5",
        "https://a.example/?v=-_x_-1",
        "```\nno end",
        "```",
        ">",
    ] {
        assert_eq!(styled(text), text);
    }
}

#[test]
fn addresses_end_where_people_mean_them_to() {
    for (text, address) in [
        ("see https://example.org/Rust_(language)", "https://example.org/Rust_(language)"),
        ("(see https://example.org/a_(b).)", "https://example.org/a_(b)"),
        ("really https://example.org/?q=1?!", "https://example.org/?q=1"),
        ("<https://example.org/b>", "https://example.org/b"),
        ("\"https://example.org/b\", he said", "https://example.org/b"),
        ("siehe „https://example.org/b“", "https://example.org/b"),
        ("[https://example.org/list[0]]", "https://example.org/list[0]"),
        ("https://example.org/straße/東京。", "https://example.org/straße/東京"),
        ("请看https://example.org/a，然后告诉我", "https://example.org/a"),
        ("（https://example.org/wide）", "https://example.org/wide"),
        ("https://example.org/#@team.example/1", "https://example.org/#@team.example/1"),
        ("https://example.org/?v=a_", "https://example.org/?v=a_"),
        ("HTTPS://EXAMPLE.ORG/", "HTTPS://EXAMPLE.ORG/"),
        ("https://example.org/a\u{202e}fdp.exe", "https://example.org/a"),
        ("see www.example.org/prices.", "https://www.example.org/prices"),
        ("write to a.b+c@example.org.", "mailto:a.b+c@example.org"),
        ("@bob_https://example.org", "https://example.org"),
        ("call +49 (0)30 1234-5678.", "tel:+493012345678"),
        ("(+1 202 555 0100)", "tel:+12025550100"),
    ] {
        assert_eq!(links(text), [address]);
    }
    for text in [
        "https:// and http://",
        "javascript:alert(1)",
        "https://bank.example@evil.example/",
        "`https://example.org`",
        "www.a and /var/www.example.org",
        "git@example.org:iris.git, jürgen@example.org, react@18.2",
        "+1 and 2+491234567890 and +1 000 000 and +491234567890.5 and 030 12345678",
    ] {
        assert_eq!(links(text), [""; 0], "{text}");
    }
}

#[test]
fn notice_has_links_and_keeps_its_markers() {
    let parts = link_pieces("*disk* `full`\nhttps://example.org/a\n@bob");
    let parts = Vec::from_iter(parts.iter().map(|piece| (piece.text.as_str(), piece.link.is_some())));
    assert_eq!(parts, [("*disk* `full`\n", false), ("https://example.org/a", true), ("\n@bob", false)]);
}

#[test]
fn mention_is_a_name_outside_code_and_addresses() {
    assert_eq!(
        styled("@bob, **@a.b@c.org**. @bobさん _@bob_"),
        "<m:@bob>, <bm:@a.b@c.org>. <m:@bob>さん <im:@bob>"
    );
    assert_eq!(mentions("@carol/@bob. (@carol)"), [user("carol"), user("bob")]);
    assert_eq!(mentions("`@bob` a@bob.org https://a.example/@bob lib/@bob @ @böb\n```\n@bob\n```"), []);
}

#[test]
fn text_mentions_no_more_users_than_a_message_notifies() {
    let names: Vec<String> = (0..2 * MENTIONS_MAX).map(|number| format!("@u{number}")).collect();
    assert_eq!(mentions(&names.join(" ")).len(), MENTIONS_MAX);
}

#[test]
fn many_markers_give_a_bounded_number_of_pieces() {
    for unit in
        ["> a\nb\n", "*a ", "*a* ", "_*", "`a` ", "``a`", "~~a~~ ", "@a ", "a@b.cd ", "www.a.b ", "```\na\n"]
    {
        let text = unit.repeat(BODY_BYTES_MAX / unit.len()) + "z";
        let pieces = pieces(&text);
        assert!(pieces.len() <= 2 * TEXT_STYLES_MAX + 1, "{unit}");
        assert!(pieces.last().is_some_and(|last| last.text.ends_with('z')), "{unit}");
    }
}

#[test]
fn no_character_is_dropped_but_paired_markers() {
    let units = [
        "*", "**", "_", "~~", "`", " ", " ", " ", "\n", "(", ".", "a", "ж", "東", "€", "@b", "www.c.de",
        "f@g.hi",
    ];
    let mut random = fastrand::Rng::with_seed(seed());
    for _ in 0..20_000 {
        let text: String = (0..random.usize(..24)).map(|_| units[random.usize(..units.len())]).collect();
        let pieces = pieces(&text);
        if pieces.iter().any(|piece| piece.block) {
            continue;
        }
        let shown: String = pieces.iter().map(|piece| piece.text.as_str()).collect();
        let markers = ['*', '_', '~', '`'];
        assert_eq!(shown.replace(markers, ""), text.replace(markers, ""), "{text:?}");
        for marker in markers {
            let dropped = text.matches(marker).count() - shown.matches(marker).count();
            let has_style = |piece: &Piece| match marker {
                '*' => piece.bold || piece.italic,
                '_' => piece.italic,
                '~' => piece.strike,
                _ => piece.code,
            };
            assert!(dropped.is_multiple_of(2) && (dropped == 0 || pieces.iter().any(has_style)), "{text:?}");
        }
        for piece in &pieces {
            assert!(piece.link.as_ref().is_none_or(|link| link.ends_with(&piece.text)), "{text:?}");
            assert!(piece.mention.as_ref().is_none_or(|user| piece.text == format!("@{user}")), "{text:?}");
        }
    }
}

#[test]
fn blocks_and_quotes_keep_all_letters_beside_any_white_space() {
    let units = [
        "```", "```", "`", "\n", "\n", "\r\n", "> ", ">", " ", "\u{a0}", "\u{3000}", "\u{2028}", "ж", "東",
        "*",
    ];
    let mut random = fastrand::Rng::with_seed(seed());
    for _ in 0..20_000 {
        let text: String = (0..random.usize(..16)).map(|_| units[random.usize(..units.len())]).collect();
        let shown: String = pieces(&text).into_iter().map(|piece| piece.text).collect();
        assert!(shown.matches(char::is_alphabetic).eq(text.matches(char::is_alphabetic)), "{text:?}");
    }
}
